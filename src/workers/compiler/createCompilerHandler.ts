/** The worker's side of the compiler protocol. */
import { compileOwnLesson, nextTask } from '../../compiler/index.ts';
import type { CompilerReply, CompilerRequest } from './protocol.ts';

/** How often a compilation yields, so that a `cancel` can arrive. */
const YIELD_INTERVAL_MS = 20;

export function createCompilerHandler(reply: (message: CompilerReply) => void): (request: CompilerRequest) => void {
  let isCancelled = false;
  return (request) => {
    isCancelled = request.type === 'cancel';
    if (request.type === 'cancel') return;
    let reportedLine = 1;
    let yieldAt = 0;
    reply({ type: 'progress', line: reportedLine });
    compileOwnLesson(request.text, async (line) => {
      if (line !== reportedLine) reply({ type: 'progress', line });
      reportedLine = line;
      if (performance.now() >= yieldAt) {
        await nextTask();
        yieldAt = performance.now() + YIELD_INTERVAL_MS;
      }
      if (isCancelled) throw new Error('cancelled');
    }).then(
      (result) => reply({ type: 'result', result }),
      (error: unknown) => reply({ type: 'stopped', reason: String(error) }),
    );
  };
}
