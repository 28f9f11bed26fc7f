/** Vite plugin that ships the user guide with the page: Markdown files of `docs/` rendered as static HTML, with their pictures. */
import { readFileSync } from 'node:fs';
import { extname } from 'node:path';
import { Marked } from 'marked';
import type { Plugin } from 'vite';

export const GUIDE_FOLDER = 'guide';

/** The guides and the docs that they link to, each with its name in the build. A link to any other doc is rendered as plain text. */
const PAGES: Readonly<Record<string, string>> = {
  'guide.md': 'index.html',
  'guide.zh-CN.md': 'zh-CN.html',
  'assignments.md': 'assignments.html',
  'curriculum.md': 'curriculum.html',
  'embed.md': 'embed.html',
  'hosting.md': 'hosting.html',
  'lessons.md': 'lessons.html',
  'logs.md': 'logs.html',
  'unsafe-switches.md': 'unsafe-switches.html',
};
/** The address of `npm start`. In the build, a link to it leads to the page beside the guide. */
const APP_URL = 'http://localhost:23823/';
const DOCS = new URL('../../docs/', import.meta.url);
const STYLESHEET = 'guide.css';
export const GUIDE_STYLE = readFileSync(new URL(STYLESHEET, import.meta.url), 'utf8').replaceAll('\r\n', '\n');
const CONTENT_TYPES: Readonly<Record<string, string>> = { '.html': 'text/html', '.css': 'text/css', '.png': 'image/png' };

/** @param policy the page's Content-Security-Policy */
export function guide(policy: string): Plugin {
  return {
    name: 'guide',
    generateBundle() {
      for (const [name, source] of guideFiles(policy))
        this.emitFile({ type: 'asset', fileName: `${GUIDE_FOLDER}/${name}`, source });
    },
    configureServer({ middlewares }) {
      middlewares.use(`/${GUIDE_FOLDER}`, ({ url = '' }, response, next) => {
        const file = guideFiles(policy).get(url.slice(1));
        if (file === undefined) next();
        else response.setHeader('Content-Type', CONTENT_TYPES[extname(url)] ?? 'application/octet-stream').end(file);
      });
    },
  };
}

/** The head tags, URLs and images of the guide, on a site or in the single file. */
interface Edition {
  readonly head: string;
  appUrl(query: string): string;
  pageUrl(name: string): string;
  /** Returns HTML. */
  image(path: string, description: string): string;
}

/** The contents of the guide's folder, by path. Throws if a picture is missing. */
export function guideFiles(policy: string): ReadonlyMap<string, string | Buffer> {
  const files = new Map<string, string | Buffer>([[STYLESHEET, GUIDE_STYLE]]);
  const pages = renderPages({
    head: `<meta http-equiv="Content-Security-Policy" content="${policy}">
<link rel="icon" href="../icon.svg">
<link rel="stylesheet" href="${STYLESHEET}">`,
    appUrl: (query) => `../${query}`,
    pageUrl: (name) => name,
    image(path, description) {
      files.set(path, readFileSync(new URL(path, DOCS)));
      return `<a href="${path}"><img src="${path}" alt="${escapeHtml(description)}"></a>`;
    },
  });
  return new Map([...files, ...pages]);
}

/** The single file's documents by path: the guide without its pictures, and a page for each of these text files. */
export function embeddedDocuments(texts: Readonly<Record<string, string>>): Record<string, string> {
  const edition: Edition = {
    head: `<style>${GUIDE_STYLE}</style>`,
    appUrl: (query) => query || '?',
    pageUrl: (name) => `?file=${GUIDE_FOLDER}/${name}`,
    image: () => '',
  };
  return Object.fromEntries([
    ...renderPages(edition).map(([name, html]) => [`${GUIDE_FOLDER}/${name}`, html]),
    ...Object.entries(texts).map(([path, text]) => [
      path,
      htmlPage(`<h1>${path}</h1><pre>${escapeHtml(text)}</pre>`, 'en', edition),
    ]),
  ]);
}

function renderPages(edition: Edition): (readonly [name: string, html: string])[] {
  const markdown = new Marked({
    renderer: {
      heading({ depth, text, tokens }) {
        return `<h${depth} id="${slugOf(text)}">${this.parser.parseInline(tokens)}</h${depth}>\n`;
      },
      link({ href, tokens }) {
        const text = this.parser.parseInline(tokens);
        const target = builtTarget(href, edition);
        return target === undefined ? text : `<a href="${escapeHtml(target)}">${text}</a>`;
      },
      image: ({ href, text }) => edition.image(href, text),
    },
  });
  return Object.entries(PAGES).map(([doc, name]) => {
    const body = markdown.parse(readFileSync(new URL(doc, DOCS), 'utf8'), { async: false });
    return [name, htmlPage(body, doc.includes('zh-CN') ? 'zh-CN' : 'en', edition)];
  });
}

function escapeHtml(text: string): string {
  return text.replace(/[&<"]/g, (character) => `&#${character.charCodeAt(0)};`);
}

/** A heading's anchor, as GitHub derives it. */
function slugOf(heading: string): string {
  return heading
    .toLowerCase()
    .replace(/[^\p{L}\p{N} _-]/gu, '')
    .replaceAll(' ', '-');
}

/** Undefined if the build does not contain the link's target. */
function builtTarget(href: string, edition: Edition): string | undefined {
  if (href.startsWith(APP_URL)) return edition.appUrl(href.slice(APP_URL.length));
  if (/^(#|https?:)/.test(href)) return href;
  const [doc = ''] = href.split('#');
  const page = PAGES[doc];
  return page && edition.pageUrl(page) + href.slice(doc.length);
}

function htmlPage(body: string, language: string, edition: Edition): string {
  return `<!doctype html>
<html lang="${language}">
<head>
<meta charset="utf-8">
${edition.head}
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${/<h1[^>]*>(.*?)<\/h1>/.exec(body)?.[1]} · etcdscope</title>
</head>
<body>
<nav><a href="${edition.appUrl('')}">etcdscope</a></nav>
<main>
${body}</main>
</body>
</html>
`;
}
