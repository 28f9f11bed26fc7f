/** The request-and-reply workers. Each exposes one synchronous function through comlink, and keeps no state between requests. */
import { expose, wrap } from 'comlink';
import type { ItemTask, Verdicts } from '../assignments/index.ts';
import type { Figure, FigureVerdict } from '../figures/index.ts';
import type { Exercise, ExerciseId } from '../practice/index.ts';
import type { SearchReport, SearchTask } from '../sim/index.ts';
import type { ExhibitResults, ExhibitTask } from './exhibits/exhibitWorker.ts';
import type { ServiceRole, WorkerInit } from './shared/protocol.ts';

export interface Services {
  readonly search: { input: SearchTask; output: SearchReport; progress: SearchReport };
  readonly exhibit: { input: ExhibitTask; output: ExhibitResults[ExhibitTask['type']]; progress: never };
  /** The progress of a replay is its time limit in ms, counted from the first report. */
  readonly grader: { input: ItemTask; output: Verdicts[number]; progress: number };
  readonly figure: { input: Figure; output: FigureVerdict; progress: never };
  readonly exercise: { input: ExerciseId; output: Exercise; progress: never };
}

type Service<Role extends ServiceRole> = (
  input: Services[Role]['input'],
  onProgress: (progress: Services[Role]['progress']) => void,
) => Services[Role]['output'];

const LOADERS: { readonly [Role in ServiceRole]: () => Promise<Service<Role>> } = {
  search: async () => (await import('./search/searchWorker.ts')).runSearchTask,
  exhibit: async () => (await import('./exhibits/exhibitWorker.ts')).simulateExhibit,
  grader: async () => (await import('./grader/graderWorker.ts')).gradeItem,
  figure: async () => (await import('../figures/index.ts')).analyzeFigure,
  async exercise() {
    const { generateExercise } = await import('../practice/index.ts');
    return ({ kind, seed }) => generateExercise(kind, seed);
  },
};

/**
 * Progress is a call back to the page on the same port. A comlink `proxy` has a port of its own, so the reply could overtake it.
 */
export async function loadService<Role extends ServiceRole>(role: Role): Promise<(init: WorkerInit) => void> {
  const service = await LOADERS[role]();
  return ({ control }) => {
    const onProgress = wrap<(progress: unknown) => void>(control);
    expose((input: Services[Role]['input']) => service(input, onProgress), control);
  };
}
