/**
 * Checks every log line that Raft can write. The calls are read from the engine's source: each template must have one level and as
 * many arguments as placeholders. Templates are compared in both directions with those of etcd-io/raft (testdata/logLines.txt). The
 * recordings cover the lines of actual runs.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { TEMPLATES } from '../../../src/engine/raft/logLines.ts';

const ENGINE = 'src/engine/raft';

/** The placeholder for an argument. */
const PLACEHOLDER = '¤';

/** Upstream lines that are unreachable here: a conflict is always within the appended entries, and storage has no other errors. */
const UNREACHABLE_FORMATS = [`index, ${PLACEHOLDER}, is out of range [${PLACEHOLDER}]`, `unexpected error (${PLACEHOLDER})`];

interface Call {
  readonly level: string;
  readonly names: readonly string[];
  /** Undefined if the arguments are built elsewhere. */
  readonly argumentCount: number | undefined;
}

const sources = readdirSync(ENGINE)
  .filter((name) => name.endsWith('.ts') && name !== 'lineSink.ts')
  .map((name) => readFileSync(`${ENGINE}/${name}`, 'utf8'));
const calls = sources.flatMap((source) => [...source.matchAll(/\bwriteLine\(/g)].map(({ index }) => readCall(source, index + 10)));

describe('lines of the engine', () => {
  test('each has one level', () => {
    const levels: Record<string, string> = { fatal: 'FATAL' };
    for (const { level, names } of calls) {
      for (const name of names) {
        expect(levels[name] ?? level, name).toBe(level);
        levels[name] = level;
      }
    }
    expect(Object.keys(levels).sort()).toEqual(Object.keys(TEMPLATES).sort());
    const names = (wanted: string) => Object.keys(TEMPLATES).filter((name) => levels[name] === wanted);
    expect(names('INFO')).toHaveLength(41);
    expect(names('DEBUG')).toEqual([
      'alreadyLeader',
      'electionTickError',
      'heartbeatTickError',
      'notLeavingJoint',
      'transferToLearner',
      'transferToSelf',
      'transferBlocksProposal',
      'ignoredTimeoutNow',
      'noProgress',
      'appendRefused',
      'decreasedProgress',
      'rejectedAppend',
      'unreachable',
      'snapshotRecovered',
      'snapshotSucceeded',
      'snapshotFailed',
      'snapshotToInactive',
      'snapshotUnavailable',
      'sentSnapshot',
      'pausedReplication',
    ]);
    expect(names('WARN')).toEqual([
      'unpromotable',
      'unpromotableCampaign',
      'pendingChangesBlockCampaign',
      'quorumNotActive',
      'quotaExceeded',
      'restoreAsLeader',
      'restoreOutsideConf',
    ]);
    expect(names('ERROR')).toEqual(['notForgettingLeader', 'invalidReadIndexResponse', 'readReleasedTooEarly']);
  });

  test('each is given as many arguments as it has placeholders', () => {
    for (const { names, argumentCount } of calls) {
      if (argumentCount === undefined) continue;
      for (const name of names) expect([name, argumentCount]).toEqual([name, placeholderCount(name)]);
    }
  });
});

describe('lines of etcd-io/raft', () => {
  const upstreamLines = readFileSync(new URL('testdata/logLines.txt', import.meta.url), 'utf8')
    .split('\n')
    .flatMap((row) => {
      const [, level = '', format = ''] = /^([A-Z]+) +(.+)$/.exec(row) ?? [];
      return level === '' ? [] : [{ level, format }];
    });

  test.each(['DEBUG', 'INFO', 'WARN', 'ERROR'])('%s', (level) => {
    const templates = new Set(calls.filter((call) => call.level === level).flatMap(({ names }) => names.map(templateOf)));
    const formats = upstreamLines.filter((line) => line.level === level).map(({ format }) => format);
    expect(formats.filter((format) => ![...templates].some((words) => patternOf(format).test(words)))).toEqual([]);
    expect([...templates].filter((words) => !formats.some((format) => patternOf(format).test(words)))).toEqual([]);
  });

  test('FATAL', () => {
    const texts = sources.map((source) => source.replaceAll(/\$\{[^}]*\}/g, PLACEHOLDER)).join('\n');
    const formats = upstreamLines
      .filter((line) => line.level === 'FATAL')
      .map(({ format }) => format.replaceAll(/%[a-z]/g, PLACEHOLDER));
    expect(formats.filter((text) => !texts.includes(text))).toEqual(UNREACHABLE_FORMATS);
  });
});

/** @param start the position after the opening parenthesis */
function readCall(source: string, start: number): Call {
  const parts = splitArguments(source, start);
  const [, level = '', which = '', list = ''] = parts;
  return {
    level,
    names: [...which.matchAll(/'(\w+)'/g)].map(([, name]) => name ?? ''),
    argumentCount:
      list.startsWith('[') && !list.includes('...') ? splitArguments(list, 1).filter((part) => part !== '').length : undefined,
  };
}

/** Splits at top-level commas up to the closing bracket. String literals in the engine's calls contain no brackets. */
function splitArguments(source: string, start: number): string[] {
  const parts: string[] = [];
  let depth = 0;
  let from = start;
  for (let at = start; ; at++) {
    const character = source[at] ?? '';
    if (')]}'.includes(character) && depth === 0) {
      parts.push(source.slice(from, at).trim());
      return parts;
    }
    if ('([{'.includes(character)) depth++;
    else if (')]}'.includes(character)) depth--;
    else if (character === ',' && depth === 0) {
      parts.push(source.slice(from, at).trim());
      from = at + 1;
    }
  }
}

function placeholderCount(name: string): number {
  return templateOf(name).split(PLACEHOLDER).length - 1;
}

// Names come from calls that compile.
function templateOf(name: string): string {
  return TEMPLATES[name as keyof typeof TEMPLATES].replaceAll(/%[xdslcvf]/g, PLACEHOLDER);
}

/**
 * The pattern that a template must match for a Go format. Two templates spell out values that Go fills in: a message type and the
 * log's state.
 */
function patternOf(format: string): RegExp {
  const words = format.replaceAll(/[\\^$.*+?()[\]{}|]/g, '\\$&');
  const text = `(?:${PLACEHOLDER}|MsgStorageAppendResp|committed=[^\\]]+)`;
  return new RegExp(`^${words.replaceAll(/%[xd]/g, PLACEHOLDER).replaceAll(/%[sv]/g, text)}$`);
}
