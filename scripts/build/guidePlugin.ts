/** Vite plugin that ships the user guide with the page: Markdown files of `docs/` rendered as static HTML, with their pictures. */
import { readdirSync, readFileSync } from 'node:fs';
import { extname, posix } from 'node:path';
import { Marked } from 'marked';
import type { Plugin } from 'vite';

export const GUIDE_FOLDER = 'guide';

const DOCS = new URL('../../docs/', import.meta.url);
const TASK_PAGES = readdirSync(new URL('guide/', DOCS))
  .filter((file) => file.endsWith('.md'))
  .map((file) => `guide/${file}`)
  .concat('lessons.md', 'lessons.zh-CN.md');
const REFERENCE_PAGES = [
  'assignments.md',
  'curriculum.md',
  'embed.md',
  'formats.md',
  'hosting.md',
  'lesson-reference.md',
  'logs.md',
  'unsafe-switches.md',
];
const INDEXES = {
  en: { name: 'index.html', title: 'User guide' },
  'zh-CN': { name: 'zh-CN.html', title: '使用指南' },
};
/**
 * The shipped docs by their path in `docs/`, each with its name in the build. A link to any other doc is rendered as plain text.
 */
export const PAGES: ReadonlyMap<string, string> = new Map([
  ['guide.md', INDEXES.en.name],
  ['guide.zh-CN.md', INDEXES['zh-CN'].name],
  ...[...TASK_PAGES, ...REFERENCE_PAGES].map((doc) => [doc, `${posix.basename(doc, '.md')}.html`] as const),
]);
/** The address of `npm start`. In the build, a link to it leads to the page beside the guide. */
const APP_URL = 'http://localhost:23823/';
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
  return [...PAGES].map(([doc, name]) => [name, renderPage(doc, edition)]);
}

function renderPage(doc: string, edition: Edition): string {
  const folder = posix.dirname(doc);
  const markdown = new Marked({
    renderer: {
      heading({ depth, text, tokens }) {
        return `<h${depth} id="${slugOf(text)}">${this.parser.parseInline(tokens)}</h${depth}>\n`;
      },
      link({ href, tokens }) {
        const text = this.parser.parseInline(tokens);
        const target = builtTarget(href, folder, edition);
        return target === undefined ? text : `<a href="${escapeHtml(target)}">${text}</a>`;
      },
      image: ({ href, text }) => edition.image(posix.join(folder, href), text),
    },
  });
  const body = markdown.parse(readFileSync(new URL(doc, DOCS), 'utf8'), { async: false });
  return htmlPage(body, doc.includes('zh-CN') ? 'zh-CN' : 'en', edition);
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
function builtTarget(href: string, folder: string, edition: Edition): string | undefined {
  if (href.startsWith(APP_URL)) return edition.appUrl(href.slice(APP_URL.length));
  if (/^(#|https?:)/.test(href)) return href;
  const [doc = ''] = href.split('#');
  const page = PAGES.get(posix.join(folder, doc));
  return page && edition.pageUrl(page) + href.slice(doc.length);
}

function htmlPage(body: string, language: keyof typeof INDEXES, edition: Edition): string {
  const index = INDEXES[language];
  return `<!doctype html>
<html lang="${language}">
<head>
<meta charset="utf-8">
${edition.head}
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="darkreader-lock">
<title>${/<h1[^>]*>(.*?)<\/h1>/.exec(body)?.[1]} · etcdscope</title>
</head>
<body>
<nav><a href="${edition.appUrl('')}">etcdscope</a> · <a href="${edition.pageUrl(index.name)}">${index.title}</a></nav>
<main>
${body}</main>
</body>
</html>
`;
}
