/** Draws a case, and searches random runs for a message that is an instance of it. */
import { assert, deepEqual, type Prng, pick } from '../base/index.ts';
import { createInlineRun } from '../sim/index.ts';
import { type Decision, decisionOf, RULE_IDS } from '../view/index.ts';
import { firstArrival, receiveEventOf } from './arrivals.ts';
import type { ExerciseContent, QuestionOf, RaftKind, RaftQuestion, RaftSource } from './exercise.ts';
import type { RaftKindDefinition } from './raftKind.ts';
import { RAFT_KINDS } from './raftKindTable.ts';
import { randomRun } from './randomRun.ts';

const MAX_RUNS = 200;
/** So that a log fits on a phone. */
const MAX_LOG_LENGTH = 8;

/** Undefined if none of the runs has the case. */
export function findRaftExercise<Kind extends RaftKind>(kind: Kind, prng: Prng): (ExerciseContent<Kind> & RaftSource) | undefined {
  const definition: RaftKindDefinition<Kind> = RAFT_KINDS[kind];
  const [name, plan] = pick(prng, Object.entries(definition.cases));
  const { messageType } = definition;
  const isWanted = (question: RaftQuestion): question is QuestionOf<Kind> =>
    question.state.log.length <= MAX_LOG_LENGTH && definition.caseOf(question as QuestionOf<Kind>) === name; // it has `messageType`
  for (let attempt = 0; attempt < MAX_RUNS; attempt++) {
    const { scenario, journal, end } = randomRun(prng, plan);
    const run = createInlineRun(scenario, { journal });
    const arrival = firstArrival(run, end, { messageType, isWanted });
    if (arrival === undefined) continue;
    const { question, after, at } = arrival;
    const event = receiveEventOf(run, arrival);
    const options = definition.optionsOf(question);
    const outcome = definition.outcomeOf(after, event);
    const answer = options.findIndex((option) => deepEqual(option, outcome));
    const decision = decisionOf(event);
    assert(answer >= 0 && decision !== undefined, "the engine's step is a decision and one of the options", { kind, name });
    const shownRun = { scenario, journal: journal.filter((entry) => entry.at <= at), at };
    return { question, options, answer, decision: asInQuestion(decision), run: shownRun };
  }
  return undefined;
}

/**
 * Leaves out what the question neither shows nor asks: etcd's departures, the entries sent next, and earlier refusals of a vote.
 */
function asInQuestion(decision: Decision): Decision {
  const uses = decision.uses
    .filter(({ rule }) => rule !== 'replicate' && RULE_IDS.some((id) => id === rule))
    .map((use) => (use.rule === 'winElection' ? { ...use, tally: { ...use.tally, rejected: [] } } : use));
  return { ...decision, uses };
}
