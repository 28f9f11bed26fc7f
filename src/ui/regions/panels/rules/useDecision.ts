/** The decision that the Rules panel shows, and navigation to the uses of a rule. */
import { useEffect, useRef, useState } from 'react';
import { type AnyRule, type Decision, decidingRules } from '../../../../view/index.ts';
import { currentStep, previousStepTime, type RunHistory } from '../../../../workers/index.ts';
import { useApp } from '../../../core/appContext.tsx';
import { useArrangement, useRun, useRunState, useSelection, useTimedFrame } from '../../../core/hooks.ts';
import { useHistoryQuery } from '../../../core/playhead/useHistoryQuery.ts';
import { whenStarted } from '../../../core/stores/runs.ts';
import type { Selectable } from '../../../core/stores/selection.ts';

/** `any`: the next use, or else the previous one. */
export type Direction = 'next' | 'previous' | 'any';

/** The search for a rule's use. It applies until the playhead or the selection changes. */
interface Search {
  readonly rule: AnyRule;
  readonly direction: Direction;
  readonly playhead: number;
  readonly selected: Selectable | undefined;
  readonly decision: Decision | undefined;
  readonly status: 'searching' | 'found' | 'none';
}

interface ShownDecision {
  readonly decision: Decision | undefined;
  /** The members that have decided in the step, in ascending order. */
  readonly members: readonly number[];
  /** Makes the panels show this member. Choosing the shown one again returns to the default. */
  chooseMember(member: number): void;
  readonly search: Search | undefined;
  /** Pauses, and moves the playhead to a use of the rule. */
  goToUse(rule: AnyRule, direction: Direction): void;
}

export function useDecision(): ShownDecision {
  const { arrangement } = useApp();
  const run = useRun();
  const isPlaying = useRunState((state) => state.playing);
  // Undefined during playback, so that the list stays still.
  const playhead = useTimedFrame((frame) => (isPlaying ? undefined : frame.time));
  const selected = useSelection((state) => state.selected);
  const queried = useQueriedDecisions(playhead, selected) ?? [];
  const chosen = useArrangement((shown) => shown.panelMember);
  const [latest, setLatest] = useState<Search>();
  const search = latest?.playhead === playhead && latest?.selected === selected ? latest : undefined;
  const decision = search?.decision ?? queried.find(({ member }) => member === chosen) ?? queried[0];
  const searchCount = useRef(0);

  // biome-ignore lint/correctness/useExhaustiveDependencies: discards the search when the run is replaced or the panel closes
  useEffect(
    () => () => {
      searchCount.current++;
      setLatest(undefined);
    },
    [run],
  );

  async function find(rule: AnyRule, direction: Direction): Promise<void> {
    run.pause();
    const count = ++searchCount.current;
    // A starting run has yet to move its playhead.
    await whenStarted(run);
    if (count !== searchCount.current) return;
    const from = run.playhead();
    const isShown = decision?.at === from && decidingRules(decision).includes(rule);
    const started = {
      rule,
      direction: direction === 'any' && isShown ? 'next' : direction,
      playhead: from,
      selected,
      decision,
    } as const;
    setLatest({ ...started, status: 'searching' });
    let found = started.direction === 'previous' ? undefined : await run.query('ruleUse', from + 1, rule, 'next');
    if (started.direction !== 'next') found ??= await run.query('ruleUse', from + 1, rule, 'previous');
    if (count !== searchCount.current) return;
    if (run.playhead() !== from) return setLatest(undefined);
    if (found === undefined) return setLatest({ ...started, status: 'none' });
    run.seek(found.at);
    // The State box turns to the member that used the rule.
    arrangement.dispatch({ type: 'set', panelMember: 0 });
    setLatest({ ...started, playhead: found.at, decision: found, status: 'found' });
  }

  // A failed run reports itself.
  const goToUse = (rule: AnyRule, direction: Direction) => void find(rule, direction).catch(() => setLatest(undefined));

  function chooseMember(member: number): void {
    setLatest(undefined);
    arrangement.dispatch({ type: 'set', panelMember: member === chosen && member === decision?.member ? 0 : member });
  }

  const members = queried.map(({ member }) => member).sort((a, b) => a - b);
  return { decision, members, chooseMember, search, goToUse };
}

/** That of the selected message or event, unless the playhead has since stopped at other decisions. */
function useQueriedDecisions(playhead: number | undefined, selected: Selectable | undefined): readonly Decision[] | undefined {
  const run = useRun();
  const [selection, setSelection] = useState({ selected, at: run.playhead() });
  if (selection.selected !== selected) setSelection({ selected, at: run.playhead() });
  const step = useRunState((state) => (playhead === undefined ? undefined : currentStep(state, playhead)));
  return useHistoryQuery(JSON.stringify([playhead, selected, step?.at]), async (history, time) => {
    const found = await decisionOfSelection(history, time, selected);
    const ofSelection = found === undefined ? [] : [found];
    if (playhead === undefined || (found !== undefined && playhead === selection.at)) return ofSelection;
    const previousStop = previousStepTime(run.timeline(), run.recording(), playhead - 1);
    const ofStep = step?.decisions ?? (await history.query('stepDecisions', time, previousStop));
    return ofStep.length > 0 ? ofStep : ofSelection;
  });
}

function decisionOfSelection(history: RunHistory, time: number, selected: Selectable | undefined) {
  if (selected?.type === 'flight') return history.query('flightDecision', time, selected.flight, selected.sentAt);
  return selected?.type === 'event' ? history.query('eventDecision', time, selected.ref) : undefined;
}
