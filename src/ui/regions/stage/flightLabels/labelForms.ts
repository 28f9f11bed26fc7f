/** Lays out the words of a message's label in several forms, from the fullest to the smallest. */
import { textWidth } from '../../../core/format/textWidth.ts';
import { type FlightLabel, labelRowHeight } from '../canvas/paintLabels.ts';
import type { StageLayout } from '../geometry/layout.ts';
import type { FlightGroup } from './groupFlights.ts';

interface LabelForm extends Pick<FlightLabel, 'parts' | 'width' | 'height'> {
  /** What it lacks, as a distance from its message's mark, in marks. */
  readonly cost: number;
}

const COST = { twoRows: 0.3, nameOnly: 9, noNote: 10 } as const;
const MIN_WRAPPED_CHARS = 13;

export function formsOf(group: FlightGroup, layout: StageLayout): readonly LabelForm[] {
  const forms = formsOfText(group, layout);
  const { note } = group;
  if (note === undefined) return forms;
  const withoutNote = forms.map((form) => ({ ...form, cost: form.cost + COST.noNote }));
  return [...forms.map((form) => withNote(form, note, layout)), ...withoutNote];
}

function partWidth(text: string, layout: StageLayout): number {
  return Math.ceil(textWidth(text, layout) + 0.5 * layout.fontSize);
}

/** Adds a last row. The other parts widen with it. */
function withNote(form: LabelForm, note: string, layout: StageLayout): LabelForm {
  const width = Math.max(form.width, partWidth(note, layout));
  const stretch = width / form.width;
  const parts = form.parts.map((part) => ({ ...part, x: part.x * stretch, width: part.width * stretch }));
  const row = { text: note, x: 0, y: form.height, width, isDetail: false };
  return { cost: form.cost, parts: [...parts, row], width, height: form.height + labelRowHeight(layout) };
}

/** On one row, on two, and without the detail. An entry is a part of its own, because it is drawn as a cell. */
function formsOfText({ text: [name, detail], flights }: FlightGroup, layout: StageLayout): readonly LabelForm[] {
  const height = labelRowHeight(layout);
  const widthOf = (text: string) => partWidth(text, layout);
  const inRow = (cost: number, ...texts: readonly string[]) => {
    const parts = texts.map((text, i) => ({ text, x: i * widthOf(name), y: 0, width: widthOf(text), isDetail: text === detail }));
    return { cost, parts, width: parts.reduce((sum, part) => sum + part.width, 0), height };
  };
  const stacked = (...texts: readonly string[]) => {
    const width = Math.max(...texts.map(widthOf));
    return { cost: COST.twoRows, parts: texts.map((text, i) => ({ text, x: 0, y: i * height, width })), width, height: 2 * height };
  };
  const isEntry = flights[0]?.kind === 'append';
  if (name === '') return [inRow(0, detail ?? '')];
  if (detail !== undefined)
    return [isEntry ? inRow(0, name, detail) : inRow(0, `${name} ${detail}`), stacked(name, detail), inRow(COST.nameOnly, name)];
  const space = isEntry || name.length < MIN_WRAPPED_CHARS ? -1 : name.indexOf(' ', name.length / 3);
  return space < 0 ? [inRow(0, name)] : [inRow(0, name), stacked(name.slice(0, space), name.slice(space + 1))];
}
