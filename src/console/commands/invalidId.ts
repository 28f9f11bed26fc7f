/** Reports an argument that is not a member or lease ID. */
import { type Bytes, utf8Decode } from '../../base/index.ts';
import { parseGoUint } from '../parse/goText.ts';
import { type ExitCode, emitHint, type Steps } from '../program/effects.ts';
import { EXIT, exitWithError } from './commandHelpers.ts';

/** @param code the hint, unless the ID is decimal, as `-w json` and `-w fields` print it */
export function* exitWithoutId(typed: Bytes, text: Bytes, code: 'memberId' | 'leaseId' = 'memberId'): Steps<ExitCode> {
  const exit = yield* exitWithError(EXIT.badArgs, text);
  const decimal = parseGoUint(typed, 10);
  yield* emitHint(decimal.ok ? { code: 'decimalId', hex: decimal.value.toString(16) } : { code, typed: utf8Decode(typed) });
  return exit;
}
