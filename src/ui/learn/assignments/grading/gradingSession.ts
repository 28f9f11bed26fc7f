/**
 * The state of grading on the page: the documents received so far, the assignment that they are graded against, and the results. It
 * outlives the dialog, so that a run can be opened in between, and it is not stored: the teacher has the files.
 */
import { createStore, type StoreApi } from 'zustand/vanilla';
import {
  type Assignment,
  collect,
  digestOf,
  type Graded,
  gradeClass,
  judgeAll,
  type Received,
  type Rejected,
  type Submission,
  type Verdicts,
} from '../../../../assignments/index.ts';
import type { Graders } from '../../../../workers/index.ts';

/** An assignment that the submissions can be graded against. */
export interface Candidate {
  readonly assignment: Assignment;
  readonly digest: string;
  /** How many of the submissions are for it. */
  readonly submissions: number;
}

export interface GradingState {
  readonly received: readonly Received[];
  readonly candidates: readonly Candidate[];
  /** Undefined: the assignment is still missing. */
  readonly chosen?: Candidate | undefined;
  /** The file or link that the chosen assignment was read from, if exactly one has it. */
  readonly assignmentSource?: string | undefined;
  readonly rejected: readonly Rejected[];
  readonly skipped: readonly Rejected[];
  /** The number of drops and choices of files that are being read. */
  readonly reading: number;
  /** By name; the rows that have been replayed when a batch begins, and all when it ends. */
  readonly graded: readonly Graded[];
  /** Defined during a replay. */
  readonly progress?: { readonly done: number; readonly count: number } | undefined;
  readonly failure?: string | undefined;
  /** What Clear has removed. It is kept for Undo until other documents are added. */
  readonly cleared?: { readonly received: readonly Received[]; readonly picked: Assignment | undefined } | undefined;
}

export interface GradingSession {
  readonly store: StoreApi<GradingState>;
  /** @param known assignments of this browser, which count once a submission is for them */
  add(received: readonly Received[], known?: readonly Assignment[]): void;
  /** Shows that inputs are being read until the promise settles. */
  whileReading<T>(reading: Promise<T>): Promise<T>;
  /** Grades against this assignment, instead of the one with the most submissions. */
  choose(assignment: Assignment): void;
  /** Notes that the current results have been downloaded. */
  markSaved(): void;
  /** Whether a reload would lose results, or a replay in progress. */
  hasUnsavedResults(): boolean;
  retry(): void;
  clear(): void;
  undoClear(): void;
}

export function createGradingSession(startGraders: (tasks: number) => Promise<Graders>): GradingSession {
  const store = createStore<GradingState>(() => ({
    received: [],
    candidates: [],
    rejected: [],
    skipped: [],
    reading: 0,
    graded: [],
  }));
  // A submission is only ever judged against the assignment of its digest.
  const judged = new WeakMap<Submission, Verdicts>();
  const known = new Map<string, Assignment>();
  let picked: Assignment | undefined;
  let saved: readonly Graded[] = [];
  let batch: { isCancelled: boolean; graders?: Graders } = { isCancelled: true };

  function update(received: readonly Received[]): void {
    batch.isCancelled = true;
    batch.graders?.stop();
    const candidates = candidatesOf(received, known, picked);
    const [chosen] = candidates;
    if (received.length > 0) store.setState({ cleared: undefined });
    store.setState({ received, candidates, chosen, assignmentSource: undefined, failure: undefined, progress: undefined });
    if (chosen === undefined) {
      const { rejected, skipped } = collect(undefined, received);
      store.setState({ rejected, skipped, graded: [] });
    } else void grade(chosen.assignment, received);
  }

  async function grade(assignment: Assignment, received: readonly Received[]): Promise<void> {
    const thisBatch: typeof batch = { isCancelled: false };
    batch = thisBatch;
    const { accepted, rejected, skipped: extras } = collect(assignment, received);
    // Of several copies, some may be what students sent instead of a submission, so all of them stay listed.
    const copies = extras.filter(({ cause }) => cause.code === 'onlyAssignment');
    const handout = copies.length === 1 ? copies[0] : undefined;
    const skipped = extras.filter((each) => each !== handout);
    const results = () => {
      const { graded, rejected: invalid } = gradeClass(assignment, accepted, ({ submission }) => judged.get(submission));
      return { graded, rejected: [...rejected, ...invalid] };
    };
    const waiting = accepted.map(({ submission }) => submission).filter((submission) => !judged.has(submission));
    const count = accepted.length;
    let done = count - waiting.length;
    store.setState({
      ...results(),
      skipped,
      assignmentSource: handout?.source,
      progress: done < count ? { done, count } : undefined,
    });
    if (done === count) return;
    let failure: string | undefined;
    try {
      thisBatch.graders = await startGraders(waiting.length);
      if (!thisBatch.isCancelled)
        await judgeAll(assignment, waiting, thisBatch.graders.graders, (index, verdicts) => {
          judged.set(waiting[index] as Submission, verdicts); // an index into `waiting`
          if (!thisBatch.isCancelled) store.setState({ progress: { done: ++done, count } });
        });
    } catch (error) {
      failure = error instanceof Error ? error.message : String(error);
    }
    thisBatch.graders?.stop();
    if (!thisBatch.isCancelled) store.setState({ ...results(), progress: undefined, failure });
    thisBatch.isCancelled = true;
  }

  return {
    store,
    add(received, assignments = []) {
      for (const assignment of assignments) known.set(digestOf(assignment), assignment);
      update([...store.getState().received, ...received]);
    },
    whileReading(promise) {
      const count = (change: number) => store.setState(({ reading }) => ({ reading: reading + change }));
      count(1);
      return promise.finally(() => count(-1));
    },
    choose(assignment) {
      picked = assignment;
      update(store.getState().received);
    },
    markSaved() {
      saved = store.getState().graded;
    },
    hasUnsavedResults() {
      const { graded, progress } = store.getState();
      return progress !== undefined || graded.some(({ submission }) => !saved.some((each) => each.submission === submission));
    },
    retry: () => update(store.getState().received),
    clear() {
      store.setState({ cleared: { received: store.getState().received, picked } });
      picked = undefined;
      update([]);
    },
    undoClear() {
      const { cleared } = store.getState();
      if (cleared === undefined) return;
      picked = cleared.picked;
      update(cleared.received);
    },
  };
}

/** The picked one first, then those with the most submissions. */
function candidatesOf(
  received: readonly Received[],
  known: ReadonlyMap<string, Assignment>,
  picked: Assignment | undefined,
): readonly Candidate[] {
  const documents = received.flatMap(({ read }) => (read.ok ? read.value : []));
  const referencedDigests = documents.flatMap((each) => (each.type === 'submission' ? each.submission.assignment : []));
  const uploaded = documents.flatMap((each) => (each.type === 'assignment' ? each.assignment : []));
  const byDigest = new Map([...known].filter(([digest]) => referencedDigests.includes(digest)));
  for (const assignment of [...uploaded, ...(picked === undefined ? [] : [picked])]) byDigest.set(digestOf(assignment), assignment);
  return [...byDigest]
    .map(([digest, assignment]) => ({
      assignment,
      digest,
      submissions: referencedDigests.filter((each) => each === digest).length,
    }))
    .sort((a, b) => Number(b.assignment === picked) - Number(a.assignment === picked) || b.submissions - a.submissions);
}
