// The user guide as the build ships it, and the agreement of the English and Chinese docs.
import { existsSync, readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { GUIDE_FOLDER, guideFiles, PAGES } from '../../../scripts/build/guidePlugin.ts';
import { legend as english } from '../../../src/i18n/en/legend.ts';
import { lessonEditor as englishEditor } from '../../../src/i18n/en/lessonEditor.ts';
import { legend as chinese } from '../../../src/i18n/zh/legend.ts';
import { lessonEditor as chineseEditor } from '../../../src/i18n/zh/lessonEditor.ts';

const matches = (text: string, pattern: RegExp) => [...text.matchAll(pattern)].map(([, match = '']) => match);
const read = (file: string) => readFileSync(file, 'utf8');
const LINK = /\]\(([^)]+)\)/g;
const TASK_PAGES = [...PAGES].filter(([doc]) => /^(guide\/|lessons\.)/.test(doc));
const TASK_NAMES = new Set(TASK_PAGES.map(([doc]) => `docs/${doc.replace(/\..*/, '')}`));

test('the help links to the built guides, whose links, anchors and pictures all resolve', { tags: ['long'] }, () => {
  const files = guideFiles("default-src 'self'");
  expect(new Set(PAGES.values()).size).toBe(PAGES.size);
  for (const [{ guideUrl }, language] of [
    [english, 'en'],
    [chinese, 'zh-CN'],
  ] as const) {
    const html = String(files.get(guideUrl.replace(`${GUIDE_FOLDER}/`, '')));
    expect(html).toContain(`<html lang="${language}">`);
    expect(html).toContain('<meta name="darkreader-lock">');
    expect(html).toContain(`content="default-src 'self'"`);
    for (const [doc, name] of TASK_PAGES.filter(([doc]) => doc.includes('zh-CN') === (language === 'zh-CN'))) {
      expect(html).toContain(`href="${name}"`);
      const [nav, main = ''] = String(files.get(name)).split('<main>');
      expect(nav).toContain(`href="${basename(guideUrl)}"`);
      expect(matches(main, /href="([^"]+)"/g), doc).toHaveLength(matches(read(`docs/${doc}`), LINK).length);
    }
  }
  for (const [name, html] of files) {
    if (!name.endsWith('.html')) continue;
    for (const target of matches(String(html), /<[^>]+(?:href|src)="(?!\.\.\/|https?:)([^"]+)"/g)) {
      const [file, anchor] = target.split('#');
      expect([...files.keys()]).toContain(file || name);
      if (anchor !== undefined) expect(matches(String(files.get(file || name)), / id="([^"]+)"/g)).toContain(anchor);
    }
  }
});

test('the lesson editor links to the how-to of its language', () => {
  expect([englishEditor.guideUrl, chineseEditor.guideUrl]).toEqual(
    ['lessons.md', 'lessons.zh-CN.md'].map((doc) => `${GUIDE_FOLDER}/${PAGES.get(doc)}`),
  );
});

test.each(['README', 'docs/guide', ...TASK_NAMES])(
  '%s has the same outline and pictures in both languages, and links to existing files',
  (name) => {
    const en = read(`${name}.md`);
    const zh = read(`${name}.zh-CN.md`);
    const outline = (text: string) => matches(text, /^(#+ |\| |- |\d\. |!\[)/gm);
    const images = (text: string, language: string) => matches(text, new RegExp(`images/${language}/([^)]+)`, 'g'));
    expect(outline(zh)).toEqual(outline(en));
    expect(images(zh, 'zh')).toEqual(images(en, 'en'));
    const files = matches(en + zh, LINK)
      .filter((target) => !/^(https:|http:\/\/localhost:23823\/)/.test(target))
      .map((target) => join(dirname(name), target.replace(/#.*/, '')));
    expect(files.filter((file) => !existsSync(file))).toEqual([]);
  },
);
