/**
 * The branch manager: creates, switches, compares and deletes branches. Acting in the past starts a branch at the playhead and
 * serializes the old one. The old run stays on screen until the new one has replayed to the same moment.
 */

import type { Messages } from '../../../i18n/index.ts';
import type { Checkpoint, JournalEntry, Run, SavedRun } from '../../../workers/index.ts';
import type { AppServices } from '../../core/appContext.tsx';
import { disclosureOf } from '../../core/disclosureContext.tsx';
import { isReadOnly } from '../../core/stores/activity.ts';
import {
  type BranchManager,
  type BranchTree,
  type ComparedRun,
  ORIGINAL_BRANCH,
  type SerializedTree,
} from '../../core/stores/branches.ts';
import { whenStarted } from '../../core/stores/runs.ts';
import type { SerializedRun } from '../../core/stores/serializedRun.ts';
import type { LocalizedText } from '../../core/stores/toasts.ts';
import { userStateOf } from '../../core/stores/userState.ts';
import { writeTree } from '../../persistence/branchDb.ts';
import { hasReplayed, type OpenedRun, reopenRun, sourceOf } from '../../persistence/reopenRun.ts';
import { WEB_STORAGE } from '../../persistence/storage.ts';
import { ownTabName } from '../../persistence/tabName.ts';
import { showBranch } from '../replaceRun.ts';
import { differenceOf } from './branchDifference.ts';
import { branchOf, forkBranch, removeBranch, singleBranchTree, switchBranch, updateBranch, withNamesOf } from './branchTree.ts';
import { returnTargetOf, withoutFork } from './branchUndo.ts';
import { serializeBranch, serializeToPlayhead, toSavedRun, withPendingInput } from './serializeBranch.ts';

/** Up to this time, replaying is as fast as resuming from a checkpoint. Virtual µs. */
const MIN_CHECKPOINT_TIME = 10_000_000;

/** The branches that share a root. */
interface BranchSet {
  tree: BranchTree;
  /** The serialized runs of the branches that are not current, by id. */
  readonly left: Map<number, SerializedRun>;
}

