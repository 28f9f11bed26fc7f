/**
 * Chooses what the headline shows. `wantedParts` lists what it has to say, the browser measures whether that fits, and `fitParts`
 * leaves out what does not. Pure.
 */
import type { PhaseRowData } from '../../../view/index.ts';

/**
 * `box` wraps within the height that the layout gives it. Embeds have `row`, with one large line, or `stack`, with two. `compact`
 * has a phone's type, and `brief` keeps only the statement. These keep their height whatever the sentences are. `column` grows with
 * them.
 */
export type HeadlineForm = 'box' | 'row' | 'stack' | 'compact' | 'brief' | 'column';

/**
 * `statement` leaves the reason out, and `blank` keeps the sentences' space. With `none`, only a tool's hint, the pending actions
 * and the toast are left.
 */
export type HeadlineSentences = 'shown' | 'statement' | 'blank' | 'none';

interface FormTraits {
  /** The lines wrap, so the row of phases can have a line of its own, and Why? continues the small line. */
  readonly wraps: boolean;
  /** The second line has room for only one of a tool's hint, the pending actions, the reason and the row of phases. */
  readonly isSmall: boolean;
  /** It has no reason and no Why?, and the toast takes the place of everything but the statement. */
  readonly isBrief: boolean;
}

export const FORMS: Readonly<Record<HeadlineForm, FormTraits>> = {
  box: { wraps: true, isSmall: false, isBrief: false },
  column: { wraps: true, isSmall: false, isBrief: false },
  row: { wraps: false, isSmall: false, isBrief: false },
  stack: { wraps: false, isSmall: false, isBrief: false },
  compact: { wraps: false, isSmall: true, isBrief: false },
  brief: { wraps: false, isSmall: true, isBrief: true },
};

/** The stylesheet has this many smaller sizes of type for a box. */
export const TYPE_STEPS = 3;

/** `visited`: the user has chosen one of its phases. `moving`: it advances with playback. `paused`: it would, if that played. */
export type RowState = 'visited' | 'moving' | 'paused' | 'stopped';

export interface HeadlineSituation {
  readonly form: HeadlineForm;
  readonly sentences: HeadlineSentences;
  readonly statement: string;
  readonly reason: string;
  /** A note stands at the playhead. */
  readonly hasNote: boolean;
  /** '' unless a tool of the stage is in use. */
  readonly toolHint: string;
  readonly hasPendingActions: boolean;
  readonly hasToast: boolean;
  /** Undefined if there is no operation to show. */
  readonly row: RowState | undefined;
}

export interface WantedParts {
  readonly content: 'caption' | 'lines' | 'none';
  /** Which of the two sentences the headline has to say, even if it has no room to draw them. */
  readonly says: 'both' | 'statement' | 'nothing';
  readonly smallLine: string;
  readonly hasPendingActions: boolean;
  readonly row: RowState | undefined;
  /** How many smaller sizes of type are tried before a line is left out for the row. */
  readonly typeStepsForRow: number;
}

export interface HeadlineParts {
  readonly hasStatement: boolean;
  readonly smallLine: string;
  readonly hasRow: boolean;
  readonly hasLinks: boolean;
  readonly hasWhy: boolean;
  /** 0 is the full size of type. */
  readonly typeStep: number;
}

export function rowStateOf(status: PhaseRowData['status'], isVisited: boolean, isPlaying: boolean): RowState {
  if (isVisited) return 'visited';
  if (status === 'moving' && isPlaying) return 'moving';
  return status === 'moving' || status === 'waiting' ? 'paused' : 'stopped';
}

export function wantedParts(situation: HeadlineSituation): WantedParts {
  const { form, toolHint } = situation;
  const { isSmall, isBrief } = FORMS[form];
  const content = contentOf(situation);
  const says = content === 'lines' ? SAYS[situation.sentences] : 'nothing';
  const hasPendingActions = situation.hasPendingActions && !(isSmall && toolHint !== '');
  const hasReason = says === 'both' && !isBrief && !(isSmall && hasPendingActions);
  const smallLine = toolHint || (hasReason ? situation.reason : '');
  const row = says === 'both' && toolHint === '' && !isCoveredByToast(situation) ? situation.row : undefined;
  return { content, says, smallLine, hasPendingActions, row, typeStepsForRow: row === undefined ? 0 : TYPE_STEPS_FOR_ROW[row] };
}

const SAYS = { shown: 'both', statement: 'statement', blank: 'nothing', none: 'nothing' } as const;

/** The large line does not shrink for a row that has stopped. */
const TYPE_STEPS_FOR_ROW: Readonly<Record<RowState, number>> = {
  visited: TYPE_STEPS,
  moving: TYPE_STEPS,
  paused: TYPE_STEPS,
  stopped: 1,
};

function contentOf({ sentences, statement, hasNote }: HeadlineSituation): WantedParts['content'] {
  if (hasNote && SAYS[sentences] !== 'nothing') return 'caption';
  return sentences === 'none' || statement === '' ? 'none' : 'lines';
}

function isCoveredByToast({ form, hasToast }: HeadlineSituation): boolean {
  return FORMS[form].isBrief && hasToast;
}

/**
 * A box that is too full takes smaller type, step by step. If the row still does not fit, one of the three lines is left out, and
 * the steps start again.
 *
 * @param overflowCount how many of those attempts have not fitted
 */
export function fitParts(situation: HeadlineSituation, wanted: WantedParts, overflowCount: number): HeadlineParts {
  const { isSmall, isBrief, wraps } = FORMS[situation.form];
  const hasDroppedLine = overflowCount > wanted.typeStepsForRow;
  const omitted = wraps && !hasDroppedLine ? undefined : lineToOmit(situation.form, wanted);
  const hasStatement = wanted.says !== 'nothing';
  const hasRow = wanted.row !== undefined && omitted !== 'row';
  const smallLine = omitted === 'smallLine' ? '' : wanted.smallLine;
  // The questions behind Why? come and go with the phases, and on a phone the toast takes its place above the row.
  const isWhyDisplaced = hasRow && (situation.hasToast || (wanted.row === 'moving' && smallLine === ''));
  return {
    hasStatement,
    smallLine,
    hasRow,
    hasLinks: !(isSmall && omitted === 'smallLine') && !isCoveredByToast(situation),
    hasWhy: hasStatement && !isBrief && !isWhyDisplaced,
    typeStep: hasDroppedLine ? overflowCount - wanted.typeStepsForRow : overflowCount,
  };
}

/** A row that moves or is being used wins over the small line, and the small line over any other row. */
function lineToOmit(form: HeadlineForm, { row, smallLine, hasPendingActions }: WantedParts): 'smallLine' | 'row' {
  if (row === undefined) return 'row';
  const isLineFree = smallLine === '' && !hasPendingActions && !FORMS[form].isBrief;
  return row === 'moving' || row === 'visited' || isLineFree ? 'smallLine' : 'row';
}
