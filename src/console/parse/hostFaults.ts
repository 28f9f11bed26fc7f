/** Translates commands that stop, start, wipe or disconnect a real member into lines of the fault grammar. */
import { membersIn } from './memberNames.ts';
import { startedMembersOf, startFlagOf } from './serverFlags.ts';

/** Process and container managers, whose subcommand says what they do. */
export const MANAGERS = /^(?:systemctl|service|supervisorctl|(?:docker|podman)(?:-compose)?|nerdctl|crictl|kubectl|oc|goreman)$/;

const RESTART = ['shutdown', 'start'];
const SUBCOMMANDS: ReadonlyMap<string, readonly string[]> = new Map([
  ['stop', ['shutdown']],
  ['down', ['shutdown']],
  ['drain', ['shutdown']],
  ['rm', ['stop']],
  ['start', ['start']],
  ['up', ['start']],
  ['restart', RESTART],
  // Kubernetes recreates a deleted pod.
  ['delete', RESTART],
  ['pause', ['pause']],
  ['unpause', ['resume']],
  ['disconnect', ['isolate']],
  ['connect', ['rejoin']],
]);

/** By name, and by Linux's number. */
const SIGNALS: readonly (readonly [signal: RegExp, fault: string])[] = [
  [/^(?:KILL|9)$/, 'stop'],
  [/^(?:STOP|TSTP|19|20)$/, 'pause'],
  [/^(?:CONT|18)$/, 'resume'],
  [/^(?:TERM|INT|15|2)$/, 'shutdown'],
];

const DATA_DIRECTORY = /(?:\.etcd|^\/(?:var|data|srv|mnt)\/(?:\S*\/)?etcd[\w-]*(?:\/[\w-]+)?|etcd-data)(?:\/member)?(?:\/\*?)?$/;
const MANIFESTS = /^\/etc\/kubernetes\/manifests\b/;

/**
 * The lines in order, with `N` if the command names no member. Empty if no fault corresponds to it.
 *
 * @param host the member on whose host the command was to run
 */
export function faultLinesOf(program: string, args: readonly string[], host?: number): readonly string[] {
  if (/^(?:iptables|tc)$/.test(program)) return linkLinesOf(args, host);
  const isStartLine = program === 'etcd' || startFlagOf(args) !== '';
  const named = isStartLine ? startedMembersOf(args) : membersIn(args, program);
  const members = String(host ?? (named.join(',') || 'N'));
  if (isStartLine) return [`start ${members} ${startFlagOf(args)}`.trim()];
  // The grammar isolates one member at a time.
  return faultsOf(program, args, members !== 'N').map(
    (fault) => `${fault} ${/^(?:isolate|rejoin)$/.test(fault) ? members.at(-1) : members}`,
  );
}

function faultsOf(program: string, args: readonly string[], isNamed: boolean): readonly string[] {
  const operands = args.filter((arg) => !arg.startsWith('-'));
  switch (program) {
    case 'kill':
    case 'pkill':
    case 'killall':
      return [signalFaultOf(args) ?? 'shutdown'];
    case 'reboot':
      return RESTART;
    case 'shutdown':
    case 'poweroff':
    case 'halt':
      return args.includes('-r') ? RESTART : ['shutdown'];
    case 'rm':
      return operands.some((path) => DATA_DIRECTORY.test(path)) ? ['wipe'] : [];
    case 'mv':
      // The kubelet runs a static pod as long as its manifest is there.
      if (operands.some((path) => MANIFESTS.test(path))) return [MANIFESTS.test(operands[0] ?? '') ? 'shutdown' : 'start'];
      return DATA_DIRECTORY.test(operands[0] ?? '') && !/\/etcd\/?$/.test(operands[1] ?? '') ? ['wipe'] : [];
    case 'ip':
    case 'ifconfig':
      return args.includes('down') ? ['isolate'] : args.includes('up') ? ['rejoin'] : [];
    default:
      return MANAGERS.test(program) ? managerFaultsOf(program, args, isNamed) : [];
  }
}

function managerFaultsOf(program: string, args: readonly string[], isNamed: boolean): readonly string[] {
  if (args.includes('kill')) return [signalFaultOf(args) ?? (program === 'systemctl' ? 'shutdown' : 'stop')];
  if (program === 'systemctl' && args.includes('--now')) return [args.includes('enable') ? 'start' : 'shutdown'];
  const subcommand = args.find((arg) => SUBCOMMANDS.has(arg)) ?? '';
  if (/^(?:rm|delete)$/.test(subcommand) && args.some((arg) => /^(?:volume|pvc)\b/.test(arg))) return ['wipe'];
  // `goreman start` and `docker compose up` set up a whole cluster.
  if (!isNamed && (subcommand === 'up' || (program === 'goreman' && !args.includes('run')))) return [];
  // etcd's guide kills a member with goreman's `stop`, and starts it again with `restart`.
  if (program === 'goreman' && subcommand !== '') return [subcommand === 'stop' ? 'stop' : 'start'];
  return SUBCOMMANDS.get(subcommand) ?? [];
}

/** `-9`, `-SIGSTOP`, `-s CONT`, `--signal=KILL`. */
function signalFaultOf(args: readonly string[]): string | undefined {
  const given = [...args.join(' ').matchAll(/(?:^| )(?:(?:-[sn]|--signal)[ =]|-)(?:SIG)?(\w+)/gi)];
  return SIGNALS.find(([signal]) => given.some(([, name = '']) => signal.test(name.toUpperCase())))?.[1];
}

/** Rules of iptables, and tc's netem. */
function linkLinesOf(args: readonly string[], host: number | undefined): readonly string[] {
  const [peer] = membersIn(args);
  if (host === undefined && peer === undefined) return [];
  const own = host ?? 'N';
  const links = peer === undefined ? own : args.includes('OUTPUT') ? `${own}>${peer}` : `${peer}>${own}`;
  if (args.some((arg) => /^(?:-[DF]|--delete|--flush|del)$/.test(arg))) return [`heal ${links}`];
  if (args.some((arg) => /^(?:DROP|REJECT)$/.test(arg))) return [`cut ${links}`];
  const effects = [...args.join(' ').matchAll(/\b(delay|loss|duplicate) (\d+(?:m?s|%))/g)];
  return effects.map(([, effect, amount]) => `${effect === 'delay' ? 'slow' : effect} ${links} ${amount}`);
}
