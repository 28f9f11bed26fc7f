/** Names the misconception behind each value that a student wrongly chooses or leaves out in favour of another possible one. */
import type { ValueVerdict } from './judgeValues.ts';
import { askedGet, type KeyOperation, precedes, putOf } from './operations.ts';

export type HistoryMisconception =
  | 'staleRead'
  | 'futureRead'
  | 'oldUntilReturn'
  | 'orderPerReader'
  | 'timeoutFails'
  | 'timeoutSucceeds'
  | 'effectAtReturn'
  | 'effectAtCall'
  | 'fixedPutOrder';

/** @param chosen indexes of `verdicts` */
export function historyMisconceptions(
  history: readonly KeyOperation[],
  verdicts: readonly ValueVerdict[],
  chosen: readonly number[],
): readonly HistoryMisconception[] {
  const preferred = verdicts.find(({ type }, i) => type === 'possible' && chosen.includes(i));
  const found = verdicts.flatMap((verdict, i) => {
    if (verdict.type !== 'possible') return chosen.includes(i) ? whyChosen(verdict) : [];
    return chosen.includes(i) || preferred === undefined ? [] : whyLeftOut(history, verdict.value, preferred.value);
  });
  return [...new Set(found)];
}

function whyChosen(verdict: Exclude<ValueVerdict, { type: 'possible' }>): HistoryMisconception {
  if (verdict.type === 'notYetWritten') return 'futureRead';
  if (verdict.newer.type === 'get') return 'oldUntilReturn';
  return verdict.proof.some(({ type }) => type === 'get') ? 'orderPerReader' : 'staleRead';
}

/** Both values are possible. */
function whyLeftOut(history: readonly KeyOperation[], value: number, preferred: number): HistoryMisconception {
  const get = askedGet(history);
  const put = putOf(history, value);
  const other = putOf(history, preferred);
  // A put that an earlier get has read has taken effect, even if it has not returned.
  const isPending = (write: KeyOperation) => !history.some((each) => each.value === write.value && precedes(each, get));
  if (put && isPending(put)) return put.isTimedOut ? 'timeoutFails' : 'effectAtReturn';
  if (other && isPending(other)) return other.isTimedOut ? 'timeoutSucceeds' : 'effectAtCall';
  return 'fixedPutOrder';
}
