/**
 * Vite plugin that adds `dist/etcdscope.html` to the site: the same page, with its workers, fonts, guide and licences, as one file
 * that unpacks itself and runs from file://.
 */
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { gzipSync } from 'node:zlib';
import { type InlineConfig, mergeConfig, type Plugin } from 'vite';
import { fileText, type Payload } from '../../src/ui/app/singleFile/payload.ts';
import { bundleScript } from './bundleScript.ts';
import { EDITOR_TOOLS_ENTRY } from './editorTools.ts';
import { embeddedDocuments, GUIDE_STYLE } from './guidePlugin.ts';
import { NOTICES_FILE } from './noticesPlugin.ts';

export const SINGLE_FILE_NAME = 'etcdscope.html';
/** Bytes. The build fails above it. */
const MAX_SIZE = 5_760_000;
const WORKER_QUERY = /\?worker&url$/;
const LOADING_STYLE = '#opening { margin: 40vh 24px 0; text-align: center; font: 18px/1.5 system-ui, sans-serif }';
/** The head tags that are copied from the site's `index.html`. */
const SHARED_HEAD = /<meta name=[^>]+>|<title>.*<\/title>|<link rel="canonical"[^>]+>/g;

/** @param config what every build of the page's sources needs */
export function singleFile(config: () => InlineConfig): Plugin {
  return {
    name: 'single-file',
    apply: (_, { command, mode }) => command === 'build' && mode === 'single',
    transformIndexHtml: () => [
      { tag: 'link', attrs: { rel: 'alternate', type: 'text/html', href: `./${SINGLE_FILE_NAME}` }, injectTo: 'head' },
    ],
    generateBundle: {
      order: 'post',
      async handler(_, bundle) {
        const textOf = (name: string): string => {
          const file = bundle[name];
          return file?.type === 'asset' ? String(file.source) : this.error(`the site has no ${name}`);
        };
        const source = await buildFile(config, textOf('index.html'), textOf(NOTICES_FILE));
        const size = Buffer.byteLength(source);
        if (size > MAX_SIZE) this.error(`${SINGLE_FILE_NAME} has ${size} bytes, and the limit is ${MAX_SIZE}`);
        this.emitFile({ type: 'asset', fileName: SINGLE_FILE_NAME, source });
      },
    },
  };
}

async function buildFile(config: () => InlineConfig, indexHtml: string, notices: string): Promise<string> {
  const bundleInlined = (entry: string, ...plugins: readonly Plugin[]) =>
    bundleScript(
      entry,
      mergeConfig(config(), { plugins: [blobWorkers(config), plugins], build: { assetsInlineLimit: () => true } }),
    );
  const page = await bundleInlined('src/ui/app/main.tsx', withoutEditorTools());
  const editor = await bundleInlined('src/ui/app/singleFile/editorEntry.ts');
  if (editor.style !== '') throw new Error(`${EDITOR_TOOLS_ENTRY} must not import a style sheet`);
  const loader = await bundleScript('src/ui/app/singleFile/loader.ts', config());
  // The HTML parser turns CRLF into LF before the policy's hash is checked.
  const startup = `${readFileSync('public/begin.js', 'utf8').replaceAll('\r\n', '\n')}${loader.script}`;
  const policy = [
    "default-src 'none'",
    `script-src ${hashesOf(startup, page.script, editor.script)}`,
    `style-src ${hashesOf(LOADING_STYLE, page.style, GUIDE_STYLE)}`,
    ...['img', 'font', 'connect'].map((kind) => `${kind}-src data:`),
    'worker-src blob: data:',
    "base-uri 'none'",
    "form-action 'none'",
  ].join('; ');
  const shell = shellOf(indexHtml, policy, startup);
  const documents = embeddedDocuments({ [NOTICES_FILE]: `${readFileSync('LICENSE', 'utf8')}\n\n${notices}` });
  const payload: Payload = { shell, ...page, documents };
  return fileText(shell, pack(editor.script), pack(JSON.stringify(payload)));
}

function pack(text: string): string {
  return gzipSync(text, { level: 9 }).toString('base64');
}

function hashesOf(...texts: readonly string[]): string {
  return texts.map((text) => `'sha256-${createHash('sha256').update(text).digest('base64')}'`).join(' ');
}

function shellOf(indexHtml: string, policy: string, startup: string): Payload['shell'] {
  const before = `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${policy}">
${indexHtml.match(SHARED_HEAD)?.join('\n')}
<link rel="icon" href="data:image/svg+xml;base64,${readFileSync('public/icon.svg', 'base64')}">
<style>${LOADING_STYLE}</style>
</head>
<body>
<p id="opening" role="status"><span hidden>Loading etcdscope… <span lang="zh-CN">正在加载…</span></span>
<span>etcdscope cannot run here. Download this file, and open it in a browser with JavaScript enabled.<br>
<span lang="zh-CN">etcdscope 无法在这里运行。请下载此文件，再用启用了 JavaScript 的浏览器打开。</span></span></p>
<div id="root"></div>
<script>${startup}</script>
<script type="application/json" id="assignment"></script>
<script type="application/gzip" id="editor-payload">`;
  return [before, '</script>\n<script type="application/gzip" id="payload">', '</script>\n</body>\n</html>\n'];
}

/** Empties the module that `loadEditorTools` imports on a site. */
function withoutEditorTools(): Plugin {
  return {
    name: 'without-editor-tools',
    enforce: 'pre',
    load: { filter: { id: new RegExp(`/${EDITOR_TOOLS_ENTRY}$`) }, handler: () => 'export {};' },
  };
}

/** Makes an import with `?worker&url` yield the URL of a blob. The script is a named function, which `createNestedWorker` reads. */
function blobWorkers(config: () => InlineConfig): Plugin {
  const prefix = '\0blob-worker:';
  return {
    name: 'blob-workers',
    enforce: 'pre',
    resolveId: {
      filter: { id: WORKER_QUERY },
      handler: (id, importer = '') => prefix + resolve(dirname(importer), id.replace(WORKER_QUERY, '')),
    },
    load: {
      filter: { id: new RegExp(`^${prefix}`) },
      async handler(id) {
        const { script } = await bundleScript(id.slice(prefix.length), config());
        const source = JSON.stringify(`(function etcdscopeWorkerScript() {${script}\n})()`);
        return `export default URL.createObjectURL(new Blob([${source}], { type: 'text/javascript' }));`;
      },
    },
  };
}
