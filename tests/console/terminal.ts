/** Runs console lines against a simulated cluster in virtual time. */
import { utf8Decode, utf8Encode } from '../../src/base/index.ts';
import { createInlineDriver, type InlineDriver } from '../../src/cli/transcript/inlineDriver.ts';
import { type CollectedRun, collectRun, compileLine, type Hint, memberAt, withLocalhostAs } from '../../src/console/index.ts';
import { advanceInline, createInlineRun, freshScenario, type Scenario, SECOND } from '../../src/sim/index.ts';

export interface Terminal {
  readonly driver: InlineDriver;
  /** Starts a line. @param stdin what is typed after it; left out: standard input is closed */
  start(line: string, stdin?: string): CollectedRun;
  /** Runs a line to its end, or for `seconds`. @param stdin all that it can read */
  type(line: string, seconds?: number, stdin?: string): TypedLine;
}

export interface TypedLine {
  readonly out: string;
  readonly err: string;
  /** undefined: it had to be killed. */
  readonly exit: number | undefined;
  readonly hints: readonly Hint[];
  /** Virtual seconds that it took. */
  readonly took: number;
}

const NAMES = Array.from({ length: 9 }, (_, i) => `n${i + 1}`);

/** A cluster of n1, n2, … with a leader. @param changes to its scenario */
export function openTerminal(members: number, changes: Partial<Scenario> = {}): Terminal {
  const run = createInlineRun({ ...freshScenario(members, 1), ...changes });
  advanceInline(run, 4 * SECOND);
  const driver = createInlineDriver(run, (endpoint) => memberAt(endpoint, NAMES));
  const begin = (line: string, stdin: string, isOpen: boolean) => {
    const { program } = compileLine(line, { env: {}, endpoints: ['n1:2379'] });
    return collectRun(program, withLocalhostAs(driver.createTarget(), 'n1:2379'), utf8Encode(stdin), isOpen);
  };
  return {
    driver,
    start: (line, stdin) => begin(line, stdin ?? '', stdin !== undefined),
    type: (line, seconds = 20, stdin = '') => {
      const collected = begin(line, stdin, false);
      driver.advanceTo(run.kernel.now + seconds * SECOND, () => collected.exit !== undefined);
      const exit = collected.exit?.code;
      collected.running.kill();
      const took = ((collected.until ?? run.kernel.now) - collected.since) / SECOND;
      return { out: utf8Decode(collected.stdout), err: utf8Decode(collected.stderr), exit, hints: collected.hints, took };
    },
  };
}

/** Lets time go by. */
export function pass({ driver }: Terminal, seconds: number): void {
  driver.advanceTo(driver.run.kernel.now + seconds * SECOND);
}

/** Returns a line's output, or a description of its failure. */
export function outputOf({ type }: Terminal, line: string, stdin = ''): string {
  const { out, err, exit } = type(line, 30, stdin);
  return exit === 0 ? out : (err.split('\n').find((text) => text.startsWith('Error: ')) ?? `exit ${exit}`);
}
