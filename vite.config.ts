import { createHash } from 'node:crypto';
import { fileURLToPath } from 'node:url';
import react from '@vitejs/plugin-react';
import { type CSSOptions, defineConfig, type InlineConfig, normalizePath, type Plugin } from 'vite';
import project from './package.json' with { type: 'json' };
import { buildStamp } from './scripts/build/buildStamp.ts';
import { bundleScript } from './scripts/build/bundleScript.ts';
import { chunkGroups } from './scripts/build/chunkGroupsPlugin.ts';
import { PAGE_CHUNKS, WORKER_CHUNKS, WORKER_ENTRY } from './scripts/build/chunkTable.ts';
import { compileHint } from './scripts/build/compileHintPlugin.ts';
import { compress } from './scripts/build/compressPlugin.ts';
import { unsplitCompilerWorker } from './scripts/build/editorTools.ts';
import { engineIdOfSources } from './scripts/build/engineId.ts';
import { guide } from './scripts/build/guidePlugin.ts';
import { thirdPartyNotices } from './scripts/build/noticesPlugin.ts';
import { offline } from './scripts/build/offlinePlugin.ts';
import { precomputed } from './scripts/build/precomputedPlugin.ts';
import { preloadTable } from './scripts/build/preloadTable.ts';
import { pxToRem } from './scripts/build/pxToRem.ts';
import { singleFile } from './scripts/build/singleFilePlugin.ts';

/**
 * What the built page may load: its own files and nothing else. No inline script, no eval, no other origin.
 * Styles that React and framer-motion set through the DOM are not markup and pass.
 */
const CONTENT_SECURITY_POLICY = [
  "default-src 'self'",
  "script-src 'self'",
  "style-src 'self'",
  "img-src 'self'",
  "font-src 'self'",
  "connect-src 'self'",
  "worker-src 'self'",
  "object-src 'none'",
  "base-uri 'none'",
  "form-action 'none'",
].join('; ');

/** Puts the policy into the built page only: the dev server needs inline scripts for hot reload. */
function contentSecurityPolicy(): Plugin {
  return {
    name: 'content-security-policy',
    apply: 'build',
    transformIndexHtml: () => [
      {
        tag: 'meta',
        attrs: { 'http-equiv': 'Content-Security-Policy', content: CONTENT_SECURITY_POLICY },
        injectTo: 'head-prepend',
      },
    ],
  };
}

/**
 * Where the page will be published, `ETCDSCOPE_PUBLISHED`: share links made on localhost point there. It is written as
 * `<link rel="canonical">`, so that it can still be edited at deployment.
 */
