/**
 * Types the steps of a recorded session (tests/recorded/etcdctl/README.md) into the page's console. Background commands get their
 * own tabs. Steps that sleep, await a command or inject a fault are not supported.
 */
import { expect, type Locator, type Page } from '@playwright/test';
import { quoteWord } from '../../src/console/index.ts';
import { advanceInline, clusterOf, createInlineRun, freshScenario, leaderInline, type Scenario } from '../../src/sim/index.ts';
import { ACTIVE_PANE, advanceBy, advanceUntil, inPage, prompt, ready, SECOND, sessionTab, typeLine } from './helpers.ts';
import { chooseEndpoint, newSessionButton, openConsole } from './navigation.ts';

const MS = 1_000;

export interface TypedStep {
  readonly args?: readonly string[];
  readonly stdin?: string;
  readonly env?: Readonly<Record<string, string>>;
  /** Left out: the first member, or all for commands about endpoints. */
  readonly endpoints?: 'all' | number;
  readonly capture?: Readonly<Record<string, string>>;
  readonly background?: boolean;
  readonly name?: string;
  readonly waitMs?: number;
  readonly write?: string;
  readonly stop?: string;
  readonly closeStdin?: boolean;
  readonly http?: {
    readonly method?: string;
    readonly path: string;
    readonly body?: unknown;
    readonly raw?: boolean;
    readonly streamMs?: number;
  };
}

/** The fields of a record that a console can show. */
export interface TypedRecord {
  readonly args?: readonly string[];
  readonly http?: TypedStep['http'];
  readonly stdout?: string;
  readonly stderr?: string;
  readonly response?: string;
  readonly exit?: number | null;
  readonly signal?: string;
}

export interface TypedSession {
  readonly members: number;
  readonly quota?: number;
  readonly steps: readonly TypedStep[];
  readonly head: { readonly endpoints: readonly string[]; readonly members: readonly string[] };
  readonly records: readonly TypedRecord[];
}

/** Opens a paused cluster like the recorded one: settled, with its first member as the leader. */
export async function openCluster(page: Page, { members, quota }: Pick<TypedSession, 'members' | 'quota'>): Promise<void> {
  const settled = 6 * SECOND;
  const scenario = scenarioLedByFirstMember(members, settled, {
    boot: 'etcd',
    ...(quota === undefined ? {} : { quotaBytes: quota }),
  });
  await page.evaluate((plan) => window.etcdscope?.open(plan).pause(), { scenario });
  await ready(page);
  await inPage(page, (run, until) => run.advanceTo(until), settled);
  await expect(prompt(page)).toBeVisible();
}

/** The scenario with the lowest seed in which the first member becomes the leader. */
function scenarioLedByFirstMember(members: number, settled: number, options: Partial<Scenario>): Scenario {
  for (let seed = 1; seed < 100; seed++) {
    const scenario = { ...freshScenario(members, seed), ...options };
    const run = createInlineRun(scenario);
    advanceInline(run, settled);
    if (leaderInline(run) === 1) return scenario;
  }
  throw new Error('the first member never leads');
}

/** Types all steps. @returns what was printed, in the order of the recording's records */
export async function typeSession(page: Page, session: TypedSession): Promise<TypedSession> {
  const scenario = await inPage(page, (run) => run.scenario);
  const ids = clusterOf(scenario).members.map((member) => member.id.replace(/^0+/, ''));
  const endpoints = ids.map((_, i) => `n${i + 1}:2379`);
  const variables = new Map<string, string>();
  ids.forEach((id, i) => void variables.set(`m${i}`, id).set(`follower${i - 1}Id`, id));
  const player = new SessionPlayer(page, endpoints, variables);
  for (const [i, step] of session.steps.entries()) {
    const expected = session.records[player.records.length];
    await player.play(step, expected?.exit !== 0 && expected?.exit !== null, i);
  }
  return { ...session, head: { endpoints, members: ids }, records: player.records };
}

class SessionPlayer {
  readonly records: TypedRecord[] = [];
  readonly #page: Page;
  readonly #endpoints: readonly string[];
  readonly #variables: Map<string, string>;
  /** Background commands by name, with their tabs. */
  readonly #background = new Map<string, { readonly tab: Locator; readonly step: TypedStep; readonly previousLine: number }>();

