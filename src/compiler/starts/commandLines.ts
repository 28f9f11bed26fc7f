/** Writes a run's requests as commands: as they were typed if a console has the whole line, and otherwise from the journal. */
import { formatHex } from '../../base/index.ts';
import { etcdctlCommand } from '../../console/index.ts';
import type { SavedConsoleTab, SavedRun } from '../../runs/index.ts';
import { type CallAction, isFault, SECOND, type SimTime } from '../../sim/index.ts';
import { clientName, durationText } from './faultLines.ts';
import { GENERATED_ID, isMenuLookUp, type ObservedRun } from './observeRun.ts';
import type { ConvertedActions, LineEvent } from './runEvent.ts';
import type { StartTexts } from './texts.ts';

interface RecordedCommand {
  readonly at: SimTime;
  readonly client: number;
  readonly member: number;
  readonly line: string;
  readonly calls: readonly number[];
  readonly interruptedAt?: SimTime | undefined;
}

type TimedCall = CallAction & { readonly at: SimTime };

const ETCDCTL_TIMEOUT = 5 * SECOND;
/** Sets a variable, defines a function or changes a file, which a later command may use. */
const CHANGES_SHELL = /^(?:\w+=|(?:export|unset|alias|function|cd|mkdir|cp|mv|rm) |\w+ *\(\))|>/;
/** Injects faults, which the journal has too, controls background jobs, or has several lines. */
const NEEDS_JOURNAL = /(?:^|[;&|(]|\b(?:do|then|else) ) *(?:fault|kill|fg) |(?<![&>])&(?: |$)|(?<!<)<<(?!<)|[\n⏎]/;

/** The clients that have a display name or a fault. The commands of the others need no client. */
function namedClientsOf({ clients = [], journal }: SavedRun): ReadonlySet<number> {
  const faulty = journal.flatMap(({ action }) => (isFault(action) && 'client' in action ? [action] : []));
  return new Set([...clients, ...faulty].map(({ client }) => client));
}

export function convertCommands(run: SavedRun, observed: ObservedRun, texts: StartTexts): ConvertedActions {
  const calls = run.journal.flatMap(({ at, action }) =>
    action.type === 'call' && !isMenuLookUp(action) ? [{ ...action, at }] : [],
  );
  const cancels = new Map(run.journal.flatMap(({ at, action }) => (action.type === 'cancel' ? [[action.call, at] as const] : [])));
  const events: LineEvent[] = [];
  const leftOut: string[] = [];
  const commands: RecordedCommand[] = [];
  for (const command of run.consoles.tabs.flatMap((tab) => typedCommands(tab, calls))) {
    if (NEEDS_JOURNAL.test(command.line)) continue;
    if (command.calls.length > 0 || CHANGES_SHELL.test(command.line)) commands.push(command);
    else leftOut.push(texts.noRequest(command.line));
  }
  const typed = new Set(commands.flatMap((command) => command.calls));
  for (const action of calls.filter(({ call }) => !typed.has(call))) {
    const { at, client, call, request, endpoints } = action;
    const line = commandOf(action);
    if (request.type === 'memberReplace') {
      const added = /n\d/.exec(request.peerUrls.join())?.[0];
      events.push({ type: 'control', at, line: `replace n${observed.memberIds.get(formatHex(request.id))} ${added}` });
    } else if (line === undefined) leftOut.push(texts.noLine(action.text || request.type));
    else commands.push({ at, client, member: endpoints[0] ?? 0, line, calls: [call], interruptedAt: cancels.get(call) });
  }
  commands.sort((a, b) => a.at - b.at);
  return { events: [...events, ...withVariables(commands, observed, namedClientsOf(run))], leftOut };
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
    if (until === undefined && (next ?? running) !== undefined) return [];
    const command = { at, client, member: line.member ?? member, line: line.typed.trim() };
    return [{ ...command, calls: until === undefined ? callsFrom(at) : line.calls, interruptedAt: signal && until }];
  });
  const at = calls.find(({ call }) => running?.calls.includes(call))?.at;
  if (running === undefined || at === undefined) return commands;
  return [...commands, { at, client, member, line: running.line, calls: callsFrom(at) }];
}

function commandOf({ request, endpoints, timeout = ETCDCTL_TIMEOUT }: CallAction): string | undefined {
  const flags = [
    ...(endpoints.length > 1 ? [`--endpoints=${endpoints.map((member) => `n${member}:2379`)}`] : []),
    ...(timeout === ETCDCTL_TIMEOUT ? [] : [`--command-timeout=${durationText(timeout)}`]),
  ];
  return etcdctlCommand(request, flags)
    ?.replace(/^etcdctl (?!-)/, '')
    .replace(/^member add NAME(?=.*\/\/(n\d))/, 'member add $1');
}

/** The ids of leases and new members depend on the time, so they become `$lease1` and `$n4`. */
function withVariables(
  commands: readonly RecordedCommand[],
  observed: ObservedRun,
  namedClients: ReadonlySet<number>,
): readonly LineEvent[] {
  const variables = new Map([...observed.memberIds].map(([id, member]) => [id, `n${member}`]));
  // The shell expands nothing in single quotes, or in a here-document with a quoted delimiter.
  const idOrLiteral = new RegExp(`<<'[^]*|'[^']*'|${GENERATED_ID.source}`, 'g');
  let leases = 0;
  return commands.map(({ at, client, member, line, calls, interruptedAt }) => {
    const lease = /^(?:etcdctl +)?lease +grant +\d+$/.test(line) ? observed.leaseIds.get(calls[0] ?? 0) : undefined;
    if (lease !== undefined) variables.set(lease, `lease${++leases}`);
    return {
      type: 'command',
      at,
      prompt: `${lease === undefined ? '' : `lease${leases} = `}${namedClients.has(client) ? `${clientName(client)}@` : ''}n${member}$`,
      line: line.replace(idOrLiteral, (text) => {
        const variable = variables.get(text.replace(/^0+/, ''));
        return variable === undefined ? text : `$${variable}`;
      }),
      interrupt: interruptedAt === undefined ? undefined : { type: 'time', at: interruptedAt },
    };
  });
}
