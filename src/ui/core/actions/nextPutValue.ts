/** Chooses the value that the Put button writes. */
import { keyWord } from '../../../base/index.ts';
import type { Run, RunPlayback } from '../../../workers/index.ts';
import { exampleKeyOf } from '../run/drill.ts';

const VALUES = ['green', 'blue', 'amber', 'violet', 'red'];

/** The value that follows the key's newest one in {@link VALUES}. */
function nextPutValue(run: RunPlayback, key: string): string {
  let newest = { index: 0, value: run.frame().initialStore.values.get(key) ?? '' };
  for (const text of run.frame().texts.values()) {
    if (text.kind === 'put' && text.key === key && text.index > newest.index) newest = text;
  }
  for (const call of run.frame().calls) if (call.kind === 'put' && call.key === key) newest = { index: 0, value: call.value };
  // Puts made while the run is paused are not in the frame yet.
  for (const action of run.state().waiting) {
    const request = action.type === 'call' ? action.request : undefined;
    if (request?.type === 'put' && request.key === key) newest = { index: 0, value: request.value };
  }
  return VALUES[(VALUES.indexOf(newest.value) + 1) % VALUES.length] as string; // the index is in range
}

/** The command of a "Put a key" button. */
export function nextPutLine(run: Run, followedKey: string): string {
  const key = exampleKeyOf(run, followedKey);
  return `put ${keyWord(key)} ${nextPutValue(run, key)}`;
}
