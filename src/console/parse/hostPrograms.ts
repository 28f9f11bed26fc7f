/** Recognizes programs and files that exist only on a real host, and builds hints that point to the page's equivalent. */

import { memberName } from '../../base/index.ts';
import { isUnsimulatedPort } from '../program/endpointAddress.ts';
import type { Hint, HostFeature } from '../program/hints.ts';
import { baseName } from '../program/interpretEffects.ts';
import { faultLinesOf, MANAGERS } from './hostFaults.ts';
import { replacementCommand } from './legacyCommands.ts';
import { membersIn } from './memberNames.ts';
import { canonicalProgramName, isEtcdctl, stripWrappers } from './normalizeInvocation.ts';
import { type RemoteCommand, remoteCommandOf } from './remoteCommand.ts';
import { withServerVariables } from './serverFlags.ts';
import { hintForCommand } from './suggestCommands.ts';
import { quoteWord } from './tokenize.ts';

const PROGRAMS_BY_FEATURE: Readonly<Record<HostFeature, string>> = {
  start:
    'etcd goreman docker docker-compose podman podman-compose nerdctl crictl kubectl oc helm systemctl service nohup supervisorctl minikube kind kubeadm',
  install: 'wget tar unzip apt apt-get yum dnf brew apk pacman dpkg rpm pip git go npm useradd groupadd install',
  log: 'journalctl dmesg',
  options: 'vi vim nano emacs',
  stop: 'kill pkill killall reboot poweroff halt',
  shutdown: 'shutdown',
  network: 'iptables nft tc ufw firewall-cmd',
  reachability:
    'ip ifconfig ping ping6 fping telnet nc ncat netcat socat nmap ss netstat lsof nslookup dig host traceroute tracepath mtr tcpdump tshark iperf iperf3 iftop nload nethogs ethtool arp route conntrack iptables-save',
  host: 'ssh scp sftp rsync ansible uptime vmstat mpstat pidstat sar dstat nmon strace perf sysctl lscpu hostnamectl timedatectl chronyc ntpq ntpdate ntpstat',
  disk: 'iostat iotop ioping fio smartctl hdparm nvme blktrace lsblk blkid mount findmnt fsck',
  processes: 'ps pstree top htop atop btop glances pgrep pidof free',
  size: 'df ncdu',
  load: 'benchmark ab hey wrk',
  http: 'http https httpie xh xhs curlie httpx hurl wget2 lwp-request lynx w3m curl.exe iwr irm Invoke-WebRequest Invoke-RestMethod grpcurl',
};

const PROGRAMS: ReadonlyMap<string, HostFeature> = new Map(
  Object.entries(PROGRAMS_BY_FEATURE).flatMap(([feature, names]) =>
    names.split(' ').map((name) => [name, feature as HostFeature] as const),
  ), // Object.entries widens the keys
);

/** Subcommands of a process or container manager that only report. */
const REPORTS: readonly (readonly [RegExp, HostFeature])[] = [
  [/^(?:status|logs?|describe)$/, 'log'],
  [/^(?:ps|ls|get|list|list-units|is-active|stats|top)$/, 'processes'],
  [/^(?:cat|show|inspect|edit)$/, 'options'],
];

/** Paths of typical files on an etcd host. */
const FILES: readonly (readonly [RegExp, HostFeature])[] = [
  [/(?:^|\/)nohup\.out$|\.log(?:\.\d+)?$|^\/var\/log\b/, 'log'],
  [
    /(?:^|\/)(?:etcd[\w.-]*|(?:docker-)?compose)\.(?:ya?ml|conf|service|env)$|^\/etc\/(?:etcd|default|sysconfig|systemd|kubernetes)\b|(?:^|\/)Procfile$/,
    'options',
  ],
  [/\.etcd(?:\/|$)|^\/var\/lib\b|^\/var\/etcd\b/, 'size'],
];

/** Whether a name or path is a program that exists only on a real host. */
export function isHostProgram(name: string): boolean {
  return PROGRAMS.has(baseName(name));
}

/** Whether a line must not go to the shell: a host program such as `./etcd`, or the v2 command `set KEY VALUE`. */
export function bypassesShell([name = '', ...args]: readonly string[]): boolean {
  return isHostProgram(name) || (name === 'set' && args.length > 1 && !/^(?!--\w)[-+]/.test(args[0] ?? ''));
}

/** Returns bash's error message for a host program, given all words of the command. */
export function formatMissingProgram([name = '', ...args]: readonly string[]): string {
  // `kill` is a builtin, so the error is that the process does not exist.
  if (name === 'kill') return `bash: kill: (${args.at(-1) ?? ''}) - No such process\n`;
  return `bash: ${name}: ${name.includes('/') ? 'No such file or directory' : 'command not found'}\n`;
}

/**
 * Returns the hint for a host program, given all words of the command.
 * @param host the member whose host it was to run on
 */
