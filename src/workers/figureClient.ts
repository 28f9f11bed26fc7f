/** Analyzes figures in a worker, one at a time. */
import type { Result } from '../base/index.ts';
import type { Figure, Verdict } from '../figures/index.ts';
import { createRequestClient, type RequestClient } from './requestClient.ts';
import type { WorkerFailure } from './shared/protocol.ts';

export type FigureOutcome = Result<Verdict, WorkerFailure>;
export type FigureClient = RequestClient<Figure, Verdict>;

export function createFigureClient(createWorker?: () => Worker): FigureClient {
  return createRequestClient('figure', createWorker);
}
