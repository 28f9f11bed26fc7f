/** The stops of a run's marks. */
import type { ButtonStop, Mark } from './savedRun.ts';

/** The captions, questions and reveals, in time order. */
export function stopsOf(marks: readonly Mark[]): readonly ButtonStop[] {
  return marks
    .flatMap((mark) => (mark.type === 'question' && mark.reveal !== undefined ? [mark, mark.reveal] : [mark]))
    .sort((a, b) => a.at - b.at);
}
