/**
 * An exercise: what the student sees, the options, and the answer. Members are ordinals, and variables have the names of Figure 2.
 */
import type { Figure, FigureVerdict, Terms } from '../figures/index.ts';
import type { JournalEntry, Scenario, SimTime } from '../sim/index.ts';
import type { Decision } from '../view/index.ts';
import type { KeyOperation } from './history/operations.ts';
import type { StoreExerciseKind, StoreSource } from './store/storeExercise.ts';
import type { StoreOutcome, StoreQuestion } from './store/storeQuestion.ts';

/**
 * The latest version. Version 2 only added kinds. A kind and a seed give the same question, options and answer in every release.
 */
export const GENERATOR_VERSION = 2;

/** The kinds on Raft. Practice asks these unless others are chosen. */
export const GENERATOR_1_KINDS = ['vote', 'append', 'commit', 'termAndRole', 'possible', 'electable', 'safe'] as const;
export const STORE_KINDS = ['keyMetadata', 'get', 'watch', 'txn'] as const;
export const EXERCISE_KINDS = [...GENERATOR_1_KINDS, ...STORE_KINDS, 'history'] as const;

export type ExerciseKind = (typeof EXERCISE_KINDS)[number];

/** The oldest generator that has these kinds. An assignment records it, so an older release refuses only what it cannot ask. */
export function generatorOf(kinds: readonly ExerciseKind[]): number {
  return kinds.every((kind) => GENERATOR_1_KINDS.some((each) => each === kind)) ? 1 : 2;
}

export function isStoreKind(kind: ExerciseKind): kind is StoreExerciseKind {
  return STORE_KINDS.some((each) => each === kind);
}

/** These ask to choose all options that apply. */
export function isChooseAll(kind: ExerciseKind): boolean {
  return kind === 'electable' || kind === 'history';
}

/** Identifies an exercise. The seed is any safe integer. */
export interface ExerciseId {
  readonly kind: ExerciseKind;
  readonly seed: number;
}

/** The index of an option. For "choose all that apply", at least one index, ascending. */
export type Choice = number | readonly number[];

export type PaperRole = 'follower' | 'candidate' | 'leader';

export interface ExerciseMember {
  readonly member: number;
  /** The size of the cluster. All members vote. */
  readonly memberCount: number;
  readonly role: PaperRole;
  readonly currentTerm: number;
  /** 0 = none. */
  readonly votedFor: number;
  readonly log: Terms;
  readonly commitIndex: number;
  /** Only on a candidate: the members whose votes it has, itself included, ascending. */
  readonly votes?: readonly number[];
  /** Only on a leader, by ordinal - 1. Its own is the length of its log. */
  readonly matchIndex?: readonly number[];
}

export type Rpc = { readonly from: number; readonly term: number } & (
  | { readonly type: 'requestVote'; readonly lastLogIndex: number; readonly lastLogTerm: number }
  | { readonly type: 'requestVoteReply'; readonly voteGranted: boolean }
  | {
      readonly type: 'appendEntries';
      readonly prevLogIndex: number;
      readonly prevLogTerm: number;
      /** The first has index prevLogIndex + 1. */
      readonly entries: Terms;
      readonly leaderCommit: number;
    }
  /** `matchIndex`: the index up to which the sender's log matches the leader's; 0 unless `success`. */
  | { readonly type: 'appendEntriesReply'; readonly success: boolean; readonly matchIndex: number }
);

export type RpcOf<Type extends Rpc['type']> = Extract<Rpc, { readonly type: Type }>;

/** A message arrives at a member in this state. */
export interface RaftQuestion<Message extends Rpc = Rpc> {
  readonly state: ExerciseMember;
  readonly message: Message;
}

/** The question type and the option type of each kind. */
interface Kinds extends Record<StoreExerciseKind, { question: StoreQuestion; option: StoreOutcome }> {
  /** Does the member grant its vote? A request that it ignores is not granted. */
  vote: { question: RaftQuestion<RpcOf<'requestVote'>>; option: { readonly isGranted: boolean } };
  /** Does the member accept the request, and what is its log afterwards? A request that it ignores is not accepted. */
  append: { question: RaftQuestion<RpcOf<'appendEntries'>>; option: { readonly isAccepted: boolean; readonly log: Terms } };
  /** Asks for the leader's commitIndex after the reply. */
  commit: { question: RaftQuestion<RpcOf<'appendEntriesReply'>>; option: { readonly commitIndex: number } };
  /** Asks for the member's term and role after the message. */
  termAndRole: { question: RaftQuestion; option: { readonly term: number; readonly role: PaperRole } };
  /** Can these logs occur? */
  possible: { question: Figure; option: { readonly isPossible: boolean } };
  /** Which members can win the next election? The answer has at least one. */
  electable: { question: Figure; option: { readonly member: number } };
  /** Up to which index does every future leader have the same entries? 0 = none. */
  safe: { question: Figure; option: { readonly index: number } };
  /** Which values may the last get return? The operations are in the order of their calls. */
  history: { question: readonly KeyOperation[]; option: { readonly value: number } };
}

export type FigureKind = 'possible' | 'electable' | 'safe';
export type RaftKind = Exclude<(typeof GENERATOR_1_KINDS)[number], FigureKind>;
export type QuestionOf<Kind extends ExerciseKind> = Kinds[Kind]['question'];
export type OptionOf<Kind extends ExerciseKind> = Kinds[Kind]['option'];

/** The run in which the message arrives. */
export interface ExerciseRun {
  readonly scenario: Scenario;
  /** No action is later than `at`. */
  readonly journal: readonly JournalEntry[];
  /** When the message arrives. A run that is paused at this time has not delivered it yet. */
  readonly at: SimTime;
}

export interface ExerciseContent<Kind extends ExerciseKind, Answer extends Choice = number> {
  readonly question: QuestionOf<Kind>;
  /** At most 10. */
  readonly options: readonly OptionOf<Kind>[];
  readonly answer: Answer;
}

export interface RaftSource {
  readonly decision: Decision;
  readonly run: ExerciseRun;
}

export interface FigureSource {
  /** Never undecided. */
  readonly verdict: FigureVerdict;
}

export type ExerciseOf<Kind extends ExerciseKind> = { readonly kind: Kind; readonly seed: number } & ExerciseContent<
  Kind,
  Kind extends 'electable' | 'history' ? readonly number[] : number
> &
  (Kind extends RaftKind
    ? RaftSource
    : Kind extends StoreExerciseKind
      ? StoreSource
      : Kind extends FigureKind
        ? FigureSource
        : unknown);

export type RaftExercise = { [Kind in RaftKind]: ExerciseOf<Kind> }[RaftKind];
export type FigureExercise = { [Kind in FigureKind]: ExerciseOf<Kind> }[FigureKind];
export type StoreExercise = ExerciseOf<StoreExerciseKind>;
export type Exercise = RaftExercise | FigureExercise | StoreExercise | ExerciseOf<'history'>;

export function isRightAnswer({ answer }: Pick<Exercise, 'answer'>, choice: Choice | undefined): boolean {
  if (typeof answer === 'number' || typeof choice !== 'object') return choice === answer;
  return choice.length === answer.length && answer.every((position) => choice.includes(position));
}
