/**
 * Shows an error message instead of a blank page if the browser is too old, `index.html` is opened from disk, a script fails to
 * load, or startup throws. This file is not transpiled and has no dependencies. It is written in ES5 so that any browser can parse
 * it.
 */
(function () {
  var root = document.getElementById('root');
  var noScripts = document.getElementById('no-scripts'); // the single file has none
  if (noScripts) noScripts.parentNode.removeChild(noScripts);

  function showError(english, chinese, detail) {
    if (root.firstChild !== null) return; // the app has rendered, or an error is already shown
    var container = document.createElement('div');
    container.setAttribute('role', 'alert');
    container.style.cssText = 'max-width: 40em; margin: 15vh auto; padding: 0 24px; font: 18px/1.5 system-ui, sans-serif';
    var placeholder = document.getElementById('opening');
    if (placeholder) placeholder.parentNode.removeChild(placeholder); // removes the first-paint placeholder
    appendText(container, 'p', english, 'en');
    appendText(container, 'p', chinese, 'zh-CN');
    if (detail) appendText(container, 'pre', detail, 'en').style.whiteSpace = 'pre-wrap';
    root.appendChild(container);
  }

  function appendText(container, name, text, language) {
    var element = document.createElement(name);
    element.lang = language;
    element.style.marginBottom = '1em';
    element.appendChild(document.createTextNode(text));
    container.appendChild(element);
    return element;
  }

  function showUnsupportedBrowser() {
    showError(
      'etcdscope needs a newer browser: Chrome 111, Edge 111, Firefox 121, Safari 16.4 or later.',
      'etcdscope 需要更新的浏览器：Chrome 111、Edge 111、Firefox 121、Safari 16.4 或更高版本。'
    );
  }

  /** Detects the features that the app needs and that browsers older than the listed versions lack, plus a few basic ones. */
  function isNewEnough() {
    var css = window.CSS;
    return (
      'noModule' in document.createElement('script') &&
      typeof Worker === 'function' &&
      typeof MessageChannel === 'function' &&
      typeof ResizeObserver === 'function' &&
      typeof HTMLDialogElement === 'function' &&
      typeof Array.prototype.findLast === 'function' &&
      typeof Array.prototype.toSorted === 'function' &&
      typeof Array.prototype.at === 'function' &&
      typeof Object.hasOwn === 'function' &&
      typeof String.prototype.replaceAll === 'function' &&
      !!css &&
      css.supports('selector(:has(a))') &&
      css.supports('color', 'color-mix(in srgb, red, blue)')
    );
  }

  if (!isNewEnough()) return showUnsupportedBrowser();

  // The single file has this script inline.
  if (location.protocol === 'file:' && document.currentScript.src)
    return showError(
      'This file needs a web server. To use etcdscope without one, open etcdscope.html instead. It comes with each release, and "npm run build:single" writes it to dist/.',
      '此文件需要通过 Web 服务器访问。如果不想使用服务器，请改为打开 etcdscope.html。每个发布版本都附带该文件，也可以运行“npm run build:single”在 dist/ 中生成。'
    );

  function showLoadFailure(detail) {
    showError(
      'Part of this page failed to load. Reload it. If that does not help, the site may be updating, or you may need to clear the browser cache.',
      '部分页面加载失败，请刷新。如果仍然失败，可能是网站正在更新，或需要清除浏览器缓存。',
      detail
    );
  }

  /** A script's error event gives no reason, so this requests the script again to see its MIME type. */
  function explainScriptError(url) {
    var request = new XMLHttpRequest();
    request.open('GET', url);
    request.onloadend = function () {
      var type = request.getResponseHeader('Content-Type') || '';
      // Some hosts answer a request for a missing file with an HTML page and status 200.
      if (request.status !== 200 || /javascript|html/i.test(type)) return showLoadFailure(url);
      showError(
        'The server sends .js files with the wrong MIME type, so the browser refuses to run them. Set it to text/javascript on the server, then reload without the cache (Ctrl+Shift+R).',
        '服务器返回的 .js 文件 MIME 类型不对，浏览器拒绝执行。请在服务器上把它设为 text/javascript，然后强制刷新（Ctrl+Shift+R）。',
        [url, type].join('\n')
      );
    };
    request.send();
  }

  var isChunkMissing = false;
  window.addEventListener('vite:preloadError', function () {
    isChunkMissing = true;
  });

  window.addEventListener(
    'error',
    function (event) {
      var scriptUrl = event.target && event.target.tagName === 'SCRIPT' && event.target.src;
      // React may unmount the app before or after it reports the error, so check the root in a later task.
      setTimeout(function () {
        if (scriptUrl) explainScriptError(scriptUrl);
        else if (isChunkMissing) showLoadFailure(event.message);
        else if (event.message)
          showError('This page hit an error. Reload it to try again.', '页面出错了，请刷新重试。', event.message);
      }, 0);
    },
    true // capture phase, because a script's load error does not bubble
  );
})();
