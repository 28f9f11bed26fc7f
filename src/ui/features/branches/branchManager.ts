/**
 * The branch manager: creates, switches, compares and deletes branches. Acting in the past starts a branch at the playhead and
 * serializes the old one. The old run stays on screen until the new one has replayed to the same moment.
 */
import { besideWords, branchWords } from '../../../i18n/index.ts';
import type { Checkpoint, JournalEntry, KeptRun, Run } from '../../../workers/index.ts';
import type { House } from '../../core/appContext.tsx';
import type { Say } from '../../core/actions/clusterRequests.ts';
import type { Arrived } from '../../persistence/importExport/importRun.ts';
import { hasArrived, reopen, sourceOf } from '../../persistence/reopenRun.ts';
import { ownName } from '../../persistence/tabName.ts';
import type { Compared, Futures, KeptTree, Tree } from '../../core/stores/branches.ts';
import { started } from '../../core/stores/runs.ts';
import type { ShelvedRun } from '../../core/stores/serializedRun.ts';
import { setTreeKept, treeKept } from '../../persistence/branchTreeKey.ts';
import { differenceOf } from './branchDifference.ts';
import { writeTree } from '../../persistence/branchDb.ts';
import { leftAtPlayhead, leftNow, replayOf, withTyped } from './serializeBranch.ts';
import { alone, branchOf, changed, forked, switched, without } from './branchTree.ts';

/** Up to this time, replaying is as fast as resuming from a checkpoint. Virtual µs. */
const MIN_CHECKPOINT_TIME = 10_000_000;

/** The branches that share a root. */
interface Family {
  tree: Tree;
  /** The serialized runs of the branches that are not current, by id. */
  readonly left: Map<number, ShelvedRun>;
}

