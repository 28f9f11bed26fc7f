/** Follows a runbook as its reader does: pastes each block on the host that it names, and fills in placeholders from earlier output. */
import assert from 'node:assert/strict';
import { type Machines, WORKSTATION } from './machines.ts';

/** The operator's decisions in one test case, where the runbook has alternatives or expects an error. */
export interface Decisions {
  /** The command blocks to skip. */
  readonly skips?: RegExp;
  /** A block that must fail, and only with this error. */
  readonly expects?: { readonly block: RegExp; readonly error: RegExp };
  /** A hook that runs before each block is pasted, for example to simulate a failed attempt. */
  readonly beforePaste?: (machines: Machines, lines: string, host: number) => Promise<void>;
}

/** The page gives each of these blocks its own copy button. */
const BETWEEN_HOSTS = /\n(?=# on )/;
/** `Machines` replaces the IP addresses. */
const PLACEHOLDER = /\b[A-Z][A-Z\d_]*_(?:P?ID|REVISION)\b/g;

export async function followRunbook(
  machines: Machines,
  steps: readonly string[],
  { skips, expects, beforePaste }: Decisions = {},
): Promise<void> {
  const values = new Map<string, string>();
  for (const block of steps.flatMap((commands) => commands.split(BETWEEN_HOSTS))) {
    if (skips?.test(block)) continue;
    for (const host of hostsOf(block)) {
      const lines = block.replace(PLACEHOLDER, (name) =>
        String(
          (name === 'ETCD_PID' ? machines.pid(host) : values.get(name)) ?? assert.fail(`no earlier block has printed ${name}`),
        ),
      );
      await beforePaste?.(machines, lines, host);
      if (expects?.block.test(block)) await assertFailsOnlyWith(machines.run(lines, host), expects.error);
      else noteValues(await machines.run(lines, host), values);
      if (/^kill /m.test(block)) await machines.whenExited(host);
    }
  }
}

function hostsOf(block: string): readonly number[] {
  return /^# on .*/.exec(block)?.[0].match(/\d/g)?.map(Number) ?? [WORKSTATION];
}

async function assertFailsOnlyWith(result: Promise<string>, error: RegExp): Promise<void> {
  await assert.rejects(result, ({ stderr = '' }: { readonly stderr?: string }) => {
    for (const line of stderr.match(/^(?:Error|Failed).*/gm) ?? [stderr]) assert.match(line, error);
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