export function hintForProgram(words: readonly string[], host?: number): Hint {
  const [name = '', ...args] = withoutPrefixes(words);
  const base = baseName(name);
  const remote = remoteCommandOf(base, args);
  if (remote !== undefined) return hintForRemote(base, remote);
  const lines = faultLinesOf(base, args, host);
  if (lines.length > 0) return { code: 'faultInstead', name: base, lines };
  const at = words.findIndex(isEtcdctl);
  if (at > 0) return { code: 'without', name: baseName(words[0] ?? ''), command: directCommand(words.slice(at), host) };
  const member = host ?? membersIn(args, base)[0];
  return hintForCommand([name, ...args]) ?? { code: 'notHere', name, shownBy: featureOf(base, args), member };
}

/** Skips sudo, nohup, env and assignments. Those of etcd become its flags. */
function withoutPrefixes(typed: readonly string[]): readonly string[] {
  const start = typed.findIndex((word) => !/^(?:nohup$|env$|\w+=)/.test(word));
  const { words } = stripWrappers({ assignments: [], words: typed.slice(Math.max(0, start)) });
  const [name = '', ...args] = words;
  if (name === 'nohup' && start >= 0) return withoutPrefixes(words);
  const env = Object.fromEntries(typed.map((word) => word.split(/=(.*)/s, 2)));
  return baseName(name) === 'etcd' ? [name, ...withServerVariables(args, env)] : words;
}

function featureOf(program: string, args: readonly string[]): HostFeature | undefined {
  if (program === 'wget' && args.some((arg) => /:2379\b|\blocalhost\b|\b127\.0\.0\.1\b/.test(arg))) return 'http';
  if (program === 'goreman' && args.includes('status')) return 'processes';
  const table = MANAGERS.test(program) ? REPORTS : [];
  return table.find(([pattern]) => args.some((arg) => pattern.test(arg)))?.[1] ?? PROGRAMS.get(program);
}

/** `ssh HOST …` and `docker exec NAME …` get the hint of their commands, for that member. */
function hintForRemote(name: string, { member, commands }: RemoteCommand): Hint {
  const hints = commands.map((words) => hintForProgram(words, member));
  const lines = hints.flatMap((hint) => (hint.code === 'faultInstead' ? hint.lines : []));
  if (lines.length > 0) return { code: 'faultInstead', name, lines };
  const direct = commands.map(withoutPrefixes).find(([program = '']) => /^(?:etcd[cu]tl|curl)$/.test(program));
  if (direct?.[0] === 'curl' && direct.some(isUnsimulatedPort)) return { code: 'peerPort' };
  if (direct !== undefined) return { code: 'without', name, command: directCommand(direct, member) };
  const [hint] = hints;
  if (hint?.code === 'notHere' && hint.shownBy !== undefined) return hint;
  const [, shownBy = 'host'] = FILES.find(([pattern]) => commands.flat().some((word) => pattern.test(word))) ?? [];
  return { code: 'notHere', name, shownBy, member };
}

/** The line that asks the member from this console, as the command would on the member's host. */
function directCommand([name = '', ...args]: readonly string[], member: number | undefined): string {
  const quoted = args.map(quoteWord);
  const needsEndpoint = member !== undefined && isEtcdctl(name) && !args.some((arg) => arg.startsWith('--endpoints'));
  const line = [canonicalProgramName(name), ...(needsEndpoint ? [`--endpoints=${memberName(member)}:2379`] : []), ...quoted].join(
    ' ',
  );
  return member === undefined ? line : line.replace(/(?:localhost|127\.0\.0\.1)(?=:2379)/g, memberName(member));
}

/**
 * Returns the hint for a shell program that found nothing. The user may have meant a file of a real host, or a key: the v2 etcdctl
 * also had commands named `ls`, `rm` and `rmdir`.
 */
export function hintForFailedProgram(
  name: string,
  args: readonly string[],
  { stdout, stderr, exitCode }: { readonly stdout: string; readonly stderr: string; readonly exitCode: number },
): Hint | undefined {
  // `rm -rf /var/lib/etcd` succeeds, although no member has its data there.
  const lines = args.some((arg) => /^\/(?:var|etc)\//.test(arg)) ? faultLinesOf(name, args) : [];
  if (lines.length > 0 && (name === 'rm' || exitCode !== 0)) return { code: 'faultInstead', name, lines };
  const isEmptyList = name === 'ls' && exitCode === 0 && stdout === '';
  // The shell's root exists, but `ls /` is how the v2 etcdctl listed keys.
  const isRootList = name === 'ls' && args.includes('/');
  if (exitCode === 0 && !isEmptyList && !isRootList) return undefined;
  for (const arg of args) {
    const [, feature] = FILES.find(([pattern]) => pattern.test(arg)) ?? [];
    // diff and grep also fail when the file exists, so check the message.
    if (feature !== undefined && (isEmptyList || /No such file/.test(stderr))) return { code: 'noFile', shownBy: feature };
  }
  // The shell runs `./etcdclt` as a script.
  if (name === 'bash' && stderr.includes(`${args[0]}: No such file`)) return hintForCommand(args);
  const replacement = /^(?:ls|rm|rmdir)$/.test(name) ? replacementCommand([name, ...args]) : undefined;
  return replacement === undefined ? undefined : { code: 'keysInstead', today: replacement };
}
