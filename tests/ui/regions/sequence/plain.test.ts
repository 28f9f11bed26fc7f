// @vitest-environment happy-dom
/** The plain sequence diagram of the runs that it must be able to tell. */
import { describe, expect, it } from 'vitest';
import { ENGLISH, type Messages } from '../../../../src/i18n/index.ts';
import { zh } from '../../../../src/i18n/zh/index.ts';
import { toSvg } from '../../../../src/ui/components/image/svg.ts';
import { textWidth } from '../../../../src/ui/core/format/textWidth.ts';
import { diagramLabels } from '../../../../src/ui/regions/sequence/labels.ts';
import type { DiagramInput } from '../../../../src/ui/regions/sequence/layout/primitives.ts';
import { layoutSequence } from '../../../../src/ui/regions/sequence/layoutSequence.ts';
import { PRINT_PALETTE } from '../../../../src/ui/regions/sequence/paint.ts';
import { toDisplayList } from '../../../../src/ui/regions/sequence/toDisplayList.ts';
import { rangeOf } from '../../../../src/ui/regions/sequence/viewport.ts';
import { exchangeAt, headlineSubjectOf, sequenceOf } from '../../../../src/view/index.ts';
import type { Run } from '../../../../src/workers/index.ts';
import { DIAGRAM_RUNS, typedRun } from '../diagramRuns.ts';

const LAPTOP = { width: 682, height: 280, fontSize: 12 };
const SIZES = [
  LAPTOP,
  { width: 640, height: 210, fontSize: 12 },
  { width: 600, height: 330, fontSize: 16 },
  { width: 390, height: 380, fontSize: 12 },
];

function inputOf(run: Run, size = LAPTOP, messages: Messages = ENGLISH): DiagramInput {
  const index = sequenceOf(run.recording());
  const live = run.live();
  const exchange = exchangeAt({ index, frame: run.frame(), headline: headlineSubjectOf(run.frame()), live }, live);
  if (exchange === undefined) throw new Error('no exchange');
  return {
    ...{ index, exchange, live, ...size },
    segments: run.timeline().segments,
    members: 5,
    range: rangeOf(exchange),
    filter: { hidden: [] },
    playhead: live,
    highlight: undefined,
    palette: PRINT_PALETTE,
    labels: diagramLabels(messages),
    measure: (text, font) => textWidth(text, { fontSize: size.fontSize, charWidth: 1 }, font === 'bold' ? 600 : 500),
  };
}

function textsOf(input: DiagramInput) {
  const { clipped, frame } = layoutSequence(input);
  return [...clipped, ...frame].flatMap((each) =>
    each.type === 'text' ? { ...each, right: each.x + input.measure(each.text, each.font) } : [],
  );
}

const wordsOf = (input: DiagramInput) => textsOf(input).map(({ text }) => text);

describe('the plain sequence diagram', () => {
  it.each(Object.entries(DIAGRAM_RUNS))('keeps the labels of %s apart and inside, in both languages', async (_, open) => {
    const run = await open();
    for (const messages of [ENGLISH, zh]) {
      for (const size of SIZES) {
        const texts = textsOf(inputOf(run, size, messages));
        const overlaps = texts.flatMap((a, i) =>
          texts
            .slice(i + 1)
            .flatMap((b) => (Math.abs(a.y - b.y) < size.fontSize && a.x < b.right && b.x < a.right ? `${a.text} / ${b.text}` : [])),
        );
        expect(overlaps, `${size.width} px`).toEqual([]);
        expect(texts.filter(({ x, y, right }) => x < 0 || right > size.width || y + size.fontSize / 2 > size.height)).toEqual([]);
      }
    }
  });

  it('has the phases of a put, one label for each wave, and only its own client', async () => {
    const run = await DIAGRAM_RUNS.put();
    const words = wordsOf(inputOf(run));
    const once = [
      'put color blue',
      'forwarded',
      'entry 2',
      'AppendEntries [2]',
      'has entry 2',
      '3 of 5: committed',
      'commit 2',
      'OK',
    ];
    for (const word of [...once, 'Forward', 'Replicate', 'Committed', 'client 1', 'leader, term 1', 'on disk'])
      expect(
        words.filter((each) => each === word),
        word,
      ).toHaveLength(1);
  });

  it('draws the replies that make the majority as strongly as the deciding path', async () => {
    const lines = layoutSequence(inputOf(await DIAGRAM_RUNS.put())).clipped.filter((each) => each.type === 'line');
    // The path has six arrows, and the leader needs one more acknowledgement.
    expect(lines.filter(({ head, width }) => head !== undefined && width > 2)).toHaveLength(7);
  });

  it('gives no lane to a client that is idle during a repair', async () => {
    const words = wordsOf(inputOf(await DIAGRAM_RUNS.logRepair()));
    expect(words).toContain('deletes “put a 1” and 1 more');
    expect(words.filter((word) => word.startsWith('client'))).toEqual([]);
  });

  it.each([
    ['get x --rev 99', 'error: no rev 99 yet'],
    ['put x 1 --ignore-lease', 'error: key not found'],
  ])('names the error of `%s`', async (line, label) => {
    expect(wordsOf(inputOf(await typedRun([[line, 0.5]])))).toContain(label);
  });

  it('keeps the terms of a split vote where a large font leaves little room', async () => {
    const words = wordsOf(inputOf(await DIAGRAM_RUNS.splitVote(), { width: 390, height: 330, fontSize: 16 }));
    expect(words.filter((word) => word.startsWith('candidate'))).toEqual(['candidate, T2', 'candidate, T2']);
  });

  it('labels a crash where it happened, and not further along its band', async () => {
    const run = await DIAGRAM_RUNS.crash();
    for (const size of SIZES) {
      const input = inputOf(run, size);
      const label = textsOf(input).find(({ text }) => text === 'crash n3');
      expect(label?.x, `${size.width} px`).toBeLessThan(layoutSequence(input).plot.x + 6 * size.fontSize);
    }
  });

  it('exports the labels that the screen has', async () => {
    const input = inputOf(await DIAGRAM_RUNS.crash());
    const svg = toSvg(toDisplayList(input, { plain: '500 14px a', bold: '600 14px a', mono: '400 14px a' }, 'title'), [], 1280);
    const words = wordsOf(input);
    expect(words).toEqual(expect.arrayContaining(['Timeout', 'RequestVote', '3 of 5 votes']));
    for (const word of words) expect(svg).toContain(word);
  });
});

it('does not use the Chinese word for a crash for a shutdown, with or without Details', async () => {
  const run = await typedRun([
    ['fault stop 1', 1],
    ['fault shutdown 2', 2],
  ]);
  const labels = diagramLabels(zh);
  const stopped = run.timeline().segments.filter(({ role }) => role === 'stopped');
  expect(stopped.map(labels.role)).toEqual(['宕机', '没有在运行']);
  expect(stopped.flatMap(labels.plain.role)).toEqual(['宕机', '没有在运行']);
});
