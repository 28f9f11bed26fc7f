/**
 * Plays one scene on an inline cluster. The clock moves in whole milliseconds: the frame at `at` includes everything up to and
 * including that instant, and the next action comes a millisecond later, so a mark never shows the action that follows it.
 */
import { formatHex, memberName, ZERO_ID } from '../base/index.ts';
import { describeApiError, memberAt } from '../console/index.ts';
import { ENGLISH, formatHint } from '../i18n/index.ts';
import { type ConditionEnvironment, countInFlight, describeActual, environmentOf, holds, type RunPoint } from '../lessons/index.ts';
import {
  type Action,
  actInline,
  addressOf,
  advanceInline,
  type Callers,
  checkReleased,
  createCallers,
  createInlineRun,
  createMonitor,
  type InlineRun,
  initialStoreOf,
  isAtRowBudget,
  leaderInline,
  MAX_MEMBERS,
  MILLISECOND,
  type Monitor,
  PAGE_CLIENT,
  packRows,
  type Scenario,
  SECOND,
  type SimTime,
  type Violation,
  violationsOf,
} from '../sim/index.ts';
import {
  BACKUP_FILE,
  createFrameBuilder,
  createManualOperation,
  createRecording,
  type FrameBuilder,
  frameAfter,
  type ManualOperation,
  membersToRestore,
  project,
  record,
  restoreFaults,
} from '../view/index.ts';
import { CommandRunner } from './commandRunner.ts';
import { type ActionLine, actionsOf, type InstantLine, type LessonFault, membersIn, type ReplaceLine } from './parseDoLines.ts';
import type { Condition } from './readSteps.ts';
import type { YamlNode } from './yaml.ts';

const NAMES = Array.from({ length: MAX_MEMBERS }, (_, i) => memberName(i + 1));
/** Enough for several round trips. */
const DRAIN_TIME = SECOND;
/** Limits on following a script's sleeps and timeouts past the end of its scene, because it may loop forever. */
const MAX_DRAIN_TIMERS = 100;
const MAX_DRAIN_TIME = 3_600 * SECOND;

/** Awaited before each advance of the simulation, with the line of the step. A rejection cancels the compilation. */
export type AdvanceHook = (line: number) => Promise<void>;

export class ScenePlayer {
  readonly run: InlineRun;
  readonly commands: CommandRunner;
  readonly #callers: Callers;
  readonly #projector: FrameBuilder;
  readonly #monitor: Monitor;
  readonly #manual: ManualOperation | undefined;
  /** The clients up to this number send nothing more. */
  #abandoned = 0;
  readonly #beforeAdvance: AdvanceHook | undefined;
  /** The step that is playing, or the scene before its first step. */
  node: YamlNode;
  at: SimTime = 0;

  /** Returns a player whose members have booted. */
  static async start(
    node: YamlNode,
    scenario: Scenario,
    beforeAdvance: AdvanceHook | undefined,
    isManual = false,
  ): Promise<ScenePlayer> {
    const player = new ScenePlayer(node, scenario, beforeAdvance, isManual);
    await player.advanceTo(MILLISECOND);
    return player;
  }

