/** Writes a run's requests as commands: as they were typed if a console has the whole line, and otherwise from the journal. */
import { formatHex, memberName } from '../../base/index.ts';
import { etcdctlCommand, isAbandonedLine, shellWord } from '../../console/index.ts';
import type { SavedConsoleTab, SavedRun } from '../../runs/index.ts';
import { type CallAction, isFault, isPageLookUp, SECOND, type SimTime } from '../../sim/index.ts';
import { clientName, durationText } from './faultLines.ts';
import { GENERATED_ID, type ObservedRun } from './observeRun.ts';
import type { ConvertedActions, LineEvent, LineSource } from './runEvent.ts';
import type { StartTexts } from './texts.ts';

interface RecordedCommand {
  readonly source: LineSource;
  readonly at: SimTime;
  readonly client: number;
  readonly member: number;
  readonly line: string;
  readonly calls: readonly number[];
  readonly interruptedAt?: SimTime | undefined;
}

type TimedCall = CallAction & { readonly at: SimTime; readonly source: LineSource };

const ETCDCTL_TIMEOUT = 5 * SECOND;
/** Sets a variable, defines a function or changes a file, which a later command may use. */
const CHANGES_SHELL = /^(?:\w+=|(?:export|unset|alias|function|cd|mkdir|cp|mv|rm) |\w+ *\(\))|>/;
/** Injects faults, which the journal has too, controls background jobs, or has several lines. */
const NEEDS_JOURNAL = /(?:^|[;&|(]|\b(?:do|then|else) ) *(?:fault|kill|fg) |(?<![&>])&(?: |$)|(?<!<)<<(?!<)|[\n⏎]/;

/**
 * @param refused the commands that have failed in the lesson. The requests of such a typed line are written from the journal.
 */
export function convertCommands(
  run: SavedRun,
  observed: ObservedRun,
  refused: ReadonlySet<LineSource>,
  texts: StartTexts,
): ConvertedActions {
  const calls = run.journal.flatMap(({ at, action }) =>
    action.type === 'call' && !isPageLookUp(action) ? [{ ...action, at, source: action }] : [],
  );
  const cancels = new Map(run.journal.flatMap(({ at, action }) => (action.type === 'cancel' ? [[action.call, at] as const] : [])));
  const events: LineEvent[] = [];
  const leftOut: string[] = [];
  const commands: RecordedCommand[] = [];
  for (const command of run.consoles.tabs.flatMap((tab) => typedCommands(tab, calls))) {
    const isRefused = refused.has(command.source);
    if (NEEDS_JOURNAL.test(command.line) || (isRefused && command.calls.length > 0)) continue;
    if (command.calls.length > 0 || (CHANGES_SHELL.test(command.line) && !isRefused)) commands.push(command);
    else leftOut.push(texts.noRequest(command.line));
  }
  const typed = new Set(commands.flatMap((command) => command.calls));
  for (const action of calls.filter(({ call }) => !typed.has(call))) {
    const { at, source, client, call, request, endpoints } = action;
    // The command of the next request logs in by itself.
    if (request.type === 'authenticate' && calls.find((next) => next.client === client && next.call > call)?.login) continue;
    const line = request.type === 'memberReplace' ? replaceLine(request, observed) : commandOf(action);
    if (line === undefined || refused.has(source)) leftOut.push(texts.noLine(line ?? (action.text || request.type)));
    else if (request.type === 'memberReplace') events.push({ type: 'control', at, source, line });
    else commands.push({ at, source, client, member: endpoints[0] ?? 0, line, calls: [call], interruptedAt: cancels.get(call) });
  }
  // The clients that have a display name or a fault. The commands of the others need no client.
  const namedClients = new Set(run.clients?.map(({ client }) => client));
  for (const { at, action } of run.journal) {
    if (!isFault(action) || !('client' in action)) continue;
    const { client } = action;
    namedClients.add(client);
    // A lesson's client exists from its first command.
    if (!commands.some((command) => command.client === client && command.at < at))
      commands.push({ at: at - 1, source: action, client, member: 1, line: 'true', calls: [] });
  }
  commands.sort((a, b) => a.at - b.at);
  return { events: [...events, ...withVariables(commands, observed, namedClients)], leftOut };
}

function replaceLine({ id, peerUrls }: Extract<CallAction['request'], { type: 'memberReplace' }>, observed: ObservedRun): string {
  return `replace ${memberName(observed.memberIds.get(formatHex(id)))} ${/n\d/.exec(peerUrls.join())?.[0]}`;
}

/** Omits the commands that read typed input. */
function typedCommands(
  { client, member, lines, running }: SavedConsoleTab,
  calls: readonly TimedCall[],
): readonly RecordedCommand[] {
  const callsFrom = (at: SimTime) => calls.filter((call) => call.client === client && call.at >= at).map(({ call }) => call);
  const input = lines.filter((line) => 'typed' in line || 'read' in line);
  const commands = input.flatMap((line, i): readonly RecordedCommand[] => {
    const next = input[i + 1];
    if (!('typed' in line) || line.typed.trim() === '' || (next !== undefined && 'read' in next)) return [];
    const { at, until, signal } = line;
    if (until === undefined && isAbandonedLine(line.typed)) return [];
    if (until === undefined && (next ?? running) !== undefined) return [];
    const command = { at, source: line, client, member: line.member ?? member, line: line.typed.trim() };
    return [{ ...command, calls: until === undefined ? callsFrom(at) : line.calls, interruptedAt: signal && until }];
  });
  const at = calls.find(({ call }) => running?.calls.includes(call))?.at;
  if (running === undefined || at === undefined) return commands;
  return [...commands, { at, source: running, client, member, line: running.line, calls: callsFrom(at) }];
}

function commandOf({ request, endpoints, timeout = ETCDCTL_TIMEOUT, login }: CallAction): string | undefined {
  const user = request.type === 'authenticate' ? request : login;
  const flags = [
    ...(endpoints.length > 1 ? [`--endpoints=${endpoints.map((member) => `${memberName(member)}:2379`)}`] : []),
    ...(timeout === ETCDCTL_TIMEOUT ? [] : [`--command-timeout=${durationText(timeout)}`]),
    ...(user === undefined ? [] : [`--user=${shellWord(`${user.name}:${user.password}`)}`]),
  ];
  // After a failed login, etcdctl sends nothing more.
  const command = etcdctlCommand(request.type === 'authenticate' ? { type: 'authStatus' } : request, flags);
  if (command !== undefined && request.type !== 'authenticate' && 'password' in request && request.password !== '')
    return `echo ${shellWord(request.password)} | ${command} --interactive=false`;
  return command?.replace(/^etcdctl (?!-)/, '').replace(/^member add NAME(?=.*\/\/(n\d))/, 'member add $1');
}

/** The ids of leases and new members depend on the time, so they become `$lease1` and `$n4`. */
function withVariables(
  commands: readonly RecordedCommand[],
  observed: ObservedRun,
  namedClients: ReadonlySet<number>,
): readonly LineEvent[] {
  const variables = new Map([...observed.memberIds].map(([id, member]) => [id, memberName(member)]));
  // The shell expands nothing in single quotes, or in a here-document with a quoted delimiter.
  const idOrLiteral = new RegExp(`<<'[^]*|'[^']*'|${GENERATED_ID.source}`, 'g');
  let leases = 0;
  return commands.map(({ at, source, client, member, line, calls, interruptedAt }) => {
    const lease = /^(?:etcdctl +)?lease +grant +\d+$/.test(line) ? observed.leaseIds.get(calls[0] ?? 0) : undefined;
    if (lease !== undefined) variables.set(lease, `lease${++leases}`);
    return {
      type: 'command',
      at,
      source,
      prompt: `${lease === undefined ? '' : `lease${leases} = `}${namedClients.has(client) ? `${clientName(client)}@` : ''}${memberName(member)}$`,
      line: line.replace(idOrLiteral, (text) => {
        const variable = variables.get(text.replace(/^0+/, ''));
        return variable === undefined ? text : `$${variable}`;
      }),
      interrupt: interruptedAt === undefined ? undefined : { type: 'time', at: interruptedAt },
    };
  });
}
