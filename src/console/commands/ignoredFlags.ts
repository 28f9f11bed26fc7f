/** Hints for the flags and variables of etcdctl and etcdutl that are accepted without effect. docs/compatibility.md lists them. */
import { GLOBAL } from '../parse/commandTable.ts';
import { type ParsedFlags, variableOf } from '../parse/flags.ts';
import { hintForNewer } from '../parse/suggestCommands.ts';
import type { Hint } from '../program/hints.ts';

const CLIENT_FLAGS = [GLOBAL.keepaliveTime, GLOBAL.keepaliveTimeout, GLOBAL.insecureDiscovery, GLOBAL.discoverySrvName];
const RESTORE_FLAGS = ['skip-hash-check', 'initial-memory-map-size'];
/** Restored members have the simulation's names and addresses, so other values are ignored. */
const FIXED_VALUES: Readonly<Record<string, RegExp>> = {
  name: /^n\d$/,
  'initial-advertise-peer-urls': /^http:\/\/n\d:2380$/,
};

export function hintForIgnored(names: readonly string[]): Hint | undefined {
  return names.length === 0 ? undefined : { code: 'ignoredFlags', names };
}

export function hintForClientFlags({ values }: ParsedFlags, env: Readonly<Record<string, string>>): Hint | undefined {
  return (
    Object.keys(env)
      .map((name) => hintForNewer('etcdctl', name))
      .find(Boolean) ??
    hintForIgnored(
      CLIENT_FLAGS.flatMap(({ name }) => (values.has(name) ? `--${name}` : env[variableOf(name)] ? variableOf(name) : [])),
    )
  );
}

/** For `etcdutl snapshot`. `status` accepts the flags of `restore`, and uses none. */
export function hintForSnapshotFlags({ values, args: [, command] }: ParsedFlags): Hint | undefined {
  const ignored = [...values].filter(([name, value]) =>
    command === 'restore' ? RESTORE_FLAGS.includes(name) || FIXED_VALUES[name]?.test(value) === false : name !== 'write-out',
  );
  return hintForIgnored(ignored.map(([name]) => `--${name}`));
}