  constructor(page: Page, endpoints: readonly string[], variables: Map<string, string>) {
    this.#page = page;
    this.#endpoints = endpoints;
    this.#variables = variables;
  }

  /** @param failing its exit code is read with `echo $?` */
  async play(step: TypedStep, failing: boolean, at: number): Promise<void> {
    if (step.http !== undefined) await this.#curl(step.http);
    else if (step.write !== undefined) await this.#write(step.write, step.stdin ?? '');
    else if (step.stop !== undefined) await this.#stop(step.stop, step, failing);
    else if (step.args === undefined) throw new Error(`step ${at} has no command`);
    else if (step.background === true) await this.#startInBackground(step);
    else await this.#run(step, failing);
  }

  async #run(step: TypedStep, failing: boolean): Promise<void> {
    await this.#chooseEndpoint(step);
    const previousLine = await this.#lastLineNumber();
    await typeLine(this.#page, this.#line(step));
    await this.#typeStdin(step.stdin);
    if (await this.#isReadingStdin()) await prompt(this.#page).press('Control+d');
    await this.#advanceUntilDone();
    await this.#record(step, previousLine, failing);
    if (typeof step.endpoints === 'number') await chooseEndpoint(this.#page, 'n1');
  }

  async #startInBackground(step: TypedStep): Promise<void> {
    await openConsole(this.#page);
    await newSessionButton(this.#page).click();
    const tab = this.#page.locator(ACTIVE_PANE).getByRole('tab', { selected: true });
    const client = await tab.getAttribute('data-client');
    await this.#chooseEndpoint(step);
    const previousLine = await this.#lastLineNumber();
    await typeLine(this.#page, this.#line(step));
    await this.#typeStdin(step.stdin);
    await advanceBy(this.#page, (step.waitMs ?? 400) * MS);
    this.#background.set(step.name ?? '', { tab: this.#page.locator(`[role="tab"][data-client="${client}"]`), step, previousLine });
    await this.#activateFirstTab();
  }

  async #write(name: string, text: string): Promise<void> {
    await this.#activate(this.#backgroundCommand(name).tab);
    await this.#typeStdin(text);
    await advanceBy(this.#page, 300 * MS);
    await this.#activateFirstTab();
  }

  async #stop(name: string, { closeStdin, waitMs = 300 }: TypedStep, failing: boolean): Promise<void> {
    const { tab, step, previousLine } = this.#backgroundCommand(name);
    this.#background.delete(name);
    await advanceBy(this.#page, waitMs * MS);
    await this.#activate(tab);
    await prompt(this.#page).press(closeStdin === true ? 'Control+d' : 'Control+c');
    await this.#advanceUntilDone();
    await this.#record(step, previousLine, failing);
    await this.#page
      .locator(ACTIVE_PANE)
      .getByRole('button', { name: /^Close / })
      .click();
    await this.#activateFirstTab();
  }

  async #curl(http: NonNullable<TypedStep['http']>): Promise<void> {
    const body = http.raw === true ? String(http.body) : JSON.stringify(http.body);
    const data = http.body === undefined ? '' : ` -d ${quoteWord(body)}`;
    const method = http.method ?? (http.body === undefined ? 'POST' : undefined);
    const methodFlag = method === undefined ? '' : ` -X ${method}`;
    const previousLine = await this.#lastLineNumber();
    await typeLine(this.#page, `curl -sN${methodFlag} http://${this.#endpoints[0]}${http.path}${data}`);
    if (http.streamMs !== undefined) {
      await advanceBy(this.#page, http.streamMs * MS);
      await prompt(this.#page).press('Control+c');
    }
    await this.#advanceUntilDone();
    const printed = await this.#printed(previousLine);
    this.records.push({ http: { ...http, body }, response: printed.stdout });
  }

  #expandVariables(text: string): string {
    return text.replace(/\{\{(\w+)\}\}/g, (whole, name: string) => this.#variables.get(name) ?? whole);
  }

  /** The command line: environment variables, then the quoted arguments. */
  #line({ args = [], env = {}, endpoints }: TypedStep): string {
    const usesAllEndpoints = args.some((word) => word === 'endpoint' || word === 'move-leader' || word === 'defrag');
    const all = endpoints === 'all' || (endpoints === undefined && usesAllEndpoints);
    const variables = { ...(all ? { ETCDCTL_ENDPOINTS: this.#endpoints.join(',') } : {}), ...env };
    const before = Object.entries(variables).map(([name, value]) => `${name}=${quoteWord(value)}`);
    return [...before, ...args.map((word) => quoteWord(this.#expandVariables(word)))].join(' ');
  }

  async #chooseEndpoint({ endpoints }: TypedStep): Promise<void> {
    if (typeof endpoints === 'number' && endpoints > 0) await chooseEndpoint(this.#page, `n${endpoints + 1}`);
  }

  /** Types lines into a command for as long as it reads standard input. */
  async #typeStdin(text: string | undefined): Promise<void> {
    for (const line of text?.split('\n').slice(0, -1) ?? []) {
      if (!(await this.#isReadingStdin())) return;
      await typeLine(this.#page, line);
    }
  }

  async #isReadingStdin(): Promise<boolean> {
    return this.#page.getByRole('button', { name: 'End the input (Ctrl-D)' }).isVisible();
  }

  /** Advances time until the active session's command has ended. */
  async #advanceUntilDone(): Promise<void> {
    const isIdle = () => document.querySelector('[data-region="prompt"][data-busy]') === null;
    await advanceUntil(this.#page, isIdle, { within: 60 * SECOND });
  }

  async #activate(tab: Locator): Promise<void> {
    await tab.click();
    await expect(tab).toHaveAttribute('aria-selected', 'true');
    await expect(prompt(this.#page)).toBeFocused();
  }

  #activateFirstTab(): Promise<void> {
    return this.#activate(sessionTab(this.#page, 1));
  }

  #backgroundCommand(name: string) {
    const command = this.#background.get(name);
    if (command === undefined) throw new Error(`no background command is named ${name}`);
    return command;
  }

  #lines(): Locator {
    return this.#page.locator(`${ACTIVE_PANE} [role="log"] [data-kind]`);
  }

  /** The number of the newest line; old lines may have left the scrollback. */
  #lastLineNumber(): Promise<number> {
    return this.#lines().evaluateAll((all) => Number(all.at(-1)?.getAttribute('data-line') ?? 0));
  }

  async #printed(
    previousLine: number,
  ): Promise<{ readonly stdout: string; readonly stderr: string; readonly isInterrupted: boolean }> {
    const lines = await this.#lines().evaluateAll((all) =>
      all.map((line) => ({
        kind: line.getAttribute('data-kind'),
        number: Number(line.getAttribute('data-line')),
        text: line.textContent ?? '',
      })),
    );
    const added = lines.flatMap(({ kind, number, text }) => (number > previousLine ? [{ kind, text }] : []));
    const textOf = (kind: string) => added.flatMap((line) => (line.kind === kind ? [`${line.text}\n`] : [])).join('');
    return { stdout: textOf('stdout'), stderr: textOf('stderr'), isInterrupted: added.some(({ kind }) => kind === 'exit') };
  }

  async #record(step: TypedStep, previousLine: number, failing: boolean): Promise<void> {
    const { stdout, stderr, isInterrupted } = await this.#printed(previousLine);
    const args = (step.args ?? []).map((word) => this.#expandVariables(word));
    for (const [name, pattern] of Object.entries(step.capture ?? {}))
      this.#variables.set(name, new RegExp(pattern, 'm').exec(stdout)?.[1] ?? `UNCAPTURED_${name}`);
    const exit = isInterrupted ? { exit: null, signal: 'SIGINT' } : { exit: failing ? await this.#status() : 0 };
    this.records.push({ args, stdout, stderr, ...exit });
  }

  async #status(): Promise<number> {
    const previousLine = await this.#lastLineNumber();
    await typeLine(this.#page, 'echo $?');
    return Number((await this.#printed(previousLine)).stdout);
  }
}