function publishedAddress(): Plugin {
  const address = process.env.ETCDSCOPE_PUBLISHED ?? '';
  if (address !== '' && !/^https?:\/\/[^\s?#]+$/.test(address))
    throw new Error(`ETCDSCOPE_PUBLISHED must be a URL such as https://example.org/etcdscope/, not "${address}"`);
  return {
    name: 'published-address',
    transformIndexHtml: () =>
      address === '' ? [] : [{ tag: 'link', attrs: { rel: 'canonical', href: address }, injectTo: 'head' }],
  };
}

/** `index.html` names `begin.js` by its path in a checkout, so that it can explain the mistake if that file is opened from disk. */
function publicPaths(): Plugin {
  return { name: 'public-paths', transformIndexHtml: { order: 'pre', handler: (html) => html.replace('"public/', '"/') } };
}

function engineId(): Plugin {
  return {
    name: 'engine-id',
    apply: 'build',
    config: () => ({ define: { __ENGINE_ID__: JSON.stringify(engineIdOfSources()) } }),
  };
}

/** Modules that are evaluated at build time. They hold the data that the page shows before any worker has started. */
const precompute = precomputed(
  [
    'src/workers/prebuilt/prebuiltBatch.ts',
    'src/workers/prebuilt/prebuiltBusState.ts',
    'src/ui/app/firstPaint/prebuiltMemberViews.ts',
  ].map((file) => normalizePath(pathOf(file))),
);

/**
 * Builds the first-paint script, which is small enough to arrive together with the styles. It is a separate build, because chunks
 * shared with the page would arrive later.
 */
function firstPaintScript(): Plugin {
  let fileName = '';
  return {
    name: 'first-paint',
    apply: 'build',
    async buildStart() {
      // The page's stylesheet covers its styles.
      const { script } = await bundleScript(pathOf('src/ui/app/firstPaint/firstPaint.tsx'), {
        resolve: { alias: { 'react/jsx-runtime': pathOf('src/ui/app/firstPaint/staticJsxRuntime.ts') } },
        plugins: [react(), precompute],
        css: CSS,
        build: { target: TARGET },
      });
      fileName = `assets/firstPaint-${createHash('sha256').update(script).digest('base64url').slice(0, 8)}.js`;
      // A V8 hint: compile all functions eagerly while the script waits for the styles.
      this.emitFile({ type: 'asset', fileName, source: `//# allFunctionsCalledOnLoad\n${script}` });
    },
    transformIndexHtml: {
      order: 'post',
      // Runs after the styles and `begin.js`, and before the module scripts, which are deferred until the document is parsed.
      handler: (_html, { bundle = {} }) => [
        {
          tag: 'link',
          attrs: { rel: 'preload', as: 'script', href: `./${fileName}`, fetchpriority: 'high' },
          injectTo: 'head-prepend',
        },
        {
          tag: 'script',
          attrs: {
            src: `./${fileName}`,
            'data-worker': `./${workerOf(Object.keys(bundle))}`,
            'data-chunks': JSON.stringify(preloadTable(bundle)),
          },
          injectTo: 'body',
        },
      ],
    },
  };
}

/** Finds the workers' entry chunk; the first-paint script starts a worker with it. */
function workerOf(files: readonly string[]): string {
  const [entry, ...others] = files.filter((file) => /\/entry-[\w-]+\.js$/.test(file));
  if (entry === undefined || others.length > 0) throw new Error('the build must have one chunk named entry');
  return entry;
}

function pathOf(file: string): string {
  return fileURLToPath(new URL(file, import.meta.url));
}

/** Converts browserslist entries to build targets: "safari >= 16.4" to safari16.4, ios_saf to ios. */
const TARGET = project.browserslist.map((browser) => browser.replace('ios_saf', 'ios').replace(' >= ', ''));

const CSS: CSSOptions = {
  postcss: { plugins: [pxToRem] },
  // Vite's class names without their line numbers, which compress badly.
  modules: { generateScopedName: (name, _file, css) => `_${name}_${createHash('sha256').update(css).digest('hex').slice(0, 6)}` },
};

/** Configuration shared by the main build, the single file and the throwaway builds of `chunkGroups`. */
const sharedConfig = (): InlineConfig => ({
  // The shell's gzip imports it, and browsers do not have it.
  resolve: { alias: { 'node:zlib': pathOf('src/shell/zlibStub.ts') } },
  plugins: [react(), engineId(), publicPaths(), precompute],
  css: CSS,
  build: { target: TARGET, reportCompressedSize: false },
});

/**
 * The bundler would give two warnings at every `npm start`: of slow plugins, because the throwaway builds run in one, and of
 * modules that it cannot move between chunks, although `chunkGroups` assigns them.
 */
const QUIET = { checks: { bundlerTimings: false, ineffectiveChunkOptimization: false } };

const notices = thirdPartyNotices();

export default defineConfig({
  ...sharedConfig(),
  // Relative addresses: the build is static files that work under any sub-path.
  base: './',
  plugins: [
    sharedConfig().plugins,
    chunkGroups('index.html', PAGE_CHUNKS, sharedConfig),
    compileHint('popups'),
    contentSecurityPolicy(),
    publishedAddress(),
    notices.collect(),
    notices.emit,
    firstPaintScript(),
    guide(CONTENT_SECURITY_POLICY),
    singleFile(sharedConfig),
    offline(pathOf('src/ui/app/offline/serviceWorker.ts'), TARGET),
    compress(),
    buildStamp(),
  ],
  // With the default format a worker's dynamic imports are silently inlined.
  worker: {
    format: 'es',
    rolldownOptions: QUIET,
    plugins: () => [precompute, chunkGroups(WORKER_ENTRY, WORKER_CHUNKS, sharedConfig), unsplitCompilerWorker(), notices.collect()],
  },
  build: {
    ...sharedConfig().build,
    rolldownOptions: QUIET,
    // A file inlined as a data: address would be refused by the policy.
    assetsInlineLimit: 0,
    // In kB. Two chunks exceed Vite's 500 on purpose: the first view is one script, whose budget scripts/checks/checkSize.ts
    // enforces, and just-bash is a prebuilt bundle of 1,400 that is lazy-loaded with the shell.
    chunkSizeWarningLimit: 1_500,
  },
});
