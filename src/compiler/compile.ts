/** Compiles a lesson into runs: plays each scene, places its marks in time, checks its expectations and reports each step. */
import { assert, unreachable } from '../base/index.ts';
import { snapshotStatus } from '../engine/server/index.ts';
import { ENGLISH, formatHeadline } from '../i18n/index.ts';
import { type BilingualText, type Challenge, type ChallengeVerdict, isPassed, judgeChallenge } from '../lessons/index.ts';
import {
  formatVersionOf,
  hashResponses,
  type Mark,
  type ResponseHashes,
  resultDigest,
  type SavedRun,
  stopsOf,
} from '../runs/index.ts';
import {
  advanceInline,
  createInlineRun,
  describeViolation,
  hasUnsafeSwitch,
  MILLISECOND,
  SECOND,
  type SimTime,
  traceDigest,
} from '../sim/index.ts';
import { BACKUP_FILE, explain } from '../view/index.ts';
import { placeStops } from './placeStops.ts';
import { type ChallengeSource, type LessonSource, runTitle, type SceneSource } from './readLessonFile.ts';
import type { Condition, SourceStep } from './readSteps.ts';
import type { ReportEntry } from './report.ts';
import { type AdvanceHook, ScenePlayer } from './scenePlayer.ts';
import { resolveShow } from './showKey.ts';

export interface Compiled {
  readonly scenes: readonly SavedRun[];
  /** Undefined if there is none, or it has no goal. */
  readonly challenge: Challenge | undefined;
  readonly report: readonly ReportEntry[];
}

interface PlayOptions {
  /** Reports only the steps that fail. */
  readonly isQuiet?: boolean;
  /** For the page, whose log editor runs logs that Raft cannot have produced, and which shows a violation itself. */
  readonly acceptsAnyLogs?: boolean;
  readonly beforeAdvance?: AdvanceHook;
  /** Called at each caption, question and reveal. */
  readonly onStop?: (player: ScenePlayer) => void;
}

/** Rejects with a `LessonError` if a command cannot run. */
export async function compile(
  { title, clients, scenes, challenge }: LessonSource,
  isInCourse = false,
  options: PlayOptions = {},
): Promise<Compiled> {
  const report: ReportEntry[] = [];
  const runs: SavedRun[] = [];
  for (const scene of scenes) {
    const { player, opensAt, marks } = await playScene(scene, report, options);
    const run = toRun(player, title, opensAt, marks, clients);
    // Only the lesson player simulates from stop to stop. Other runs open fully simulated, and keep the times that earlier releases
    // wrote.
    runs.push(withDigests(isInCourse || formatVersionOf(run) >= 3 ? placeStops(run) : run, player));
    await player.drainCommands();
  }
  const compiled = challenge && (await compileChallenge(title, challenge, report, clients, options));
  return { scenes: runs, challenge: challenge?.goal && compiled, report };
}

/** A built-in scene is checked as a challenge is, but keeps its captions and opens at the first, if it has any. */
export async function compileMenuScene(title: BilingualText, source: ChallengeSource, report: ReportEntry[]): Promise<Challenge> {
  const challenge = await compileChallenge(title, source, report);
  const { player, marks } = await playScene(await withBackup(source, []), []);
  return { ...challenge, run: withDigests(toRun(player, title, marks[0]?.at ?? challenge.run.end, marks), player) };
}

