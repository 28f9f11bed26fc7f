/**
 * The branch manager: creates, switches, compares and deletes branches. Acting in the past starts a branch at the playhead and
 * serializes the old one. The old run stays on screen until the new one has replayed to the same moment.
 */

import { branchMessages, compareMessages } from '../../../i18n/index.ts';
import type { Checkpoint, JournalEntry, Run, SavedRun } from '../../../workers/index.ts';
import type { AppServices } from '../../core/appContext.tsx';
import type { BranchManager, BranchTree, ComparedRun, SerializedTree } from '../../core/stores/branches.ts';
import { whenStarted } from '../../core/stores/runs.ts';
import type { SerializedRun } from '../../core/stores/serializedRun.ts';
import type { LocalizedText } from '../../core/stores/toasts.ts';
import { writeTree } from '../../persistence/branchDb.ts';
import { hasReplayed, type OpenedRun, reopenRun, sourceOf } from '../../persistence/reopenRun.ts';
import { WEB_STORAGE } from '../../persistence/storage.ts';
import { ownTabName } from '../../persistence/tabName.ts';
import { showBranch } from '../replaceRun.ts';
import { differenceOf } from './branchDifference.ts';
import { branchOf, forkBranch, removeBranch, singleBranchTree, switchBranch, updateBranch } from './branchTree.ts';
import { serializeBranch, serializeToPlayhead, toSavedRun, withPendingInput } from './serializeBranch.ts';

/** Up to this time, replaying is as fast as resuming from a checkpoint. Virtual µs. */
const MIN_CHECKPOINT_TIME = 10_000_000;

/** The branches that share a root. */
interface Family {
  tree: BranchTree;
  /** The serialized runs of the branches that are not current, by id. */
  readonly left: Map<number, SerializedRun>;
}

