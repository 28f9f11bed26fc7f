/** Finds the faults that cover so many links that a label on each would overlap. They get one label in the middle of the ring. */
import type { LinkView } from './linkView.ts';

type Labelled = Pick<LinkView, 'cut' | 'rules' | 'latency'>;

export interface SharedLabels {
  /** The number of links, by the label of a message rule. */
  readonly rules: ReadonlyMap<string, number>;
  /** Only if all links that are not cut have the same latency, because no line style marks a slow link. */
  readonly latency: { readonly time: number; readonly links: number } | undefined;
}

export function rulesOf({ rules }: Pick<LinkView, 'rules'>): readonly string[] {
  return rules === '' ? [] : rules.split('\n');
}

/** A fault is shared if it covers more links than one member has. */
export function sharedLabels(views: readonly Labelled[], members: number): SharedLabels {
  const counts = new Map<string, number>();
  for (const view of views) for (const rule of new Set(rulesOf(view))) counts.set(rule, (counts.get(rule) ?? 0) + 1);
  const open = views.filter(({ cut }) => cut !== 'both');
  const time = open[0]?.latency;
  const isUniform = time !== undefined && open.length >= members && open.every(({ latency }) => latency === time);
  return {
    rules: new Map([...counts].filter(([, links]) => links >= members)),
    latency: isUniform ? { time, links: open.length } : undefined,
  };
}
