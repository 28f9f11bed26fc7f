/**
 * Follows a runbook as its reader does: pastes each block on the host that it names, and fills in placeholders from earlier output.
 */
import assert from 'node:assert/strict';
import { commandBlocksOf } from '../../../src/lessons/index.ts';
import { type Machines, WORKSTATION } from './machines.ts';

/** A block with its placeholders filled in. */
export interface Paste {
  readonly lines: string;
  readonly host: number;
}

/** The operator's decisions in one test case, where the runbook has alternatives or expects an error. */
export interface Decisions {
  /** The command blocks to skip. */
  readonly skips?: RegExp | undefined;
  /** A block that must fail, and only with this error. */
  readonly expects?: { readonly block: RegExp; readonly error: RegExp };
  /** A hook that runs before each block is pasted, for example to simulate a failed attempt. */
  readonly beforePaste?: (machines: Machines, lines: string, host: number, earlier: readonly Paste[]) => Promise<void>;
}

/** A failure after which the operator pastes every remaining block anyway. */
export interface Mishap {
  /** The commands that fail without an effect. */
  readonly fails?: RegExp;
  /** The only host on which they fail. The default is every host. */
  readonly failsOn?: number;
  /** A host on which nothing is pasted. */
  readonly skipsHost?: number;
}

/** `Machines` replaces the IP addresses. */
const PLACEHOLDER = /\b[A-Z][A-Z\d_]*_(?:P?ID|REVISION)\b/g;
/** Takes the place of the pause in a loop that waits: the operator presses Ctrl+C after 15 s. */
const PAUSE_OR_INTERRUPT = 'sleep 1; [ $SECONDS -lt 15 ] || exit 130';

export async function followRunbook(
  machines: Machines,
  steps: readonly string[],
  { skips, expects, beforePaste }: Decisions = {},
): Promise<void> {
  const values = new Map<string, string>();
  const earlier: Paste[] = [];
  for (const { block, host } of pastesOf(steps, skips)) {
    const lines = fillIn(block, values, machines.pid(host));
    assert.deepEqual(lines.match(PLACEHOLDER), null, 'no earlier block has printed a placeholder');
    await beforePaste?.(machines, lines, host, earlier);
    earlier.push({ lines, host });
    if (expects?.block.test(block)) await assertFailsOnlyWith(machines.run(lines, host), expects.error);
    else noteValues(await machines.run(lines, host), values);
    if (lines.startsWith('kill ')) await machines.whenExited(host);
  }
}

/**
 * Ignores every error, and leaves a placeholder that was never printed as it is.
 * @returns the result of the last block
 */
export async function followBlindly(
  machines: Machines,
  steps: readonly string[],
  { skips, fails, failsOn, skipsHost }: Decisions & Mishap,
): Promise<{ readonly hasFailed: boolean; readonly stdout: string }> {
  assert(fails === undefined || steps.some((step) => fails.test(step)), `no command matches ${fails}`);
  const values = new Map<string, string>();
  let last = { hasFailed: false, stdout: '' };
  for (const { block, host } of pastesOf(steps, skips)) {
    if (host === skipsHost) continue;
    const broken = fails === undefined || (failsOn ?? host) !== host ? block : block.replace(fails, 'false $&');
    const lines = fillIn(broken, values, machines.pid(host)).replace(/\bsleep 1\b/g, PAUSE_OR_INTERRUPT);
    last = await machines.run(lines, host).then(
      (stdout) => ({ hasFailed: false, stdout }),
      // Only an error of the shell has output.
      (error: Error & { readonly stdout?: string }) => ({ hasFailed: true, stdout: error.stdout ?? assert.fail(error) }),
    );
    noteValues(last.stdout, values);
    if (lines.startsWith('kill ') && !last.hasFailed) await machines.whenExited(host);
  }
  return last;
}

function pastesOf(
  steps: readonly string[],
  skips: RegExp | undefined,
): readonly { readonly block: string; readonly host: number }[] {
  return steps
    .flatMap(commandBlocksOf)
    .filter(({ lines }) => !skips?.test(lines))
    .flatMap(({ place, lines }) => (place?.match(/\d/g)?.map(Number) ?? [WORKSTATION]).map((host) => ({ block: lines, host })));
}

function fillIn(block: string, values: ReadonlyMap<string, string>, pid: number | undefined): string {
  return block.replace(PLACEHOLDER, (name) => String((name === 'ETCD_PID' ? pid : values.get(name)) ?? name));
}

async function assertFailsOnlyWith(result: Promise<string>, error: RegExp): Promise<void> {
  await assert.rejects(result, ({ stderr = '' }: { readonly stderr?: string }) => {
    for (const line of stderr.match(/^(?:Error|Failed).*/gim) ?? [stderr]) assert.match(line, error);
    return true;
  });
}

function noteValues(output: string, values: Map<string, string>): void {
  for (const [, id = '', member] of output.matchAll(/^\| +(\w+) \| started \| +n(\d) /gm))
    values.set(`N${member}_ID`, id).set(`OLD_N${member}_ID`, id);
  const [, id, added] = /^Member +(\w+) added.*ETCD_NAME="n(\d)"/ms.exec(output) ?? [];
  if (id !== undefined) values.set(`N${added}_ID`, id);
  const [, lease] = /^\/locks\/billing\/(\w+)$/m.exec(output) ?? [];
  if (lease !== undefined) values.set('LEASE_ID', lease);
  for (const [, revision] of output.matchAll(/^"Revision" : (\d+)$/gm))
    values.set('LAST_REVISION', String(Math.max(Number(revision), Number(values.get('LAST_REVISION') ?? 0))));
}
