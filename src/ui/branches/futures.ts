/**
 * The past can be gone on from: what is done there begins a branch at the moment that is shown, and the future that was is kept beside it, as
 * data. The old picture stays until the new run has come to its moment, where both show the same.
 */
import { besideWords, branchWords } from '../../i18n/index.ts';
import type { Checkpoint, JournalEntry, KeptRun, Run } from '../../workers/index.ts';
import type { House } from '../frame/context.tsx';
import type { Say } from '../frame/requests.ts';
import type { Arrived } from '../kept/arrive.ts';
import { hasArrived, reopen, sourceOf } from '../kept/reopen.ts';
import { ownName } from '../kept/tab.ts';
import type { Compared, Futures, KeptTree, Tree } from '../stores/branches.ts';
import { started } from '../stores/runs.ts';
import type { ShelvedRun } from '../stores/shelved.ts';
import { setTreeKept, treeKept } from './begun.ts';
import { differenceOf } from './differences.ts';
import { writeTree } from './keep.ts';
import { leftAtPlayhead, leftNow, replayOf, withTyped } from './left.ts';
import { alone, branchOf, changed, forked, switched, without } from './tree.ts';

/** Up to here a run is as soon played as it is taken up in its middle, virtual µs. */
const SHORT = 10_000_000;

/** Branches with one beginning. */
interface Family {
  tree: Tree;
  /** The runs of those that have left the page, by their ids. */
  readonly left: Map<number, ShelvedRun>;
}

