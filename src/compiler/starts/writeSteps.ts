/** Writes a run's events as the YAML of a lesson's scenario and steps. */
import { stringify } from 'yaml';
import { deepEqual, memberName } from '../../base/index.ts';
import { parseEtcdctlLine, quoteWord } from '../../console/index.ts';
import { isObject, type MarkText, NETWORK_PRESETS, type SavedRun, stopsOf, writeRun, zonedPresetOf } from '../../runs/index.ts';
import { MILLISECOND, SECOND, type SimTime } from '../../sim/index.ts';
import { clientName, durationText } from './faultLines.ts';
import type { CommandEvent, LineSource, RecordedEvent, StopEvent } from './runEvent.ts';
import type { StartTexts } from './texts.ts';
import type { LessonTiming } from './timings.ts';

export interface WrittenLine {
  readonly text: string;
  readonly source?: LineSource;
}

/** Shorter than the default of `within`. */
const MAX_PLAIN_OPENING = 9 * SECOND;

export function writeScenario(
  run: SavedRun,
  events: readonly RecordedEvent[],
  { electionTimeouts }: LessonTiming,
  texts: StartTexts,
): readonly string[] {
  const { members, jitter, boot } = run.scenario;
  // A lesson may not name a member that never joins, as the links of a preset do.
  const ofMembers = <Value>(table: Readonly<Record<string, Value>>) =>
    Object.fromEntries(Object.entries(table).filter(([key]) => hasMembers(key, run, events)));
  const { uneven, electionTimeouts: pinned } = run.scenario;
  const tables = { uneven: ofMembers(uneven), ...(pinned && { electionTimeouts: ofMembers(pinned) }) };
  const file = writeRun({ ...run, journal: [], scenario: { ...run.scenario, ...tables } });
  const scenario = (isObject(file) && file.scenario) || {};
  // A run file omits its own defaults, and a lesson has others for these three.
  const fields = { members, jitter: jitter / SECOND, boot, ...(isObject(scenario) && scenario) };
  const network = zonedPresetOf(run.scenario);
  const implied =
    network === undefined ? [] : ['latency', 'uneven', ...(jitter === NETWORK_PRESETS[network].jitter ? ['jitter'] : [])];
  const clients = (run.clients ?? []).filter(({ client }) =>
    events.some((event) => event.type === 'command' && event.prompt.includes(`${clientName(client)}@`)),
  );
  return [
    ...(clients.length > 0 ? ['clients:', ...clients.map(({ client, name }) => `  ${clientName(client)}: ${quote(name)}`)] : []),
    'scenario:',
    ...Object.entries(fields).flatMap(([key, value]) => (implied.includes(key) ? [] : `  ${key}: ${flow(value)}`)),
    ...(network === undefined ? [] : [`  network: ${network}`]),
    ...(electionTimeouts
      ? [`  # ${texts.timeoutsComment}`, '  electionTimeouts:', `    ${flow(ofMembers(electionTimeouts)).replaceAll('"', '')}`]
      : []),
  ];
}

/** Whether each member whose ordinal is in the text is a founding one, or is started by one of the events. */
function hasMembers(text: string, { scenario }: SavedRun, events: readonly RecordedEvent[]): boolean {
  const isStarted = (member: number) =>
    events.some((event) => event.type === 'control' && event.line.startsWith(`start ${memberName(member)}`));
  return (text.match(/\d/g) ?? []).map(Number).every((member) => member <= scenario.members || isStarted(member));
}

/** @param leaders the leader at each stop (0: none), if the lesson has been played */
export function writeSteps(
  run: SavedRun,
  events: readonly RecordedEvent[],
  timing: LessonTiming,
  leaders: readonly number[],
): readonly WrittenLine[] {
  const lines: WrittenLine[] = [];
  const add = (...texts: readonly string[]) => lines.push(...texts.map((text) => ({ text })));
  const defaultDraw = stopsOf(run.marks).some(({ draw }) => draw !== undefined) ? 'all' : 'simple';
  let drawn: unknown;
  let stops = 0;
  let isInDo = false;
  function addAction(action: string, source?: LineSource): void {
    if (!isInDo) add('  - do:');
    isInDo = true;
    for (const text of stringify([action], { lineWidth: 0 }).trimEnd().split('\n'))
      lines.push({ text: `      ${text}`, ...(source && { source }) });
  }
  add('', 'steps:');
  for (const [i, event] of events.entries()) {
    const wait = timing.waits[i] ?? 0;
    if (i === 0) add(...openingLines(wait, event, timing.isExact));
    else if (wait > 0) addAction(`wait ${durationText(wait)}`);
    if (event.type === 'control') addAction(event.line, event.source);
    else if (event.type === 'command') addAction(`${event.prompt} ${withTimeout(event, events, timing)}`, event.source);
    else if (event.type === 'stop') {
      const leader = leaders[stops++];
      const draw = event.stop.draw ?? defaultDraw;
      const next = events.slice(i + 1).find(({ type }) => type !== 'time');
      const { of = '', show } = event.stop;
      // A note may have been moved to before its member has joined.
      const hasSubject = hasMembers(`${of}${show?.member}`, run, events.slice(0, i));
      const stop = hasSubject ? event.stop : { ...event.stop, of: undefined, show: show && { view: show.view } };
      const step = stopLines(stop, deepEqual(draw, drawn) ? undefined : draw, next !== undefined && 'line' in next);
      if (leader !== undefined && namesMember(event, run)) add(`  - expect: leader() == ${leader && memberName(leader)}`);
      add(...step, '');
      drawn = draw;
      isInDo = false;
    }
  }
  return lines;
}

