import { createHash } from 'node:crypto';
import { fileURLToPath } from 'node:url';
import react from '@vitejs/plugin-react';
import { build, defineConfig, type InlineConfig, type Plugin, runnerImport } from 'vite';
import project from './package.json' with { type: 'json' };
import { engineIdOfSources } from './scripts/engineId.ts';
import { thirdPartyNotices } from './scripts/vite/notices.ts';
import { offline } from './scripts/vite/offline.ts';
import { oneScript } from './scripts/vite/oneScript.ts';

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
 * Where the page will be published, `ETCDSCOPE_PUBLISHED`: a link that somebody makes on their own machine leads there. It stands in the
 * document as such addresses do, so that whoever puts the page on a site can still change it.
 */
function publishedAddress(): Plugin {
  const address = process.env.ETCDSCOPE_PUBLISHED ?? '';
  if (address !== '' && !/^https?:\/\/[^\s?#]+$/.test(address))
    throw new Error(`ETCDSCOPE_PUBLISHED is the address of a page, as https://example.org/etcdscope/, and not "${address}"`);
  return {
    name: 'published-address',
    transformIndexHtml: () =>
      address === '' ? [] : [{ tag: 'link', attrs: { rel: 'canonical', href: address }, injectTo: 'head' }],
  };
}

function engineId(): Plugin {
  return {
    name: 'engine-id',
    apply: 'build',
    config: () => ({ define: { __ENGINE_ID__: JSON.stringify(engineIdOfSources()) } }),
  };
}

/** What the page shows before there is a worker: modules whose exports are worked out by the build. */
const WORKED_OUT = ['src/workers/firstOpening.ts', 'src/workers/firstBegun.ts', 'src/ui/opening/members.ts'].map(pathOf);

/** Puts what such a module exports in its place: the engine that it comes from stays out of the page. */
function workedOut(): Plugin {
  return {
    name: 'worked-out',
    apply: 'build',
    load: {
      filter: { id: WORKED_OUT },
      async handler(id) {
        const { module } = await runnerImport<Record<string, unknown>>(id);
        const values = Object.entries(module).map(([name, value]) => `export const ${name} = ${sourceOf(value)};`);
        return values.join('\n');
      },
    },
  };
}

/** Plain data and typed arrays, as they are written in JavaScript. */
function sourceOf(value: unknown): string {
  if (ArrayBuffer.isView(value)) return `new ${value.constructor.name}([${value}])`;
  if (Array.isArray(value)) return `[${value.map(sourceOf)}]`;
  if (typeof value !== 'object' || value === null) return JSON.stringify(value) ?? 'undefined';
  return `{${Object.entries(value).map(([key, each]) => `${JSON.stringify(key)}:${sourceOf(each)}`)}}`;
}

/**
 * The first picture is a script of its own, so small that it is there with the styles: built apart, for chunks that it shared with the page
 * would come later.
 */
function firstPicture(): Plugin {
  let fileName = '';
  return {
    name: 'first-picture',
    apply: 'build',
    async buildStart() {
      const built = await build({
        configFile: false,
        logLevel: 'error',
        publicDir: false,
        resolve: { alias: { 'react/jsx-runtime': pathOf('src/ui/opening/still.ts') } },
        plugins: [react(), workedOut()],
        build: {
          write: false,
          cssCodeSplit: false, // the page has the styles
          target: TARGET,
          rolldownOptions: { input: pathOf('src/ui/opening/picture.tsx'), output: { format: 'iife' } },
        },
      });
      const [output] = [built].flat();
      const script = output && 'output' in output ? output.output.find((file) => file.type === 'chunk') : undefined;
      if (script === undefined) throw new Error('the first picture is one script');
      fileName = `assets/${script.name}-${createHash('sha256').update(script.code).digest('base64url').slice(0, 8)}.js`;
      // It waits for the styles: meanwhile a browser may read all of it, and not each function when it is called.
      this.emitFile({ type: 'asset', fileName, source: `//# allFunctionsCalledOnLoad\n${script.code}` });
    },
    transformIndexHtml: {
      order: 'post',
      // Behind the styles and `begin.js`, ahead of all other scripts: those wait until the document is read.
      handler: (_html, { bundle = {} }) => [
        {
          tag: 'link',
          attrs: { rel: 'preload', as: 'script', href: `./${fileName}`, fetchpriority: 'high' },
          injectTo: 'head-prepend',
        },
        { tag: 'script', attrs: { src: `./${fileName}`, 'data-worker': `./${workerOf(Object.keys(bundle))}` }, injectTo: 'body' },
      ],
    },
  };
}

/** The entry of the cluster's workers: the first picture starts one. */
function workerOf(files: readonly string[]): string {
  const entry = files.find((file) => /\/entry-[\w-]+\.js$/.test(file));
  if (entry === undefined) throw new Error(`no worker entry among ${files.length} files`);
  return entry;
}

function pathOf(file: string): string {
  return fileURLToPath(new URL(file, import.meta.url));
}

/** "safari >= 16.4" is safari16.4 here, and an iPhone's is ios. */
const TARGET = project.browserslist.map((browser) => browser.replace('ios_saf', 'ios').replace(' >= ', ''));

/** What makes modules of the page's sources. */
const page = (): InlineConfig => ({
  // The shell's gzip would use it: a page has none.
  resolve: { alias: { 'node:zlib': pathOf('src/shell/noZlib.ts') } },
  plugins: [react(), engineId(), workedOut()],
  build: { target: TARGET },
});

const notices = thirdPartyNotices();

export default defineConfig({
  ...page(),
  // Relative addresses: the build is static files that work under any sub-path.
  base: './',
  plugins: [
    page().plugins,
    oneScript(page),
    contentSecurityPolicy(),
    publishedAddress(),
    notices.collect(),
    notices.emit,
    firstPicture(),
    offline(pathOf('src/ui/offline/serviceWorker.ts'), TARGET),
  ],
  // With the default format a worker's dynamic imports are silently inlined.
  worker: { format: 'es', plugins: () => [workedOut(), notices.collect()] },
  build: {
    target: TARGET,
    // A file inlined as a data: address would be refused by the policy.
    assetsInlineLimit: 0,
  },
});