export function createBranchManager(app: AppServices): BranchManager {
  const { actions, branches, runs, toasts } = app;
  /** The branch of each run, including the previous run. */
  const branchOfRun = new WeakMap<Run, { readonly family: Family; readonly id: number }>();
  /** Actions requested while a new branch is replaying. */
  let queued: (() => void)[] = [];

  function familyOf(run: Run): Family {
    const known = branchOfRun.get(run)?.family;
    if (known !== undefined) return known;
    const family: Family = { tree: singleBranchTree(), left: new Map() };
    branchOfRun.set(run, { family, id: family.tree.present });
    return family;
  }

  // Each cluster has its own branches, which return with it.
  runs.subscribe(({ run }, { run: old }) => {
    if (run === old) return;
    branches.getState().pending?.cancel();
    const [place, left] = [branchOfRun.get(run), branchOfRun.get(old)];
    // Serialize the branch that was replaced.
    if (left !== undefined && hasReplayed(old)) {
      const { family, id } = left;
      family.tree = updateBranch(family.tree, id, { end: old.live() });
      family.left.set(id, serializeBranch(old, app.sessions(old)));
    }
    if (place !== undefined) {
      const { family, id } = place;
      if (branchOf(family.tree, id) === undefined) branchOfRun.delete(run);
      else family.tree = switchBranch(family.tree, id);
    }
    publish(run);
  });

  /** Undefined: the run has only one branch. */
  function branchedFamily(run: Run): Family | undefined {
    const family = branchOfRun.get(run)?.family;
    return family !== undefined && family.tree.branches.length > 1 ? family : undefined;
  }

  function publish(run: Run): void {
    branches.setState({ tree: branchedFamily(run)?.tree });
    // Autosave switches to a run once it has started. Until then the stored branches must remain those of the stored run.
    void Promise.all([ownTabName, whenStarted(run)]).then(([tab]) => {
      if (runs.getState().run !== run || !hasReplayed(run)) return;
      const family = branchedFamily(run);
      if (family !== undefined || WEB_STORAGE.branchTreeKey.read() !== undefined)
        writeTree(tab, family && serializeFamily(family), true);
      WEB_STORAGE.branchTreeKey.write(family && tab);
    });
  }

  /** Makes a branch's run current. */
  function makeCurrent(run: Run, family: Family, tree: BranchTree): void {
    family.tree = tree;
    branchOfRun.set(run, { family, id: tree.present });
    showBranch(app, run);
  }

  /** Shows a toast whose Undo restores the previous run and its tree. Undoing that returns to this branch. */
  function announce(text: LocalizedText, family: Family, before: Run, tree: BranchTree): void {
    actions.announceReplacement(text, () => {
      if (runs.getState().before !== before) return false;
      const now = { run: runs.getState().run, tree: family.tree };
      makeCurrent(before, family, tree);
      announce((messages) => messages.persistence.returnedToBranch, family, now.run, now.tree);
      return true;
    });
  }

  /** Pauses the current run and replays another in the background. @returns whether it became ready without being cancelled */
  async function replay({ run: next, sessions }: OpenedRun): Promise<boolean> {
    const { run } = runs.getState();
    run.pause();
    app.attachSessions({ run: next, sessions });
    const isReady = await new Promise<boolean>((resolve) => {
      branches.setState({ pending: { run: next, cancel: () => resolve(false) } });
      void Promise.all([whenStarted(next), run.whenIdle()]).then(() => resolve(next.state().phase === 'ready'));
    });
    branches.setState({ pending: undefined });
    if (next.state().phase === 'failed') actions.reportChunkError();
    if (!isReady) next.dispose();
    return isReady;
  }

  async function goOn(act: () => void): Promise<void> {
    const { pending } = branches.getState();
    // Actions requested while a branch is replaying are queued for that branch.
    if ((pending !== undefined && queued.length === 0) || queued.push(act) > 1) return;
    const { run: old } = runs.getState();
    old.pause();
    const from = serializeToPlayhead(old, app.sessions(old));
    const opened = reopenRun({ ...from, checkpoint: await checkpointOf(old, from) });
    const isReady = await replay(opened);
    const toRun = queued;
    queued = [];
    if (!isReady) return;
    const { run, sessions } = opened;
    if (sessions !== undefined) app.attachSessions({ run, sessions: withPendingInput(sessions, app.sessions(old)) });
    const family = familyOf(old);
    const before = family.tree;
    makeCurrent(run, family, forkBranch(before, from.live));
    // Let React render the new run, so that its console accepts commands.
    await new Promise((resolve) => setTimeout(resolve, 0));
    const toastBefore = toasts.getState().current;
    run.play();
    for (const each of toRun) each();
    const done = toasts.getState().current;
    // An action that a challenge forbids leaves no branch behind.
    if (run.refusalCount() > 0 && !run.hasActed()) return makeCurrent(old, family, before);
    family.tree = withDifferences(family.tree, before.present, entriesOf(old), entriesOf(run), from.live);
    publish(run);
    announce(
      (messages) => messages.persistence.branched(done === undefined || done === toastBefore ? '' : done.text(messages)),
      family,
      old,
      before,
    );
  }

  async function switchTo(id: number): Promise<void> {
    const { run: old, before } = runs.getState();
    const family = familyOf(old);
    const left = family.left.get(id);
    if (left === undefined || branches.getState().pending !== undefined) return;
    const aside = before && branchOfRun.get(before);
    if (before !== undefined && aside?.family === family && aside.id === id) {
      old.pause();
      await old.whenIdle();
      before.backToLive();
      makeCurrent(before, family, switchBranch(family.tree, id));
      return;
    }
    const opened = reopenRun({ ...left, playhead: left.live, isPlaying: false });
    if (await replay(opened)) makeCurrent(opened.run, family, switchBranch(family.tree, id));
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
    const { left } = familyOf(runs.getState().run);
    const other = left.get(id);
    void compare(
      () => names[0],
      () => other && comparedRun(() => names[1], other),
    );
  }

  function compareWith(run: SavedRun, name: string): void {
    const examples = { exampleCalls: 0, planned: [] };
    void compare(
      (messages) => compareMessages(messages).currentRun,
      () => ({ name: () => name, run, examples }),
    );
  }

  function attach(run: Run, { tree, left }: SerializedTree): void {
    // A branch that the user has started in the meantime wins.
    if (branchedFamily(run) === undefined) branchOfRun.set(run, { family: { tree, left: new Map(left) }, id: tree.present });
    publish(runs.getState().run);
  }

  function snapshot(run: Run): SerializedTree | undefined {
    const present = hasReplayed(run) ? serializeBranch(run, app.sessions(run)) : sourceOf(run);
    if (present === undefined) return undefined;
    const { tree, left } = serializeFamily(familyOf(run));
    return { tree: updateBranch(tree, tree.present, { end: present.live }), left: new Map(left).set(tree.present, present) };
  }

  /** Updates the current tree. */
  function change(how: (tree: BranchTree) => BranchTree): void {
    const { run } = runs.getState();
    const family = familyOf(run);
    family.tree = how(family.tree);
    publish(run);
  }

  function remove(id: number, name: string): void {
    const { tree } = familyOf(runs.getState().run);
    change(() => removeBranch(tree, id));
    const undo = () => change(({ present }) => ({ ...tree, present }));
    toasts.getState().show({ text: (messages) => branchMessages(messages).deleted(name), undo, tone: 'done' });
  }

  return {
    rename: (id, name) => change((tree) => updateBranch(tree, id, { name })),
    remove,
    snapshot,
    attach,
    compare: compareBranch,
    compareWith,
    startBranch: (act = () => {}) => void goOn(act),
    switchTo: (id) => void switchTo(id),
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
function serializeFamily({ tree, left }: Family): SerializedTree {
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
  before: number,
  then: readonly JournalEntry[],
  now: readonly JournalEntry[],
  from: number,
): BranchTree {
  const own = updateBranch(tree, tree.present, { difference: differenceOf(now, then, from) });
  const old = branchOf(tree, before);
  return old === undefined ? own : updateBranch(own, old.id, { difference: old.difference ?? differenceOf(then, now, from) });
}