  private constructor(node: YamlNode, scenario: Scenario, beforeAdvance: AdvanceHook | undefined, isManual: boolean) {
    this.node = node;
    this.#beforeAdvance = beforeAdvance;
    this.run = createInlineRun(scenario);
    this.#projector = createFrameBuilder(createRecording(scenario.members, scenario));
    this.#projector.recording.initialStore = initialStoreOf(scenario);
    this.#monitor = createMonitor(this.run);
    this.#callers = createCallers({
      live: () => this.run.kernel.now,
      act: (action) => {
        if (!this.#isAbandoned(action)) actInline(this.run, action);
        return true;
      },
      ordinalOf: (endpoint) => memberAt(endpoint, NAMES),
      firstCall: 1,
    });
    const { kernel } = this.run;
    const act = (faults: readonly Action[]): boolean => {
      for (const fault of faults) actInline(this.run, fault);
      return true;
    };
    const frame = () =>
      frameAfter(
        this.#momentAt(kernel.now - 1).frame,
        kernel.journal.slice(kernel.done).map(({ action }) => action),
      );
    this.#manual = isManual ? createManualOperation({ scenario, frame, now: () => kernel.now, act }) : undefined;
    this.commands = new CommandRunner(
      this.#callers,
      scenario.epoch,
      (endpoint) => this.#isMember(memberAt(endpoint, NAMES)),
      this.#manual,
    );
    if (isManual) return;
    if (scenario.snapshot !== undefined) this.commands.files.save(BACKUP_FILE, scenario.snapshot);
    // As if the user confirmed the page's dialog at once.
    this.commands.onRestore = (snapshot, { bump, initialCluster }) => {
      const { frame } = this.#momentAt(this.run.kernel.now - 1);
      const restore = { snapshot, members: membersToRestore(frame, scenario, initialCluster), bumpRevision: Number(bump) };
      act(restoreFaults(frame, scenario, restore));
    };
  }

  currentMoment(): RunPoint {
    return this.#momentAt(this.at);
  }

  /** Simulates up to and including `at`. */
  async advanceTo(at: SimTime): Promise<void> {
    while (this.run.kernel.now <= at) await this.#step(at + 1);
    this.at = at;
  }

  /** The commands that are running send nothing from now on, as on a page that opens the run here. */
  abandonCommands(): void {
    while (this.commands.hasClient(this.#abandoned + 1)) this.#abandoned++;
  }

  /** @returns whether the condition became true in time */
  async advanceUntil(condition: Condition, within: SimTime): Promise<boolean> {
    const end = this.at + within;
    while (!this.holds(condition)) {
      if (this.at >= end) return false;
      await this.#step(end + 1, 'row');
      await this.advanceTo(Math.min(end, Math.ceil((this.run.kernel.now - 1) / MILLISECOND) * MILLISECOND));
    }
    return true;
  }

  /** Performs the lines at the same instant, except where a `wait` separates them. */
  async perform(lines: readonly ActionLine[]): Promise<void> {
    await this.advanceTo(this.at + MILLISECOND - 1);
    for (const line of lines) {
      if (line.type === 'wait') await this.advanceTo(this.run.kernel.now - 1 + line.duration);
      else await this.#performLine(line);
    }
    await this.advanceTo(this.run.kernel.now);
  }

  /** Plays on after the scene's end, so that a mistake in one of its last commands is still found. */
  async drainCommands(): Promise<void> {
    const { kernel } = this.run;
    let end = this.at + DRAIN_TIME;
    for (let timers = 0; timers < MAX_DRAIN_TIMERS && end <= this.at + MAX_DRAIN_TIME; timers++) {
      while (this.commands.hasRunning() && kernel.now <= end) await this.#step(end + 1);
      if (!this.commands.hasRunningScript()) return;
      end = this.#callers.nextWake(Number.NEGATIVE_INFINITY) + DRAIN_TIME;
    }
  }

  holds(condition: Condition): boolean {
    return holds(condition.expression, this.#vocabulary());
  }

  /** The value that makes a condition false, for the report. */
  describeActual(condition: Condition): string {
    return describeActual(condition.expression, this.#vocabulary());
  }

  /** Violated invariants. Any of them is a bug in the engine. */
  violations(): readonly Violation[] {
    return violationsOf(this.#monitor);
  }

  async #performLine(line: InstantLine): Promise<void> {
    const { members } = this.run.kernel;
    // The reader assumed that every earlier `member add` succeeds.
    const missing = membersIn(line).find((member) => !this.#isMember(member) && !this.#manual?.restored().includes(member));
    if (missing !== undefined) line.node.fail(`${memberName(missing)} is not a member: no member add for it has succeeded yet`);
    if (line.type === 'fault') this.#inject(line);
    else if (line.type === 'replace') this.#replace(line);
    else {
      const client = this.commands.namedClients.get(line.clientName ?? '');
      if (client !== undefined && client <= this.#abandoned)
        line.node.fail(`${line.clientName} belongs to the challenge’s start, and sends nothing after it: use another client`);
      this.commands.start(line, Object.fromEntries(members.map(({ ordinal, id }) => [memberName(ordinal), formatHex(id)])));
      await this.commands.settle();
    }
  }

  #inject(line: LessonFault): void {
    const { commands } = this;
    const faults = actionsOf(
      line,
      this.run,
      (client) => commands.hasClient(client),
      commands.namedClients,
      this.#manual?.restored(),
    );
    const injected = this.#manual?.inject(faults);
    if (injected === undefined) for (const fault of faults) actInline(this.run, fault);
    else if (!injected.ok && injected.error !== undefined) line.node.fail(formatHint(ENGLISH, injected.error));
  }

  /** Sends the request to the leader. If it is refused, the lesson fails. */
  #replace({ node, removed, added }: ReplaceLine): void {
    const { members, scenario } = this.run.kernel;
    const leader = leaderInline(this.run) || node.fail('there is no leader');
    const request = {
      type: 'memberReplace',
      id: members[removed - 1]?.id ?? ZERO_ID,
      peerUrls: addressOf(scenario, added).peerUrls,
    } as const;
    const call = { endpoints: [`${memberName(leader)}:2379`], request, timeout: undefined, token: undefined };
    this.#callers.of(PAGE_CLIENT).request(call, (outcome) => {
      if (!outcome.ok) node.fail(`cannot replace ${memberName(removed)}: ${describeApiError(outcome.error).text}`);
    });
  }

  #isAbandoned(action: Action): boolean {
    if (action.type !== 'cancel') return action.type === 'call' && action.client <= this.#abandoned;
    const begin = this.run.kernel.journal.find((entry) => entry.action.type === 'call' && entry.action.call === action.call);
    return begin === undefined || this.#isAbandoned(begin.action);
  }

  #isMember(ordinal: number): boolean {
    return [...this.run.kernel.places.values()].includes(ordinal);
  }

  #vocabulary(): ConditionEnvironment {
    const moment = this.currentMoment();
    const facts = environmentOf(moment);
    return {
      ...facts,
      call: (name, args) =>
        name === 'inFlight'
          ? countInFlight(moment.frame, String(args[0]))
          : (this.commands.call(name, String(args[0]), this.at) ?? facts.call(name, args)),
    };
  }

  #momentAt(time: SimTime): RunPoint {
    const { journal, done } = this.run.kernel;
    return { frame: project(this.#projector, time), journal: journal.slice(0, done) };
  }

  /** Advances to `until` at most, and delivers responses to the commands. */
  async #step(until: SimTime, stop?: 'row'): Promise<void> {
    const { kernel } = this.run;
    await this.#beforeAdvance?.(this.node.line);
    if (isAtRowBudget(kernel)) this.node.fail('the scene has more events than a run can hold: shorten it, or send fewer requests');
    const next = Math.min(until, Math.max(kernel.now, this.#callers.nextWake(Number.NEGATIVE_INFINITY)));
    // Stopping at each trace row lets a waiting command continue in the microsecond after its response.
    const released = advanceInline(this.run, next, this.#callers.isWaiting() ? 'row' : stop);
    record(this.#projector.recording, { ...released, rows: packRows(released.rows) }, kernel.now);
    checkReleased(this.#monitor, released);
    this.#callers.dispatch(released.notifications, kernel.now, released.actions);
    await this.commands.settle();
  }
}