/** A scene starts at 1 ms, and a `do` 1 ms after the step before it. */
function openingLines(wait: SimTime, first: RecordedEvent, isExact: boolean): readonly string[] {
  const at = isExact && first.type !== 'stop' ? wait - MILLISECOND : wait;
  if (at <= MILLISECOND) return [];
  const until = `  - until: now() >= ${durationText(at)}`;
  return isExact || at > MAX_PLAIN_OPENING ? [until, `    within: ${durationText(at - MILLISECOND)}`] : [until];
}

/** A lesson has no Ctrl+C, so `timeout` sends the signal. */
function withTimeout(command: CommandEvent, events: readonly RecordedEvent[], { waits }: LessonTiming): string {
  const { line, interrupt } = command;
  if (interrupt === undefined) return line;
  let duration = 0;
  for (let i = events.indexOf(command); i < events.indexOf(interrupt); i++)
    duration += (waits[i + 1] ?? 0) + (events[i]?.type === 'stop' ? MILLISECOND : 0);
  const isEtcdctl = parseEtcdctlLine(line.replace(/\$| <<'EOF'\n.*/gs, '')) !== undefined;
  const program = isEtcdctl ? line.replace(/^(?!.*\betcdctl )/, 'etcdctl ') : `bash -c ${quoteWord(line)}`;
  return `timeout ${Math.max(MILLISECOND, duration) / SECOND} ${program}`;
}

function stopLines(stop: StopEvent['stop'], draw: unknown, hasAction: boolean): readonly string[] {
  const { of, show } = stop;
  const shown = show?.member === undefined ? show?.view : { view: show.view, member: memberName(show.member) };
  const options = Object.entries({ of, show: shown, draw }).flatMap(([key, value]) =>
    value ? [`    ${key}: ${flow(value)}`] : [],
  );
  if (hasAction && 'button' in stop && stop.button) options.push(`    button: ${quote(stop.button)}`);
  if (!('type' in stop)) return ['  - reveal:', ...options];
  if (stop.type === 'caption') return [`  - say: ${quote(stop.text)}`, ...options];
  const answers = stop.answers.flatMap(({ text, isRight, why }) => [
    `      - text: ${quote(text)}`,
    ...(isRight ? ['        isRight: true'] : []),
    ...(why === '' ? [] : [`        why: ${quote(why)}`]),
  ]);
  return [`  - ask: ${quote(stop.text)}`, ...options, '    answers:', ...answers];
}

/** The texts of a caption, or of a question and its answers, in all their languages. */
function textsOf(stop: StopEvent['stop']): readonly string[] {
  if (!('type' in stop)) return [];
  const answers = stop.type === 'question' ? stop.answers.flatMap(({ text, why }) => [text, why]) : [];
  return [stop.text, ...answers].flatMap((text) => (typeof text === 'string' ? [text] : [text.en, text.zh]));
}

/** A question's texts also count at the stop that explains it. */
function namesMember({ stop }: StopEvent, { marks }: SavedRun): boolean {
  const explained = marks.filter((mark, i) => mark.type === 'question' && (mark.reveal ?? marks[i + 1]) === stop);
  return [stop, ...explained].flatMap(textsOf).some((text) => /\b(?:[ns]|(?:node|member|server) ?)[1-9]\b|节点 ?[1-9]/i.test(text));
}

/** Always in quotes, so that the author can add any punctuation. */
function quote(text: MarkText): string {
  return typeof text === 'string' ? JSON.stringify(text) : `{en: ${quote(text.en)}, zh: ${quote(text.zh)}}`;
}

function flow(value: unknown): string {
  const options = { lineWidth: 0, flowCollectionPadding: false, blockQuote: false, doubleQuotedAsJSON: true };
  return stringify(value, { ...options, collectionStyle: 'flow' }).trimEnd();
}
