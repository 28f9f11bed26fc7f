/** Generates exercises in a worker, one at a time. */
import type { Result } from '../base/index.ts';
import type { Exercise, ExerciseId } from '../practice/index.ts';
import { createRequestClient, type RequestClient } from './requestClient.ts';
import type { WorkerFailure } from './shared/protocol.ts';

export type ExerciseOutcome = Result<Exercise, WorkerFailure>;
export type ExerciseClient = RequestClient<ExerciseId, Exercise>;

export function createExerciseClient(createWorker?: () => Worker): ExerciseClient {
  return createRequestClient('exercise', createWorker);
}