export function createBranchManager(app: AppServices): BranchManager {
  const { actions, branches, runs, toasts } = app;
  /** The branch of each run, including the previous run. */
  const branchOfRun = new WeakMap<Run, { readonly branchSet: BranchSet; readonly id: number }>();
  /** Actions requested while a new branch is replaying. */
  let queued: (() => void)[] = [];
  let forking: Promise<void> | undefined;

  function branchSetOf(run: Run): BranchSet {
    const known = branchOfRun.get(run)?.branchSet;
    if (known !== undefined) return known;
    // A tree of one branch is not stored, and that branch is the student's if they have deleted the lesson's.
    const activity = runs.getState().activityOf(run);
    const id = activity.type === 'lesson' && activity.where === 'branch' ? ORIGINAL_BRANCH + 1 : ORIGINAL_BRANCH;
    const branchSet: BranchSet = { tree: singleBranchTree(id), left: new Map() };
    branchOfRun.set(run, { branchSet, id });
    return branchSet;
  }

  // Each cluster has its own branches, which return with it.
  runs.subscribe(({ run }, { run: old }) => {
    if (run === old) return;
    branches.getState().pending?.cancel();
    const currentBranch = branchOfRun.get(run);
    const left = branchOfRun.get(old);
    // Serialize the branch that was replaced.
    if (left !== undefined && hasReplayed(old)) {
      const { branchSet, id } = left;
      branchSet.tree = updateBranch(branchSet.tree, id, { end: old.live() });
      branchSet.left.set(id, serializeBranch(old, app.sessions(old)));
    }
    if (currentBranch !== undefined) {
      const { branchSet, id } = currentBranch;
      if (branchOf(branchSet.tree, id) === undefined) branchOfRun.delete(run);
      else branchSet.tree = switchBranch(branchSet.tree, id);
    }
    publish(run);
  });

  /** Undefined: the run has only one branch. */
  function forkedBranchSet(run: Run): BranchSet | undefined {
    const branchSet = branchOfRun.get(run)?.branchSet;
    return branchSet !== undefined && branchSet.tree.branches.length > 1 ? branchSet : undefined;
  }

  function publish(run: Run): void {
    const { tree, left = [] } = forkedBranchSet(run) ?? {};
    branches.setState({ tree, marksByBranch: new Map([...left].map(([id, { about }]) => [id, about.marks])) });
    // Autosave switches to a run once it has started. Until then the stored branches must remain those of the stored run.
    void Promise.all([ownTabName, whenStarted(run)]).then(([tab]) => {
      if (runs.getState().run !== run || !hasReplayed(run)) return;
      const branchSet = forkedBranchSet(run);
      if (branchSet !== undefined || WEB_STORAGE.branchTreeKey.read() !== undefined)
        writeTree(tab, branchSet && serializeBranchSet(branchSet), true);
      WEB_STORAGE.branchTreeKey.write(branchSet && tab);
    });
  }

  /** Makes a branch's run current. */
  function makeCurrent(run: Run, branchSet: BranchSet, tree: BranchTree): void {
    branchSet.tree = tree;
    branchOfRun.set(run, { branchSet, id: tree.present });
    showBranch(app, run, tree.present === ORIGINAL_BRANCH);
  }

  /** The previous run, if it is this branch. It needs no replay. */
  function runInMemory(branchSet: BranchSet, id: number): Run | undefined {
    const { previousRun } = runs.getState();
    const branch = previousRun && branchOfRun.get(previousRun);
    return branch?.branchSet === branchSet && branch.id === id ? previousRun : undefined;
  }

  /** Deletes the current branch, and shows branch `id` where it was left. The toast's Undo brings the deleted one back. */
  async function undoBranch(id: number): Promise<void> {
    const { run: undone } = runs.getState();
    const branchSet = branchSetOf(undone);
    const run = runInMemory(branchSet, id) ?? (await reopenBranch(branchSet, id, ({ playhead }) => playhead));
    if (run === undefined) return;
    const { tree } = branchSet;
    const switched = switchBranch(tree, id);
    // The user may have done something during the replay.
    const isKept = returnTargetOf(undone, tree) === undefined;
    makeCurrent(run, branchSet, isKept ? switched : withoutFork(switched, tree.present));
    const isInLesson = isReadOnly(runs.getState().activity);
    toasts.getState().show({
      text: ({ persistence }) => (isInLesson ? persistence.returnedToLesson : persistence.returnedToBranch),
      undo: () => runs.getState().previousRun === undone && makeCurrent(undone, branchSet, withNamesOf(branchSet.tree, tree)),
      tone: 'done',
    });
  }

  branches.setState({
    branchUndo() {
      const { run } = runs.getState();
      const tree = forkedBranchSet(run)?.tree;
      const id = tree && returnTargetOf(run, tree);
      return id === undefined ? undefined : () => void undoBranch(id);
    },
  });

  /**
   * Pauses the current run and replays another in the background.
   * @returns whether it became ready without being cancelled
   */
  async function replay({ run: next, sessions }: OpenedRun): Promise<boolean> {
    const { run } = runs.getState();
    run.pause();
    app.attachSessions({ run: next, sessions });
    const isReady = await new Promise<boolean>((resolve) => {
      branches.setState({ pending: { run: next, cancel: () => resolve(false) } });
      void Promise.all([whenStarted(next), run.whenIdle()])
        // A violation that is on screen must not disappear while the new run's monitor catches up.
        .then(() => (run.state().violations.length > 0 ? next.verifyReplay() : undefined))
        .then(() => resolve(next.state().phase === 'ready'));
    });
    branches.setState({ pending: undefined });
    if (next.state().phase === 'failed') actions.reportChunkError();
    if (!isReady) next.dispose();
    return isReady;
  }

  function reportNotBranched(): void {
    toasts.getState().show({ text: (messages) => messages.persistence.notBranched, undo: undefined, tone: 'refused' });
  }

  async function startBranch(act = () => {}): Promise<void> {
    const { pending } = branches.getState();
    if (pending !== undefined && queued.length === 0) return reportNotBranched();
    // Actions requested while a branch is replaying are queued for that branch.
    if (queued.push(act) === 1) forking = fork();
    return forking;
  }

  async function fork(): Promise<void> {
    const { run: old, activity } = runs.getState();
    // A lesson's stop was paused by the lesson, and not by the user.
    let isPlaying = old.keepsPlaying() || isReadOnly(activity);
    old.pause();
    // The user may press Play while the branch is replaying.
    const unsubscribe = old.subscribe(() => {
      isPlaying ||= old.state().playing;
    });
    const from = serializeToPlayhead(old, app.sessions(old));
    const checkpoint = await checkpointOf(old, from);
    const opened = runs.getState().run === old ? reopenRun({ ...from, checkpoint }) : undefined;
    const isReady = opened !== undefined && (await replay(opened));
    unsubscribe();
    const toRun = queued;
    queued = [];
    // `replay` has reported a failure.
    if (!isReady) return opened?.run.state().phase === 'failed' ? undefined : reportNotBranched();
    const { run, sessions } = opened;
    if (sessions !== undefined) app.attachSessions({ run, sessions: withPendingInput(sessions, app.sessions(old)) });
    const branchSet = branchSetOf(old);
    const previousTree = branchSet.tree;
    makeCurrent(run, branchSet, forkBranch(previousTree, from.live));
    await beforeNextInput(() => {
      if (runs.getState().run !== run) return reportNotBranched();
      const toastBefore = toasts.getState().current;
      if (isPlaying) run.play();
      for (const each of toRun) each();
      const actionToast = toasts.getState().current;
      // An action that a challenge forbids leaves no branch behind.
      if (run.refusalCount() > 0 && !run.hasActed() && run.pendingActions().length === 0)
        return makeCurrent(old, branchSet, previousTree);
      branchSet.tree = withDifferences(branchSet.tree, previousTree.present, entriesOf(old), entriesOf(run), from.live);
      publish(run);
      const done = (messages: Messages) =>
        actionToast === undefined || actionToast === toastBefore ? '' : actionToast.text(messages);
      const isPaused = !run.state().playing;
      // A student who acts at a stop has not asked for a branch.
      const text: LocalizedText = (messages) =>
        isReadOnly(activity)
          ? done(messages) || messages.persistence.tookOver
          : messages.persistence.branched(done(messages), isPaused);
      if (toRun.length === 1) userStateOf(run).setState({ returnsTo: previousTree.present });
      toasts.getState().show({ text, undo: actions.undo, isOnUndoStack: true, tone: 'done' });
      if (isPaused && !isReadOnly(activity)) dismissToastOnPlay(run);
    });
  }

  /** The current toast says "Press Play". */
  function dismissToastOnPlay(run: Run): void {
    const { current, dismiss } = toasts.getState();
    const stop = run.subscribe(() => {
      if (!run.state().playing) return;
      stop();
      if (current !== undefined) dismiss(current.id);
    });
  }

  /** Calls `act` once React has rendered the new run, so that its console accepts commands, and before any input in that run. */
  function beforeNextInput(act: () => void): Promise<void> {
    return new Promise((resolve) => {
      const runAwaiting = () => {
        clearTimeout(timer);
        branches.setState({ runAwaiting: undefined });
        resolve();
        act();
      };
      const timer = setTimeout(runAwaiting, 0);
      branches.setState({ runAwaiting });
    });
  }

  /** Replays a branch that was left, paused at the time that `timeOf` returns. Undefined: it did not become ready. */
  async function reopenBranch(branchSet: BranchSet, id: number, timeOf: (left: SerializedRun) => number): Promise<Run | undefined> {
    const left = branchSet.left.get(id);
    if (left === undefined || branches.getState().pending !== undefined) return undefined;
    const opened = reopenRun({ ...left, playhead: timeOf(left), isPlaying: false });
    return (await replay(opened)) ? opened.run : undefined;
  }

  async function switchTo(id: number, at?: number): Promise<void> {
    if (branches.getState().pending !== undefined) return;
    const { run: old } = runs.getState();
    const branchSet = branchSetOf(old);
    const previousRun = runInMemory(branchSet, id);
    if (previousRun !== undefined) {
      old.pause();
      await old.whenIdle();
      if (runs.getState().run !== old) return;
      previousRun.seek(at ?? previousRun.live());
    }
    const run = previousRun ?? (await reopenBranch(branchSet, id, ({ live }) => at ?? live));
    if (run !== undefined) makeCurrent(run, branchSet, switchBranch(branchSet.tree, id));
  }

  /** Compares the current run with the one that `other` returns. */
  async function compare(name: ComparedRun['name'], other: (left: SerializedRun) => ComparedRun | undefined): Promise<void> {
    const { run } = runs.getState();
    run.pause();
    await run.whenIdle();
    const left = serializeBranch(run, undefined);
    const right = other(left);
    if (right !== undefined) app.overlay.getState().open('compare', { pair: [comparedRun(name, left), right] });
  }

  function compareBranch(id: number, names: readonly [string, string]): void {
    const { left } = branchSetOf(runs.getState().run);
    const other = left.get(id);
    void compare(
      () => names[0],
      () => other && comparedRun(() => names[1], other),
    );
  }

  function compareWith(run: SavedRun, name: string): void {
    // A saved drill counts as hidden unless the same drill is open and revealed.
    const [story, openStory] = [run, runs.getState().run.state().annotations].map(({ challenge }) => challenge?.story?.en);
    if (!disclosureOf(app).internals || (story !== undefined && story !== openStory)) {
      app.toasts.getState().show({ text: (messages) => messages.compare.hiddenDrill, undo: undefined, tone: 'refused' });
      return;
    }
    const examples = { exampleCalls: 0, planned: [] };
    void compare(
      (messages) => messages.compare.currentRun,
      () => ({ name: () => name, run, examples }),
    );
  }

  function attach(run: Run, { tree, left }: SerializedTree): void {
    // A branch that the user has started in the meantime wins.
    if (forkedBranchSet(run) === undefined) branchOfRun.set(run, { branchSet: { tree, left: new Map(left) }, id: tree.present });
    publish(runs.getState().run);
  }

  function snapshot(run: Run, isPlaying = run.state().playing): SerializedTree | undefined {
    const present = hasReplayed(run) ? { ...serializeBranch(run, app.sessions(run)), isPlaying } : sourceOf(run);
    if (present === undefined) return undefined;
    const { tree, left } = serializeBranchSet(branchSetOf(run));
    return { tree: updateBranch(tree, tree.present, { end: present.live }), left: new Map(left).set(tree.present, present) };
  }

  /** Updates the current tree. */
  function change(update: (tree: BranchTree) => BranchTree): void {
    const { run } = runs.getState();
    const branchSet = branchSetOf(run);
    branchSet.tree = update(branchSet.tree);
    publish(run);
  }

  function remove(id: number, name: string): void {
    const { tree } = branchSetOf(runs.getState().run);
    change(() => removeBranch(tree, id));
    const undo = () => change((now) => ({ ...withNamesOf(now, tree), present: now.present }));
    toasts.getState().show({ text: (messages) => messages.branches.deleted(name), undo, tone: 'done' });
  }

  return {
    rename: (id, name) => change((tree) => updateBranch(tree, id, { name })),
    remove,
    snapshot,
    attach,
    compare: compareBranch,
    compareWith,
    startBranch,
    switchTo: (id, at) => void switchTo(id, at),
  };
}

