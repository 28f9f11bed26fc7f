// @vitest-environment happy-dom
/** The help's legend has a row with a sample for every message glyph and every kind of entry, in both languages. */
import { readFileSync } from 'node:fs';
import { flushSync } from 'react-dom';
import { expect, it } from 'vitest';
import { ENGLISH, type Messages } from '../../../../src/i18n/index.ts';
import { zh } from '../../../../src/i18n/zh/index.ts';
import { AppProvider, createAppServices, MessagesProvider } from '../../../../src/ui/core/appContext.tsx';
import { createSettings } from '../../../../src/ui/core/stores/settings.ts';
import { LegendSections } from '../../../../src/ui/features/help/LegendSections.tsx';
import { createSceneRun } from '../../inlineRun.ts';
import { createTestRoot } from '../../testRoot.ts';

/** The string literals of a union type, read from its source because types do not exist at run time. */
function literalsOf(path: string, type: string): readonly string[] {
  const declaration = new RegExp(`export type ${type} =([^;]*);`).exec(readFileSync(path, 'utf8'))?.[1] ?? '';
  const literals = [...declaration.matchAll(/'(\w+)'/g)].map(([, literal = '']) => literal);
  expect(literals, type).not.toEqual([]);
  return literals;
}

/** Returns a copy of the legend with every section opened. */
async function render(messages: Messages): Promise<HTMLElement> {
  const run = createSceneRun('open');
  const app = createAppServices(document.documentElement, createSettings(undefined), run, () => run);
  const page = document.createElement('div');
  const root = createTestRoot(page, { usesAct: false });
  flushSync(() =>
    root.render(
      <AppProvider app={app}>
        <MessagesProvider messages={messages}>
          <LegendSections />
        </MessagesProvider>
      </AppProvider>,
    ),
  );
  expect(page.querySelectorAll('details > ul')).toHaveLength(1);
  for (const section of page.querySelectorAll('details')) section.open = true;
  await expect.poll(() => page.querySelectorAll('details > ul').length).toBe(page.children.length);
  const copy = page.cloneNode(true) as HTMLElement;
  root.unmount();
  run.dispose();
  return copy;
}

it.for([
  ['English', ENGLISH, /[a-z]{3}/],
  ['Chinese', zh, /\p{Script=Han}/u],
] as const)('explains every glyph, fill and kind of entry in %s', { tags: 'long' }, async ([, messages, script]) => {
  const rows = [...(await render(messages)).querySelectorAll<HTMLElement>('[data-legend]')];
  const glyphs = [
    ...literalsOf('src/view/frame/messageTypes.ts', 'FlightKind'),
    ...literalsOf('src/ui/regions/sequence/layout/primitives.ts', 'GlyphKind'),
  ];
  expect(rows.map((row) => row.dataset.legend)).toEqual(
    expect.arrayContaining([
      ...glyphs.map((kind) => `glyph:${kind}`),
      ...literalsOf('src/ui/regions/stage/canvas/messageMarks.ts', 'MarkKind').map((mark) => `message:${mark}`),
      ...literalsOf('src/view/frame/frame.ts', 'Fill').map((fill) => `fill:${fill}`),
      ...literalsOf('src/view/frame/logTypes.ts', 'EntryKind').map((kind) => `kind:${kind}`),
    ]),
  );
  for (const row of rows) {
    expect(row.firstElementChild?.childElementCount, row.dataset.legend).toBeGreaterThan(0);
    expect(row.lastElementChild?.textContent, row.dataset.legend).toMatch(script);
  }
});
