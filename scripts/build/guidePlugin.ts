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
/** The address of `npm start`. In the build, a link to it with a query leads to the page beside the guide. */
const APP_URL = 'http://localhost:23823/';
const DOCS = new URL('../../docs/', import.meta.url);
const STYLESHEET = 'guide.css';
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

/** The contents of the guide's folder, by path. Throws if a picture is missing. */
export function guideFiles(policy: string): ReadonlyMap<string, string | Buffer> {
  const files = new Map<string, string | Buffer>([[STYLESHEET, readFileSync(new URL(STYLESHEET, import.meta.url))]]);
  const markdown = new Marked({
    walkTokens(token) {
      if (token.type === 'image') files.set(token.href, readFileSync(new URL(token.href, DOCS)));
    },
    renderer: {
      heading({ depth, text, tokens }) {
        return `<h${depth} id="${slugOf(text)}">${this.parser.parseInline(tokens)}</h${depth}>\n`;
      },
      link({ href, tokens }) {
        const text = this.parser.parseInline(tokens);
        const target = builtTarget(href);
        return target === undefined ? text : `<a href="${target}">${text}</a>`;
      },
    },
  });
  for (const [doc, name] of Object.entries(PAGES)) {
    const body = markdown.parse(readFileSync(new URL(doc, DOCS), 'utf8'), { async: false });
    files.set(name, htmlPage(body, doc.includes('zh-CN') ? 'zh-CN' : 'en', policy));
  }
  return files;
}

/** A heading's anchor, as GitHub derives it. */
function slugOf(heading: string): string {
  return heading
    .toLowerCase()
    .replace(/[^\p{L}\p{N} _-]/gu, '')
    .replaceAll(' ', '-');
}

/** Undefined if the build does not contain the link's target. */
function builtTarget(href: string): string | undefined {
  if (/^(#|https?:)/.test(href)) return href;
  if (href.startsWith(`${APP_URL}?`)) return `../${href.slice(APP_URL.length)}`;
  const [doc = ''] = href.split('#');
  const page = PAGES[doc];
  return page && page + href.slice(doc.length);
}

function htmlPage(body: string, language: string, policy: string): string {
  return `<!doctype html>
<html lang="${language}">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${policy}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${/<h1[^>]*>(.*?)<\/h1>/.exec(body)?.[1]} · etcdscope</title>
<link rel="icon" href="../icon.svg">
<link rel="stylesheet" href="${STYLESHEET}">
</head>
<body>
<nav><a href="../">etcdscope</a></nav>
<main>
${body.replace(/<img src="([^"]+)"[^>]*>/g, '<a href="$1">$&</a>')}</main>
</body>
</html>
`;
}
