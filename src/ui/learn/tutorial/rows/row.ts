/** The types of a tutorial row and of what it opens, and the functions that the table is written with. */
import type { MarkText, ShownView } from '../../../../workers/index.ts';
import type { ExhibitId } from '../../../core/stores/overlay.ts';
import { type Subject, subjectOf } from '../../../core/views/subject.ts';

export interface Section {
  /** The original heading, and its translation. */
  readonly title: MarkText;
  readonly rows: readonly TutorialRow[];
}

export interface TutorialRow {
  /** The original tutorial's statement. It is the row's title. */
  readonly claim: MarkText;
  /** The instruction shown to the user: an action and the result to observe. It must hold on a phone too. */
  readonly task: MarkText;
  /** One sentence that corrects the claim. Omitted: the claim is right. */
  readonly correction?: MarkText;
  readonly opens: RowTarget;
  /** The id of a lesson that goes deeper, which the bar offers. */
  readonly related?: string;
}

export type RowTarget = LessonTarget | SceneTarget | PageTarget;

export interface LessonTarget {
  readonly type: 'lesson';
  readonly id: string;
  /** The `id` of the caption or question to open. Undefined: the first step. */
  readonly step: string | undefined;
}

export interface RowCommand {
  readonly line: string;
  /** The console session that runs it. */
  readonly client: 1 | 2;
}

/** The user's actions in a run, and where their result appears. */
export interface RowActions {
  /** The bar offers them one after the other. */
  readonly commands?: readonly RowCommand[];
  /** The result is what the commands print, so a phone opens its console. That would cover the Store, which draws results itself. */
  readonly readsOutput?: boolean;
  readonly show?: ShownView;
  /** The result is in the Raft log. */
  readonly showsLog?: boolean;
  /** Plays at real speed, not at the automatic one. */
  readonly isRealTime?: boolean;
  /** A dialog that opens above the run. */
  readonly exhibit?: ExhibitId;
}

/** A built-in scene. It opens paused. */
export interface SceneTarget extends RowActions {
  readonly type: 'scene';
  readonly id: string;
}

/** A prepared cluster, led by n1. */
export interface PageTarget extends RowActions {
  readonly type: 'page';
  /** Fields of a run file's scenario (docs/formats.md). Default: three members. */
  readonly scenario?: { readonly members?: number } & Readonly<Record<string, unknown>>;
  /** Keys written beforehand, in this order. */
  readonly puts?: readonly (readonly [key: string, value: string])[];
  /** A journal entry of a run file, without its time. It follows the puts. */
  readonly fault?: Readonly<Record<string, unknown>>;
  /** Opens paused, this many ms after the last put was sent. */
  readonly pausedAfterMs?: number;
  /** The second session watches this prefix already. */
  readonly watches?: string;
  /** The key whose value is shown under each member. Default: the last one written, or `name`. */
  readonly follows?: string;
}

export function rowActionsOf(target: RowTarget): RowActions {
  return target.type === 'lesson' ? {} : target;
}

/** Undefined for a lesson, whose step has its own, and for an exhibit, which covers the page. */
export function subjectOfRow(target: RowTarget): Subject | undefined {
  if (target.type === 'lesson' || target.exhibit !== undefined) return undefined;
  return subjectOf({ of: target.showsLog ? 'log' : target.readsOutput ? 'console' : 'stage', show: target.show });
}

export function section(english: string, chinese: string, rows: readonly TutorialRow[]): Section {
  return { title: bilingual(english, chinese), rows };
}

export function bilingual(en: string, zh: string): MarkText {
  return { en, zh };
}

export function lesson(id: string, step?: string): LessonTarget {
  return { type: 'lesson', id, step };
}

export function scene(id: string, rowActions: RowActions): SceneTarget {
  return { type: 'scene', id, ...rowActions };
}

export function page(prepared: Omit<PageTarget, 'type'>): PageTarget {
  return { type: 'page', ...prepared };
}

/** Commands for the first session, which is connected to n1. */
export function inFirstSession(...lines: readonly string[]): readonly RowCommand[] {
  return lines.map((line) => ({ line, client: 1 }));
}

/** Commands for the second session, which is connected to n2. */
export function inSecondSession(...lines: readonly string[]): readonly RowCommand[] {
  return lines.map((line) => ({ line, client: 2 }));
}

export const NAME = [['name', 'etcd']] as const;

/** The log starts empty, so that it holds little but the row's own entries. */
export const LEAN = { boot: 'lean' } as const;
