/** Draws a case, and searches random runs for a message that is an instance of it. */
import { assert, deepEqual, type Prng, pick } from '../base/index.ts';
import { arrivalsOf, receiveEventOf } from './arrivals.ts';
import type { ExerciseContent, RaftKind, RaftSource } from './exercise.ts';
import type { RaftKindDefinition } from './raftKind.ts';
import { RAFT_KINDS } from './raftKindTable.ts';
import { randomRun } from './randomRun.ts';

const MAX_RUNS = 200;
/** So that a log fits on a phone. */
const MAX_LOG_LENGTH = 8;

/** Undefined if none of the runs has the case. */
export function findRaftExercise<Kind extends RaftKind>(kind: Kind, prng: Prng): (ExerciseContent<Kind> & RaftSource) | undefined {
  const definition: RaftKindDefinition<Kind> = RAFT_KINDS[kind];
  const [name, { run: runType }] = pick(prng, Object.entries(definition.cases));
  for (let attempt = 0; attempt < MAX_RUNS; attempt++) {
    const run = randomRun(prng, runType);
    const found = arrivalsOf(run).flatMap((arrival) => {
      const { question } = arrival;
      const isInstance = definition.isQuestion(question) && definition.caseOf(question) === name;
      return isInstance && question.state.log.length <= MAX_LOG_LENGTH ? [{ arrival, question }] : [];
    });
    if (found.length === 0) continue;
    const { arrival, question } = pick(prng, found);
    const event = receiveEventOf(run, arrival);
    const options = definition.optionsOf(question);
    const outcome = definition.outcomeOf(arrival.after, event);
    const answer = options.findIndex((option) => deepEqual(option, outcome));
    const decision = { member: event.to, at: event.at, ref: { id: event.id, at: event.at }, uses: [] };
    assert(answer >= 0 && decision !== undefined, "the engine's step is a decision and one of the options", { kind, name });
    const { at } = arrival;
    const journal = run.journal.filter((entry) => entry.at <= at);
    return { question, options, answer, decision, run: { scenario: run.scenario, journal, at } };
  }
  return undefined;
}