export function createFutures(app: House): Futures {
  const { acts, branches, runs, scheduler, toasts } = app;
  /** The branch of each run, including the previous run. */
  const branchOfRun = new WeakMap<Run, { readonly family: Family; readonly id: number }>();
  /** Actions requested while a new branch is replaying. */
  let queued: (() => void)[] = [];

  function familyOf(run: Run): Family {
    const known = branchOfRun.get(run)?.family;
    if (known !== undefined) return known;
    const family: Family = { tree: alone(), left: new Map() };
    branchOfRun.set(run, { family, id: family.tree.present });
    return family;
  }

  // Each cluster has its own branches, which return with it.
  runs.subscribe(({ run }, { run: old }) => {
    if (run === old) return;
    branches.getState().coming?.giveUp();
    const [place, left] = [branchOfRun.get(run), branchOfRun.get(old)];
    // Serialize the branch that was replaced.
    if (left !== undefined && hasArrived(old)) {
      const { family, id } = left;
      family.tree = changed(family.tree, id, { end: old.live() });
      family.left.set(id, leftNow(old, app.sessions(old)));
    }
    if (place !== undefined) {
      const { family, id } = place;
      if (branchOf(family.tree, id) === undefined) branchOfRun.delete(run);
      else family.tree = switched(family.tree, id);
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
    void Promise.all([ownName, started(run)]).then(([tab]) => {
      if (runs.getState().run !== run || !hasArrived(run)) return;
      const family = branchedFamily(run);
      if (family !== undefined || treeKept() !== undefined) writeTree(tab, family && serializeFamily(family), true);
      setTreeKept(family && tab);
    });
  }

  /** Makes a branch's run current. */
  function makeCurrent(run: Run, family: Family, tree: Tree): void {
    family.tree = tree;
    branchOfRun.set(run, { family, id: tree.present });
    runs.getState().goOn(run);
    scheduler.wake();
  }

  /** Shows a toast whose Undo restores the previous run and its tree. Undoing that returns to this branch. */
  function announce(text: Say, family: Family, before: Run, tree: Tree): void {
    acts.tellOfChange(text, () => {
      if (runs.getState().before !== before) return false;
      const now = { run: runs.getState().run, tree: family.tree };
      makeCurrent(before, family, tree);
      announce((messages) => messages.kept.backInFuture, family, now.run, now.tree);
      return true;
    });
  }

  /** Pauses the current run and replays another in the background. @returns whether it became ready without being cancelled */
  async function replay({ run: next, sessions }: Arrived): Promise<boolean> {
    const { run } = runs.getState();
    run.pause();
    app.bringSessions({ run: next, sessions });
    const isReady = await new Promise<boolean>((resolve) => {
      branches.setState({ coming: { run: next, giveUp: () => resolve(false) } });
      void Promise.all([started(next), run.whenIdle()]).then(() => resolve(next.state().phase === 'ready'));
    });
    branches.setState({ coming: undefined });
    if (next.state().phase === 'failed') acts.missPart();
    if (!isReady) next.dispose();
    return isReady;
  }

  async function goOn(act: () => void): Promise<void> {
    const { coming } = branches.getState();
    // Actions requested while a branch is replaying are queued for that branch.
    if ((coming !== undefined && queued.length === 0) || queued.push(act) > 1) return;
    const { run: old } = runs.getState();
    old.pause();
    const from = leftAtPlayhead(old, app.sessions(old));
    const opened = reopen({ ...from, checkpoint: await checkpointOf(old, from) });
    const isReady = await replay(opened);
    const toRun = queued;
    queued = [];
    if (!isReady) return;
    const { run, sessions } = opened;
    if (sessions !== undefined) app.bringSessions({ run, sessions: withTyped(sessions, app.sessions(old)) });
    const family = familyOf(old);
    const before = family.tree;
    makeCurrent(run, family, forked(before, from.live));
    // Let React render the new run, so that its console accepts commands.
    await new Promise((resolve) => setTimeout(resolve, 0));
    const toastBefore = toasts.getState().current;
    run.play();
    for (const each of toRun) each();
    const done = toasts.getState().current;
    family.tree = withDifferences(family.tree, before.present, entriesOf(old), entriesOf(run), from.live);
    publish(run);
    announce(
      (messages) => messages.kept.branched(done === undefined || done === toastBefore ? '' : done.say(messages)),
      family,
      old,
      before,
    );
  }

  async function switchTo(id: number): Promise<void> {
    const { run: old, before } = runs.getState();
    const family = familyOf(old);
    const left = family.left.get(id);
    if (left === undefined || branches.getState().coming !== undefined) return;
    const aside = before && branchOfRun.get(before);
    if (before !== undefined && aside?.family === family && aside.id === id) {
      old.pause();
      await old.whenIdle();
      before.backToLive();
      makeCurrent(before, family, switched(family.tree, id));
      return;
    }
    const opened = reopen({ ...left, playhead: left.live, isPlaying: false });
    if (await replay(opened)) makeCurrent(opened.run, family, switched(family.tree, id));
  }

  /** Compares the current run with the one that `other` returns. */
  async function compare(name: Compared['name'], other: (left: ShelvedRun) => Compared | undefined): Promise<void> {
    const { run } = runs.getState();
    run.pause();
    await run.whenIdle();
    const left = leftNow(run, undefined);
    const right = other(left);
    if (right !== undefined) branches.setState({ compared: [comparedRun(name, left), right] });
  }

  function compareBranch(id: number, names: readonly [string, string]): void {
    const { left } = familyOf(runs.getState().run);
    const other = left.get(id);
    void compare(
      () => names[0],
      () => other && comparedRun(() => names[1], other),
    );
  }

  function comparePreVote(): void {
    const { preVote } = runs.getState().run.scenario;
    void compare(
      (messages) => besideWords(messages).preVote(preVote),
      (left) =>
        comparedRun((messages) => besideWords(messages).preVote(!preVote), {
          ...left,
          scenario: { ...left.scenario, preVote: !preVote },
        }),
    );
  }

  function compareWith(run: KeptRun, name: string): void {
    const examples = { exampleCalls: 0, planned: [] };
    void compare(
      (messages) => besideWords(messages).present,
      () => ({ name: () => name, run, examples }),
    );
  }

  function attach(run: Run, { tree, left }: KeptTree): void {
    // A branch that the user has started in the meantime wins.
    if (branchedFamily(run) === undefined) branchOfRun.set(run, { family: { tree, left: new Map(left) }, id: tree.present });
    publish(runs.getState().run);
  }

  function snapshot(run: Run): KeptTree | undefined {
    const present = hasArrived(run) ? leftNow(run, app.sessions(run)) : sourceOf(run);
    if (present === undefined) return undefined;
    const { tree, left } = serializeFamily(familyOf(run));
    return { tree: changed(tree, tree.present, { end: present.live }), left: new Map(left).set(tree.present, present) };
  }

  /** Updates the current tree. */
  function change(how: (tree: Tree) => Tree): void {
    const { run } = runs.getState();
    const family = familyOf(run);
    family.tree = how(family.tree);
    publish(run);
  }

  function remove(id: number, name: string): void {
    const { tree } = familyOf(runs.getState().run);
    change(() => without(tree, id));
    const undo = () => change(({ present }) => ({ ...tree, present }));
    toasts.getState().show({ say: (messages) => branchWords(messages).deleted(name), undo, tone: 'done' });
  }

  return {
    rename: (id, name) => change((tree) => changed(tree, id, { name })),
    remove,
    snapshot,
    attach,
    compare: compareBranch,
    compareWith,
    comparePreVote,
    goOn: (act = () => {}) => void goOn(act),
    switchTo: (id) => void switchTo(id),
  };
}

function comparedRun(name: Compared['name'], left: ShelvedRun): Compared {
  return { name, run: replayOf(left), examples: left.examples };
}

/** A checkpoint for a long run to resume from. Undefined: replay from the start. */
async function checkpointOf(run: Run, { live, sessions }: ShelvedRun): Promise<Checkpoint | undefined> {
  if (live < MIN_CHECKPOINT_TIME || live < (run.state().missing?.until ?? 0)) return undefined;
  const calls = sessions?.tabs.flatMap(({ session }) => session.running?.calls ?? []);
  return run.checkpointAt(live, calls).catch(() => undefined);
}

/** Omits deleted branches and the current one. */
function serializeFamily({ tree, left }: Family): KeptTree {
  const others = new Set(tree.branches.map(({ id }) => id));
  return { tree, left: new Map([...left].filter(([id]) => others.has(id) && id !== tree.present)) };
}

/** A run's journal, followed by its pending actions. */
function entriesOf(run: Run): readonly JournalEntry[] {
  const journal = run.journal();
  return [...journal, ...run.undone().map((action, i) => ({ at: run.live(), order: journal.length + i, action }))];
}

/** Records how the new and the previous branch differ, which gives them their generated names. */
function withDifferences(
  tree: Tree,
  before: number,
  then: readonly JournalEntry[],
  now: readonly JournalEntry[],
  from: number,
): Tree {
  const own = changed(tree, tree.present, { difference: differenceOf(now, then, from) });
  const old = branchOf(tree, before);
  return old === undefined ? own : changed(own, old.id, { difference: old.difference ?? differenceOf(then, now, from) });
}
