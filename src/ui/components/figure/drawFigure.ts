/** Draws a figure of logs as in the Raft paper: terms only, black on white. */
import { cellVerdictOf, type Figure, type FigureVerdict } from '../../../figures/index.ts';
import { describeLogs, describeSolution, type Messages, namesOf } from '../../../i18n/index.ts';
import { boxPath, type DisplayList, type Font, IDENTITY, type ShapeItem, type TextItem } from '../image/displayList.ts';

/** An installed font, so that the SVG looks the same in a word processor. */
const FONT: Font = { family: 'Arial, Helvetica, sans-serif', size: 15, weight: '400', spacing: 0 };
const BLACK = { hex: '#000000', alpha: 1 };
const WHITE = { hex: '#ffffff', alpha: 1 };
const MARGIN = 8;
const CELL = 30;
const ROW = 38;
const LINE = 21;
const MIN_SOLUTION_WIDTH = 600;

/** The width of a text in px. */
type Measure = (text: string) => number;

export function createMeasure(): Measure {
  const context = document.createElement('canvas').getContext('2d');
  if (context === null) return (text) => text.length * FONT.size;
  context.font = `${FONT.size}px ${FONT.family}`;
  return (text) => context.measureText(text).width;
}

/** @param verdict adds the solution */
export function drawFigure(messages: Messages, measure: Measure, figure: Figure, verdict?: FigureVerdict): DisplayList {
  const texts = messages.exams;
  const { logs, term } = figure;
  const names = namesOf(figure);
  const length = Math.max(1, ...logs.map((log) => log.length));
  const cellWidth = Math.ceil(Math.max(CELL, ...logs.flat().map((each) => measure(String(each)) + MARGIN)));
  const labelsEnd = MARGIN + Math.ceil(Math.max(...[texts.index, ...names].map(measure)));
  const leftOf = (position: number) => labelsEnd + MARGIN + position * cellWidth;
  const topOf = (row: number) => MARGIN + LINE + row * ROW;

  const header = [
    text(texts.index, labelsEnd, LINE, 'end'),
    ...Array.from({ length }, (_, i) => text(String(i + 1), leftOf(i + 0.5), LINE, 'middle')),
  ];
  const rows = logs.flatMap((log, row) => [
    text(names[row] ?? '', labelsEnd, topOf(row) + 20, 'end'),
    ...(figure.unknown?.[row] ? [text('?', leftOf(0.5), topOf(row) + 20, 'middle')] : []),
    ...log.flatMap((entryTerm, i) => [
      box(
        boxPath(leftOf(i), topOf(row), cellWidth, CELL),
        cellVerdictOf(figure, verdict, { member: row + 1, index: i + 1 }) ? 3.5 : 1,
      ),
      text(String(entryTerm), leftOf(i + 0.5), topOf(row) + 20, 'middle'),
    ]),
  ]);

  const caption = term === undefined ? [] : [texts.currentTerm(term)];
  const solution = verdict === undefined ? [] : describeSolution(messages, figure, verdict);
  const right = Math.max(leftOf(length), ...caption.map((line) => MARGIN + measure(line)), verdict ? MIN_SOLUTION_WIDTH : 0);
  const lines = [...caption, ...solution.flatMap((paragraph) => wrap(paragraph, right - MARGIN, measure))];
  const below = lines.map((line, i) => text(line, MARGIN, topOf(logs.length) + (i + 0.75) * LINE, 'start'));
  return {
    width: Math.ceil(right + MARGIN),
    height: topOf(logs.length) + lines.length * LINE + (lines.length > 0 ? MARGIN : 0),
    background: WHITE,
    parts: [...header, ...rows, ...below],
    title: [describeLogs(messages, figure), ...solution].join(' '),
  };
}

/** A word with the spaces after it, or a Chinese character, each with any closing punctuation. */
const UNBREAKABLE = /（?(?:[^\s\p{Script=Han}（，。、：；）？]{1,30}|.)[，。、：；）？]*\s*/gu;

function wrap(paragraph: string, width: number, measure: Measure): readonly string[] {
  const lines: string[] = [];
  let line = '';
  for (const word of paragraph.match(UNBREAKABLE) ?? []) {
    if (line !== '' && measure((line + word).trimEnd()) > width) {
      lines.push(line);
      line = '';
    }
    line += word;
  }
  return [...lines, line];
}

function text(content: string, x: number, y: number, anchor: TextItem['anchor']): TextItem {
  return { type: 'text', text: content, x, y, anchor, font: FONT, matrix: IDENTITY, fill: BLACK, stroke: undefined };
}

function box(d: string, width: number): ShapeItem {
  return {
    type: 'shape',
    d,
    matrix: IDENTITY,
    fill: undefined,
    stroke: { colour: BLACK, width, dash: [], cap: 'butt', join: 'miter' },
  };
}