export function createFutures(house: House): Futures {
  const { acts, branches, runs, scheduler, toasts } = house;
  /** Which branch a run is: also while it stands aside. */
  const places = new WeakMap<Run, { readonly family: Family; readonly id: number }>();
  /** What is done while a branch is on its way to its moment. */
  let asked: (() => void)[] = [];

  function familyOf(run: Run): Family {
    const known = places.get(run)?.family;
    if (known !== undefined) return known;
    const family: Family = { tree: alone(), left: new Map() };
    places.set(run, { family, id: family.tree.present });
    return family;
  }

  // Another cluster has other branches, or none; where it comes back, so do they.
  runs.subscribe(({ run }, { run: old }) => {
    if (run === old) return;
    branches.getState().coming?.giveUp();
    const [place, left] = [places.get(run), places.get(old)];
    // What has left the page is kept as it is now.
    if (left !== undefined && hasArrived(old)) {
      const { family, id } = left;
      family.tree = changed(family.tree, id, { end: old.live() });
      family.left.set(id, leftNow(old, house.sessions(old)));
    }
    if (place !== undefined) {
      const { family, id } = place;
      if (branchOf(family.tree, id) === undefined) places.delete(run);
      else family.tree = switched(family.tree, id);
    }
    show(run);
  });

  /** Undefined: the run has only one branch. */
  function branchedFamily(run: Run): Family | undefined {
    const family = places.get(run)?.family;
    return family !== undefined && family.tree.branches.length > 1 ? family : undefined;
  }

  function show(run: Run): void {
    branches.setState({ tree: branchedFamily(run)?.tree });
    // Autosave switches to a run once it has started. Until then the stored branches must remain those of the stored run.
    void Promise.all([ownName, started(run)]).then(([tab]) => {
      if (runs.getState().run !== run || !hasArrived(run)) return;
      const family = branchedFamily(run);
      if (family !== undefined || treeKept() !== undefined) writeTree(tab, family && kept(family), true);
      setTreeKept(family && tab);
    });
  }

  /** Puts the run of a branch on the page. */
  function put(run: Run, family: Family, tree: Tree): void {
    family.tree = tree;
    places.set(run, { family, id: tree.present });
    runs.getState().goOn(run);
    scheduler.wake();
  }

  /** Says what was done. Undo puts the run before back, with the branches that there were; and the next Undo comes back to this one. */
  function tell(say: Say, family: Family, before: Run, tree: Tree): void {
    acts.tellOfChange(say, () => {
      if (runs.getState().before !== before) return false;
      const now = { run: runs.getState().run, tree: family.tree };
      put(before, family, tree);
      tell((words) => words.kept.backInFuture, family, now.run, now.tree);
      return true;
    });
  }

  /** Brings a run to its moment behind the picture, which stands meanwhile. @returns whether it has come */
  async function bring({ run: next, sessions }: Arrived): Promise<boolean> {
    const { run } = runs.getState();
    run.pause();
    house.bringSessions({ run: next, sessions });
    const hasCome = await new Promise<boolean>((resolve) => {
      branches.setState({ coming: { run: next, giveUp: () => resolve(false) } });
      void Promise.all([started(next), run.whenIdle()]).then(() => resolve(next.state().phase === 'ready'));
    });
    branches.setState({ coming: undefined });
    if (next.state().phase === 'failed') acts.missPart();
    if (!hasCome) next.dispose();
    return hasCome;
  }

  async function goOn(act: () => void): Promise<void> {
    const { coming } = branches.getState();
    // What is done while a branch is on its way is done in it as well.
    if ((coming !== undefined && asked.length === 0) || asked.push(act) > 1) return;
    const { run: old } = runs.getState();
    old.pause();
    const from = leftAtPlayhead(old, house.sessions(old));
    const arrived = reopen({ ...from, checkpoint: await checkpointOf(old, from) });
    const hasCome = await bring(arrived);
    const doing = asked;
    asked = [];
    if (!hasCome) return;
    const { run, sessions } = arrived;
    if (sessions !== undefined) house.bringSessions({ run, sessions: withTyped(sessions, house.sessions(old)) });
    const family = familyOf(old);
    const before = family.tree;
    put(run, family, forked(before, from.live));
    // The page has drawn it, and its prompt takes lines.
    await new Promise((resolve) => setTimeout(resolve, 0));
    const said = toasts.getState().current;
    run.play();
    for (const each of doing) each();
    const done = toasts.getState().current;
    family.tree = named(family.tree, before.present, entriesOf(old), entriesOf(run), from.live);
    show(run);
    tell((words) => words.kept.branched(done === undefined || done === said ? '' : done.say(words)), family, old, before);
  }

  async function switchTo(id: number): Promise<void> {
    const { run: old, before } = runs.getState();
    const family = familyOf(old);
    const left = family.left.get(id);
    if (left === undefined || branches.getState().coming !== undefined) return;
    const aside = before && places.get(before);
    if (before !== undefined && aside?.family === family && aside.id === id) {
      old.pause();
      await old.whenIdle();
      before.backToLive();
      put(before, family, switched(family.tree, id));
      return;
    }
    const arrived = reopen({ ...left, playhead: left.live, isPlaying: false });
    if (await bring(arrived)) put(arrived.run, family, switched(family.tree, id));
  }

  /** Shows the present run beside what is made of it. */
  async function compare(name: Compared['name'], other: (left: ShelvedRun) => Compared | undefined): Promise<void> {
    const { run } = runs.getState();
    run.pause();
    await run.whenIdle();
    const left = leftNow(run, undefined);
    const right = other(left);
    if (right !== undefined) branches.setState({ compared: [beside(name, left), right] });
  }

  function compareBranch(id: number, names: readonly [string, string]): void {
    const { left } = familyOf(runs.getState().run);
    const other = left.get(id);
    void compare(
      () => names[0],
      () => other && beside(() => names[1], other),
    );
  }

  function comparePreVote(): void {
    const { preVote } = runs.getState().run.scenario;
    void compare(
      (words) => besideWords(words).preVote(preVote),
      (left) =>
        beside((words) => besideWords(words).preVote(!preVote), { ...left, scenario: { ...left.scenario, preVote: !preVote } }),
    );
  }

  function compareWith(run: KeptRun, name: string): void {
    const examples = { exampleCalls: 0, planned: [] };
    void compare(
      (words) => besideWords(words).present,
      () => ({ name: () => name, run, examples }),
    );
  }

  function attach(run: Run, { tree, left }: KeptTree): void {
    // A branch that the user has started in the meantime wins.
    if (branchedFamily(run) === undefined) places.set(run, { family: { tree, left: new Map(left) }, id: tree.present });
    show(runs.getState().run);
  }

  function snapshot(run: Run): KeptTree | undefined {
    const present = hasArrived(run) ? leftNow(run, house.sessions(run)) : sourceOf(run);
    if (present === undefined) return undefined;
    const { tree, left } = kept(familyOf(run));
    return { tree: changed(tree, tree.present, { end: present.live }), left: new Map(left).set(tree.present, present) };
  }

  /** The present tree with a change. */
  function change(how: (tree: Tree) => Tree): void {
    const { run } = runs.getState();
    const family = familyOf(run);
    family.tree = how(family.tree);
    show(run);
  }

  function remove(id: number, name: string): void {
    const { tree } = familyOf(runs.getState().run);
    change(() => without(tree, id));
    const undo = () => change(({ present }) => ({ ...tree, present }));
    toasts.getState().show({ say: (words) => branchWords(words).deleted(name), undo, tone: 'done' });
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

function beside(name: Compared['name'], left: ShelvedRun): Compared {
  return { name, run: replayOf(left), examples: left.examples };
}

/** A long run goes on from its middle, a short one is as soon played. Undefined: it has to be. */
async function checkpointOf(run: Run, { live, sessions }: ShelvedRun): Promise<Checkpoint | undefined> {
  if (live < SHORT || live < (run.state().missing?.until ?? 0)) return undefined;
  const calls = sessions?.tabs.flatMap(({ session }) => session.running?.calls ?? []);
  return run.checkpointAt(live, calls).catch(() => undefined);
}

/** Without those that were deleted. */
function kept({ tree, left }: Family): KeptTree {
  const others = new Set(tree.branches.map(({ id }) => id));
  return { tree, left: new Map([...left].filter(([id]) => others.has(id) && id !== tree.present)) };
}

/** What was done in a run, and what is about to be. */
function entriesOf(run: Run): readonly JournalEntry[] {
  const journal = run.journal();
  return [...journal, ...run.undone().map((action, i) => ({ at: run.live(), order: journal.length + i, action }))];
}

/** The present branch and the one that was there before: each by what was done in it first, or by what was done in the other and not in it. */
function named(tree: Tree, before: number, then: readonly JournalEntry[], now: readonly JournalEntry[], from: number): Tree {
  const own = changed(tree, tree.present, { difference: differenceOf(now, then, from) });
  const old = branchOf(tree, before);
  return old === undefined ? own : changed(own, old.id, { difference: old.difference ?? differenceOf(then, now, from) });
}