function comparedRun(name: ComparedRun['name'], left: SerializedRun): ComparedRun {
  return { name, run: toSavedRun(left), examples: left.examples };
}

/** A checkpoint for a long run to resume from. Undefined: replay from the start. */
async function checkpointOf(run: Run, { live, sessions }: SerializedRun): Promise<Checkpoint | undefined> {
  if (live < MIN_CHECKPOINT_TIME || live < (run.state().missing?.until ?? 0)) return undefined;
  const calls = sessions?.tabs.flatMap(({ session }) => session.running?.calls ?? []);
  return run.checkpointAt(live, calls).catch(() => undefined);
}

/** Omits deleted branches and the current one. */
function serializeBranchSet({ tree, left }: BranchSet): SerializedTree {
  const others = new Set(tree.branches.map(({ id }) => id));
  return { tree, left: new Map([...left].filter(([id]) => others.has(id) && id !== tree.present)) };
}

/** A run's journal, followed by its pending actions. */
function entriesOf(run: Run): readonly JournalEntry[] {
  const journal = run.journal();
  return [...journal, ...run.pendingActions().map((action, i) => ({ at: run.live(), order: journal.length + i, action }))];
}

/** Records how the new and the previous branch differ, which gives them their generated names. */
function withDifferences(
  tree: BranchTree,
  previousRun: number,
  previousEntries: readonly JournalEntry[],
  now: readonly JournalEntry[],
  from: number,
): BranchTree {
  const own = updateBranch(tree, tree.present, { difference: differenceOf(now, previousEntries, from) });
  const old = branchOf(tree, previousRun);
  return old === undefined
    ? own
    : updateBranch(own, old.id, { difference: old.difference ?? differenceOf(previousEntries, now, from) });
}
