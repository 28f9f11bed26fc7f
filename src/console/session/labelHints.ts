/** Hints for lines that repeat the page's label of a request, where that label is not a valid command. */
import { parseEtcdctlLine } from '../parse/classifyLine.ts';
import { isTxnSketch, SENDER } from '../parse/txnSketch.ts';
import type { Hint } from '../program/hints.ts';
import type { ProgramIo } from '../program/programIo.ts';

/** Labels, and their replacement by the command that makes such a request. */
const COMMANDS: readonly (readonly [label: RegExp, command: string])[] = [
  [/^((?:lock|elect) .+?): (?:txn|lease|put|get|del|watch)\b.*/, '$1'],
  [/^revoke(?: lease)? ([0-9a-f]+)$/, 'lease revoke $1'],
  [/^revoke\b.*/, 'lease revoke ID'],
  [/^member add (n\d+)( --learner)?$/, '$& --peer-urls=http://$1:2380'],
  [/^get(?!.* (?:-w|--write-out)).* --count-only\b.*/, '$& --write-out=fields'],
  [/^(watch .*)--from-key\b/, '$1RANGE_END'],
  [/^progress$/, 'watch -i'],
  [/^authenticate$/, 'get KEY --user=NAME'],
];
const WITH_SENDER = new RegExp(`^${SENDER}(.+)$`, 'u');
const SHORTENED_ID = /\b[0-9a-f]{3}(?:…|\.\.\.)[0-9a-f]{3}\b/;

/** If the line is such a label and fails, its hint replaces all others. @param line the line as typed */
export function withLabelHint(line: string, io: ProgramIo): ProgramIo {
  const hint = hintForLabel(line.trim().replace(/^etcdctl +/, ''));
  if (hint === undefined) return io;
  const others: Hint[] = [];
  return {
    ...io,
    hint: (other) => others.push(other),
    exited: (exit) => {
      for (const each of exit.code ? [hint] : others) io.hint(each);
      io.exited(exit);
    },
  };
}

function hintForLabel(line: string): Hint | undefined {
  if (isTxnSketch(line)) return { code: 'txnSketch', line };
  if (/^(?:transaction|事务)$/.test(line)) return { code: 'txnSketch', line: 'txn…' };
  if (/[\n|;&]/.test(line)) return undefined;
  const [label, command = ''] = COMMANDS.find(([pattern]) => pattern.test(line)) ?? [];
  if (label !== undefined) return { code: 'meant', line: line.replace(label, command) };
  if (/^lease |--lease/.test(line) && SHORTENED_ID.test(line)) return { code: 'shortenedLease' };
  const [, request = ''] = WITH_SENDER.exec(line) ?? [];
  if (parseEtcdctlLine(request) === undefined) return undefined;
  return hintForLabel(request) ?? { code: 'meant', line: request };
}
