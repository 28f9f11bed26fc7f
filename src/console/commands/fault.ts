/** `fault LINE`: injects a fault into the simulated cluster. The grammar is injected (`ProgramIo.loadFaults`). */
import { assert, utf8Encode } from '../../base/index.ts';
import { emitHint, type Program, print, printError } from '../program/effects.ts';

/** µs between two checks whether the fault has taken effect. It grows, because a graceful shutdown can take seconds. */
const POLL_INTERVAL = 100;
const POLL_GROWTH = 0.1;

/** Exits once the next command will see the fault. */
export function* fault(args: readonly string[]): Program {
  const reply = yield { type: 'fault', line: toAscii(args.join(' ')) };
  assert(reply.type === 'fault', 'a fault is answered by its result', { reply: reply.type });
  const { output, exit, isPending, hint } = reply.result;
  const isRetried = exit !== 0 && isPending?.() === true;
  for (let waited = 0; isPending?.();) {
    const duration = Math.max(POLL_INTERVAL, Math.round(waited * POLL_GROWTH));
    yield { type: 'sleep', duration };
    waited += duration;
  }
  if (isRetried) return yield* fault(args);
  yield* (exit === 0 ? print : printError)(utf8Encode(output));
  yield* emitHint(hint);
  return exit;
}

/** Replaces what a Chinese input method types for digits and punctuation. */
function toAscii(line: string): string {
  return line
    .normalize('NFKC')
    .replaceAll('、', ',')
    .replaceAll('。', '.')
    .replace(/[》→]/g, '>')
    .replace(/[–—]+/g, '-')
    .replace(/\s+/g, ' ')
    .trim();
}
