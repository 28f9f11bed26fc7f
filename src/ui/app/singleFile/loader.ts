/** The entry point of the single file: unpacks the payload, and starts the page or shows a document. */
import { withHostParams } from '../../core/hosting/hostQuery.ts';
import { fileText, type Payload } from './payload.ts';

showStatus('loading');

// The loader precedes the payload, so that it can report a truncated file.
document.addEventListener('DOMContentLoaded', () => {
  // `public/begin.js` removes this element if the browser is too old.
  const status = document.getElementById('opening');
  if (status === null) return;
  const packed = document.getElementById('payload')?.textContent ?? '';
  Promise.all([unpack(packed), canRun()]).then(
    ([payload, isAllowed]) => {
      if (!isAllowed) return showStatus('blocked');
      status.remove();
      open(JSON.parse(payload), packed);
    },
    () => {
      status.textContent = 'This file is incomplete or damaged. Download or copy it again. 文件不完整或已损坏，请重新下载或复制。';
    },
  );
});

/** The HTML shows `blocked`, because a sandbox or the host's Content Security Policy may keep this script from running at all. */
function showStatus(status: 'loading' | 'blocked'): void {
  const [loading, blocked] = document.querySelectorAll('#opening > span');
  loading?.toggleAttribute('hidden', status !== 'loading');
  blocked?.toggleAttribute('hidden', status !== 'blocked');
}

/** Whether the host's policy allows inline styles, and workers from blobs. */
async function canRun(): Promise<boolean> {
  if (document.querySelector('style')?.sheet === null) return false;
  return await new Promise<boolean>((resolve) => {
    const worker = new Worker(URL.createObjectURL(new Blob(['postMessage(0); close()'], { type: 'text/javascript' })));
    worker.onmessage = () => resolve(true);
    worker.onerror = () => resolve(false);
  }).catch(() => false);
}

async function unpack(base64: string): Promise<string> {
  const binary = atob(base64);
  const bytes = new Uint8Array(binary.length);
  for (let i = 0; i < bytes.length; i++) bytes[i] = binary.charCodeAt(i);
  return await new Response(new Response(bytes).body?.pipeThrough(new DecompressionStream('gzip'))).text();
}

function open({ shell, script, style, documents }: Payload, packed: string): void {
  const path = new URLSearchParams(location.search).get('file');
  const html = Object.entries(documents).find(([name]) => name === path)?.[1];
  if (html !== undefined) {
    document.documentElement.replaceWith(new DOMParser().parseFromString(html, 'text/html').documentElement);
    for (const link of document.querySelectorAll('a[href^="?"]'))
      link.setAttribute('href', withHostParams(link.getAttribute('href') ?? '', location.search));
    document.getElementById(decodeURIComponent(location.hash.slice(1)))?.scrollIntoView();
    return;
  }
  const packedEditor = document.getElementById('editor-payload')?.textContent ?? '';
  let editorLoaded: Promise<void> | undefined;
  const loadEditor = () => (editorLoaded ??= unpack(packedEditor).then((editor) => appendInline('script', editor)));
  globalThis.etcdscopeFile = { html: fileText(shell, packedEditor, packed), ...(packedEditor !== '' && { loadEditor }) };
  appendInline('style', style);
  appendInline('script', script);
}

/** The file's Content Security Policy has the hash of each such text. */
function appendInline(tag: 'script' | 'style', textContent: string): void {
  document.head.append(Object.assign(document.createElement(tag), { textContent }));
}
