/** Recognizes programs and files that exist only on a real host, and builds hints that point to the page's equivalent. */

import type { Hint, HostFeature } from '../program/hints.ts';
import { replacementCommand } from './legacyCommands.ts';
import { isEtcdctl } from './normalizeInvocation.ts';
import { hintForCommand } from './suggestCommands.ts';
import { quoteWord } from './tokenize.ts';

const PROGRAMS_BY_FEATURE: Readonly<Record<HostFeature, string>> = {
  start:
    'etcd goreman docker docker-compose podman nerdctl kubectl helm systemctl service nohup supervisorctl minikube kind kubeadm',
  install: 'wget tar unzip apt apt-get yum dnf brew apk pacman dpkg rpm pip git go npm useradd groupadd chown install',
  log: 'less more journalctl dmesg',
  options: 'vi vim nano emacs',
  stop: 'kill pkill killall reboot poweroff',
  shutdown: 'shutdown',
  network:
    'iptables nft tc ip ifconfig ping telnet nc ncat netcat ss netstat lsof nslookup dig traceroute tcpdump ssh scp ufw firewall-cmd',
  processes: 'ps top htop pgrep pidof free',
  size: 'df',
  load: 'benchmark ab hey wrk',
};

const PROGRAMS: ReadonlyMap<string, HostFeature> = new Map(
  Object.entries(PROGRAMS_BY_FEATURE).flatMap(([feature, names]) =>
    names.split(' ').map((name) => [name, feature as HostFeature] as const),
  ), // Object.entries widens the keys
);

/** Process and container managers, whose subcommand decides the hint. */
const MANAGERS = /^(?:systemctl|service|supervisorctl|docker|docker-compose|podman|nerdctl|kubectl)$/;
const STOP_SUBCOMMANDS = /^(?:kill|rm|pause|down|delete|scale)$/;
const STATUS_SUBCOMMANDS = /^(?:status|logs?|describe)$/;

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

/** Returns the hint for a host program, given all words of the command. */
export function hintForProgram([name = '', ...args]: readonly string[]): Hint {
  const base = baseName(name);
  if (args.some((arg) => /^--?force-new-cluster(?:=true)?$/.test(arg))) return { code: 'forceNewCluster' };
  // `ssh HOST etcdctl …` works here without the wrapper.
  const at = args.findIndex(isEtcdctl);
  if (at >= 0) return { code: 'without', name: base, command: ['etcdctl', ...args.slice(at + 1).map(quoteWord)].join(' ') };
  // `kubectl exec -it etcd-0 -- sh`: the user's next step would be to run etcdctl.
  if (MANAGERS.test(base) && args.includes('exec')) return { code: 'without', name: base, command: 'etcdctl' };
  if (base === 'goreman' && args.includes('run')) return hintForGoreman(base, args.slice(args.indexOf('run') + 1));
  if (MANAGERS.test(base)) {
    if (args.some((arg) => STATUS_SUBCOMMANDS.test(arg))) return { code: 'notHere', name, shownBy: 'log' };
    if (args.includes('stop') || args.includes('restart')) return { code: 'notHere', name, shownBy: 'shutdown' };
    if (args.includes('unpause') || (args.includes('start') && args.some((arg) => /\d$/.test(arg))))
      return { code: 'notHere', name, shownBy: 'stop' };
    if (args.some((arg) => STOP_SUBCOMMANDS.test(arg))) return { code: 'notHere', name, shownBy: 'stop' };
  }
  return hintForCommand([name, ...args]) ?? { code: 'notHere', name, shownBy: PROGRAMS.get(base) };
}

/** `goreman run ACTION PROCESS…`. etcd's Procfile names the members etcd1, etcd2, …. */
function hintForGoreman(name: string, [action = '', ...processes]: readonly string[]): Hint {
  if (action === 'status' || action === 'list') return { code: 'notHere', name, shownBy: 'processes' };
  const [, member] = /^etcd([1-9])$/.exec(processes.join(' ')) ?? [];
  if (member === undefined || !/^(?:stop|start|restart)$/.test(action)) return { code: 'notHere', name, shownBy: 'stop' };
  // etcd's guide uses `restart` for the member that it has just stopped.
  return { code: 'without', name, command: `fault ${action === 'stop' ? 'stop' : 'start'} ${member}` };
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
  const isEmptyList = name === 'ls' && exitCode === 0 && stdout === '';
  // The shell's root exists, but `ls /` is how the v2 etcdctl listed keys.
  const isRootList = name === 'ls' && args.includes('/');
  if (exitCode === 0 && !isEmptyList && !isRootList) return undefined;
  for (const arg of args) {
    const [, feature] = FILES.find(([pattern]) => pattern.test(arg)) ?? [];
    // diff and grep also fail when the file exists, so check the message.
    if (feature !== undefined && (isEmptyList || /No such file/.test(stderr))) return { code: 'noFile', shownBy: feature };
  }
  const replacement = /^(?:ls|rm|rmdir)$/.test(name) ? replacementCommand([name, ...args]) : undefined;
  return replacement === undefined ? undefined : { code: 'keysInstead', today: replacement };
}

function baseName(name: string): string {
  return name.slice(name.lastIndexOf('/') + 1);
}
