/**
 * Tests keyOfLine with every flag of put, get and del in every notation: a flag's value is never taken for the key, and the result
 * matches the request that the command sends.
 */
import { describe, expect, it } from 'vitest';
import { compileLine, keyOfLine, type Reply } from '../../../src/console/index.ts';
import { DEL, GET, GLOBAL, GLOBAL_FLAGS, PUT } from '../../../src/console/parse/commandTable.ts';
import type { FlagSpec } from '../../../src/console/parse/flags.ts';
import type { UnaryRequest } from '../../../src/engine/server/index.ts';

const COMMANDS = [
  { name: 'put', words: 'color red', flags: Object.values(PUT) },
  { name: 'get', words: 'color', flags: Object.values(GET) },
  { name: 'del', words: 'color', flags: Object.values(DEL) },
] as const;
const RANGE_FLAGS: readonly FlagSpec[] = [GET.prefix, GET.fromKey, DEL.prefix, DEL.fromKey];
/** Valid values for flags that do not accept arbitrary text. */
const VALUES = new Map<FlagSpec, string>([
  [GLOBAL.writeOut, 'json'],
  [GLOBAL.user, 'root:secret'],
  [GET.consistency, 's'],
  [GET.order, 'DESCEND'],
  [GET.sortBy, 'VERSION'],
  [PUT.lease, '1f'],
]);
const VALUE_BY_KIND = { bool: 'true', string: 'value', int: '3', uint: '3', duration: '3s', list: 'n2:2379' } as const;

function spellings(flag: FlagSpec): readonly string[] {
  const { name, shorthand, kind } = flag;
  const value = VALUES.get(flag) ?? VALUE_BY_KIND[kind];
  const short =
    shorthand === undefined ? [] : kind === 'bool' ? [`-${shorthand}`] : [`-${shorthand} ${value}`, `-${shorthand}${value}`];
  return [kind === 'bool' ? `--${name}` : `--${name} ${value}`, `--${name}=${value}`, ...short];
}

/** Returns the request that a line sends after any authentication; undefined if it exits first. */
function requestOf(line: string): UnaryRequest | undefined {
  const { program } = compileLine(line, { env: {}, endpoints: ['n1:2379'] });
  let reply: Reply = { type: 'done' };
  for (;;) {
    const step = program.next(reply);
    if (step.done === true) return undefined;
    const effect = step.value;
    if (effect.type === 'call' && effect.request.type !== 'authenticate') return effect.request;
    const header = { clusterId: '1', memberId: '1', revision: 1, raftTerm: 1 } as never;
    if (effect.type === 'call')
      reply = { type: 'outcome', outcome: { ok: true, response: { type: 'authenticate', header, token: 't' } } };
    else reply = effect.type === 'now' ? { type: 'time', at: 0 } : { type: 'done' };
  }
}

describe.each(COMMANDS)('$name', ({ name, words, flags }) => {
  const all = [...flags, ...GLOBAL_FLAGS];
  const lines = all.flatMap((flag) =>
    spellings(flag).flatMap((written) => {
      const placements = [`${name} ${written} ${words}`, `${name} ${words} ${written}`, `etcdctl ${name} ${written} -- ${words}`];
      // etcdctl recognizes a command's own flags only after its name.
      return (GLOBAL_FLAGS.includes(flag) ? [...placements, `${written} ${name} ${words}`] : placements).map((line) => ({
        line,
        flag,
      }));
    }),
  );

  it(`is about its key with each of ${all.length} flags`, () => {
    for (const { line, flag } of lines)
      expect([line, keyOfLine(line)]).toEqual([line, RANGE_FLAGS.includes(flag) ? undefined : 'color']);
  });

  it('matches the key in the request', { tags: 'long' }, () => {
    let requestCount = 0;
    for (const { line } of lines) {
      const request = requestOf(line);
      if (request === undefined) continue;
      const one = 'key' in request && !('rangeEnd' in request && request.rangeEnd !== '') ? request.key : undefined;
      expect([line, keyOfLine(line)]).toEqual([line, one]);
      requestCount++;
    }
    expect(requestCount).toBeGreaterThan(lines.length / 2);
  });
});
