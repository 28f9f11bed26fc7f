/** The chunk of the counterexample search's workers. */
export { runSearchTask } from '../../sim/index.ts';