/** The challenge opens where its steps end. Its solution and its temptation are played, and judged as a user's attempt is. */
export async function compileChallenge(
  title: BilingualText,
  source: ChallengeSource,
  report: ReportEntry[],
  clients?: LessonSource['clients'],
  options: PlayOptions = {},
): Promise<Challenge> {
  const opening = await withBackup(source, report, options);
  const { text, why, show, draw, goal, always, impossibleAfter, allowed, hiddenActions = [], limit, hints, missed } = source;
  const { player } = await playScene(opening, report, options);
  const { at } = player;
  const challenge: Challenge = {
    text,
    ...(why && { why }),
    ...(show && { show }),
    ...(draw && { draw }),
    run: withDigests(toRun(player, title, at + 1, [], clients), player),
    goal: goal?.text ?? 'false',
    ...(always && { always: always.text }),
    ...(impossibleAfter && { impossibleAfter: impossibleAfter.text }),
    allowed,
    ...(hiddenActions.length > 0 && { hiddenActions }),
    limit,
    hints,
    missed: missed.map((miss) => ({ when: miss.when.text, text: miss.text })),
    ...(source.manual && { manual: true }),
    ...(source.runbook && { runbook: source.runbook }),
  };
  const fail = (condition: Condition, reason: string) =>
    report.push({ line: condition.node.line, at, text: `${reason}: ${condition.text}`, notes: [], isFailure: true });
  if (goal && player.holds(goal)) fail(goal, 'the goal is reached at the start');
  if (impossibleAfter && player.holds(impossibleAfter)) fail(impossibleAfter, 'impossibleAfter holds at the start');
  if (always && !player.holds(always)) fail(always, 'always does not hold at the start');
  await player.drainCommands();
  if (goal === undefined) return challenge;

  const attempt = async (steps: readonly SourceStep[]): Promise<ChallengeVerdict> => {
    const attemptPlayer = (await playScene(opening, [], options)).player;
    attemptPlayer.abandonCommands();
    await playSteps(attemptPlayer, steps, report, options);
    const verdict = judgeChallenge(challenge, [...attemptPlayer.run.kernel.journal], attemptPlayer.at + 1);
    await attemptPlayer.drainCommands();
    return verdict;
  };
  const { solution, wrongSolution } = source;
  if (solution.length > 0) {
    const verdict = await attempt(solution);
    if (impossibleAfter && verdict.outcome === 'solved') fail(goal, 'the solution reaches a goal that is said to be impossible');
    else if (!isPassed(verdict)) fail(impossibleAfter ?? goal, `the solution does not reach the goal${describeFailure(verdict)}`);
  }
  if (wrongSolution.length > 0) {
    const verdict = await attempt(wrongSolution);
    const hasFeedback = verdict.miss !== undefined || verdict.outcome === 'forbidden' || verdict.outcome === 'violated';
    if (isPassed(verdict)) fail(goal, 'the temptation reaches the goal');
    else if (missed.length > 0 && !hasFeedback)
      fail(goal, `no entry of missed applies to the temptation${describeFailure(verdict)}`);
  }
  return challenge;
}

/** The challenge's opening, on a cluster that starts from the file that its `backup` steps save. */
export async function withBackup(
  { backup, opening, manual: isManual }: ChallengeSource,
  report: ReportEntry[],
  options: PlayOptions = {},
): Promise<SceneSource> {
  if (backup === undefined) return { ...opening, isManual };
  const { player } = await playScene(backup, report, options);
  await player.drainCommands();
  const snapshot = (await player.commands.files.read(BACKUP_FILE)) ?? backup.node.fail(`must run snapshot save ${BACKUP_FILE}`);
  if (snapshotStatus(snapshot) === undefined) backup.node.fail(`${BACKUP_FILE} is not a snapshot`);
  return { ...opening, isManual, scenario: { ...opening.scenario, snapshot } };
}

/** Empty for an attempt that has only run out of steps. */
function describeFailure({ outcome, at, kind }: ChallengeVerdict): string {
  return outcome === 'unfinished'
    ? ''
    : ` (${kind === undefined ? outcome : `${kind} is not allowed: add it to “allowed”`}, at ${at / SECOND} s)`;
}

interface PlayedScene {
  readonly player: ScenePlayer;
  /** The end of the leading `until` steps, which the page skips. */
  readonly opensAt: SimTime;
  readonly marks: readonly Mark[];
}

export async function playScene(
  { node, scenario, steps, isManual }: SceneSource,
  report: ReportEntry[],
  options: PlayOptions = {},
): Promise<PlayedScene> {
  const player = await ScenePlayer.start(node, scenario, options.beforeAdvance, isManual);
  const first = steps.findIndex(({ type }) => type !== 'until');
  const opening = first < 0 ? steps : steps.slice(0, first);
  await playSteps(player, opening, report, options);
  const opensAt = player.at;
  const marks = await playSteps(player, steps.slice(opening.length), report, options);
  // With an unsafe switch or impossible logs, a violation is what the lesson shows.
  const isFailure = !hasUnsafeSwitch(scenario.unsafe) && !(options.acceptsAnyLogs && scenario.logs !== undefined);
  for (const violation of player.violations())
    report.push({ line: node.line, at: violation.time, text: describeViolation(violation), notes: [], isFailure });
  return { player, opensAt, marks };
}

