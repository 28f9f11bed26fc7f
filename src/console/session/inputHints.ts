/** Hints that say what a typed line is missing: a key, or input that the command would otherwise take from the next lines. */
import { parseEtcdctlLine } from '../parse/classifyLine.ts';
import { hintForMissingValue } from '../parse/suggestCommands.ts';
import type { Hint } from '../program/hints.ts';
import type { ProgramIo } from '../program/programIo.ts';

/** @param line the line as typed, for which no input has been pasted */
export function withInputHint(line: string, io: ProgramIo): ProgramIo {
  let hasWaited = false;
  return {
    ...io,
    waiting: (waiting) => {
      if (waiting?.for === 'input' && !waiting.secret && !hasWaited) {
        hasWaited = true;
        const parsed = parseEtcdctlLine(line);
        if (parsed?.name === 'put') io.hint(hintForMissingValue(parsed.flags));
        else if (parsed?.name === 'txn') io.hint({ code: 'txnInput' });
      }
      io.waiting?.(waiting);
    },
  };
}

/** `--prefix` or `--from-key` without a key. The empty key selects all keys, which is not suggested for a deletion. */
export function hintForMissingKey(line: string): Hint | undefined {
  const parsed = parseEtcdctlLine(line);
  if (parsed === undefined || !/^(?:get|watch|del)$/.test(parsed.name) || parsed.flags.args.length > 0) return undefined;
  const suggestion = line.trim().replace(/--(?:prefix|from-key)\b/, `${parsed.name === 'del' ? 'KEY' : '""'} $&`);
  return suggestion === line.trim() ? undefined : { code: 'meant', line: suggestion };
}
