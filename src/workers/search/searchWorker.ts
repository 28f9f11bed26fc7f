/** A worker of the counterexample search. It keeps no state between tasks. */
import { runSearchTask, type SearchReport, type SearchTask } from '../../sim/index.ts';

export function startSearchWorker(post: (report: SearchReport) => void): (message: unknown) => void {
  return (task) => runSearchTask(task as SearchTask, post); // the page sends only tasks
}