function toRun(
  player: ScenePlayer,
  title: BilingualText,
  opensAt: SimTime,
  marks: readonly Mark[],
  names?: LessonSource['clients'],
): SavedRun {
  const clients = [...player.commands.namedClients].map(([name, client]) => ({ client, name: names?.get(name) ?? name }));
  const { scenario, journal } = player.run.kernel;
  return {
    title: runTitle(title),
    scenario,
    journal: [...journal],
    end: player.at + 1,
    place: { at: opensAt, isPlaying: false },
    consoles: { tabs: [], front: 0 },
    marks,
    digests: [],
    ...(clients.length > 0 && { clients }),
  };
}

/** @returns the captions and questions, each at its moment */
export async function playSteps(
  player: ScenePlayer,
  steps: readonly SourceStep[],
  report: ReportEntry[],
  { isQuiet, onStop }: PlayOptions,
): Promise<readonly Mark[]> {
  const marks: Mark[] = [];
  for (const step of steps) {
    player.node = step.node;
    const log = (text: string, isFailure = false) => {
      if (isQuiet && !isFailure) return;
      const headline = formatHeadline(ENGLISH, explain(player.currentMoment().frame)).statement;
      report.push({ line: step.node.line, at: player.at, text, notes: [headline, ...player.commands.takeOutput()], isFailure });
    };
    switch (step.type) {
      case 'until': {
        const { condition, within } = step;
        if (await player.advanceUntil(condition, within)) log(`until ${condition.text}`);
        else
          log(
            `after ${within / SECOND} s it still does not hold that ${condition.text}: found ${player.describeActual(condition)}`,
            true,
          );
        break;
      }
      case 'do':
        await player.perform(step.lines);
        log(`do ${step.lines.map(({ node }) => node.text()).join('; ')}`);
        break;
      case 'expect':
        for (const condition of step.conditions) {
          if (player.holds(condition)) continue;
          const text = `expected ${condition.text}, and found ${player.describeActual(condition)}`;
          report.push({ line: condition.node.line, at: player.at, text, notes: [], isFailure: true });
        }
        break;
      case 'mark':
      case 'reveal': {
        // Each stop gets its own moment, so that an answer is never shown together with its question.
        if (stopsOf(marks).at(-1)?.at === player.at) await player.advanceTo(player.at + MILLISECOND);
        const show =
          step.show &&
          resolveShow(step.show, player.currentMoment(), player.run, (name, call) => player.commands.hasCall(name, call));
        if (typeof show === 'string') log(`show: ${show}`, true);
        onStop?.(player);
        const placement = { ...(typeof show === 'object' && { show }), at: player.at };
        if (step.type === 'mark') {
          const { type, text } = step.mark;
          marks.push({ ...step.mark, ...placement });
          log(`${type === 'question' ? 'ask' : 'say'} ${typeof text === 'string' ? text : text.en}`);
        } else {
          const question = marks.findLast((mark) => mark.type === 'question');
          assert(question !== undefined, 'a reveal follows a question');
          marks[marks.indexOf(question)] = { ...question, reveal: { ...step.mark, ...placement } };
          log('reveal');
        }
        break;
      }
      default:
        unreachable(step);
    }
  }
  return marks;
}

/** Replays the journal to compute the digests at each mark and at the end. The replay must reproduce the player's trace. */
function withDigests(saved: SavedRun, player: ScenePlayer): SavedRun {
  const { scenario, journal, marks, end } = saved;
  const run = createInlineRun(scenario, { journal });
  const responseHashes: ResponseHashes = new Map();
  const moments = [...new Set([...marks.map(({ at }) => at), end])];
  const digests = moments.map((at) => {
    hashResponses(responseHashes, advanceInline(run, at).notifications);
    return { at, digest: resultDigest(run, responseHashes) };
  });
  assert(traceDigest(run.kernel.hash) === traceDigest(player.run.kernel.hash), 'a journal repeats what was played', { end });
  return { ...saved, digests };
}
