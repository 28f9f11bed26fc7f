/** `etcd [flags]`: starts a single member with etcd 3.6's defaults (etcd-io/etcd:server/embed/config.go), on a page that can replace its cluster. */
import { fail, ok, type Result, utf8Encode } from '../../base/index.ts';
import { ETCDCTL_VERSION } from '../parse/help.ts';
import { emitHint, type MemberUrls, type Program, print, printError } from '../program/effects.ts';
import type { Hint } from '../program/hints.ts';
import { EXIT } from './commandHelpers.ts';

/** The member id is a hash of this URL and the cluster token. */
const DEFAULT_PEER_URL = 'http://localhost:2380';
const DEFAULT_CLIENT_URL = 'http://localhost:2379';

/** The name and the data directory have no effect: the page names its members, and simulates their disks. */
const FLAGS = ['listen-client-urls', 'advertise-client-urls', 'name', 'data-dir'];

/** Every member serves its clients at this port, without TLS. */
const CLIENT_URL = /^http:\/\/(?:[\w.-]{1,100}|\[[\da-f:]{1,40}\]):2379$/;
const MAX_URLS = 9;

interface FlagError {
  readonly message: string;
  readonly hint?: Hint;
}

export function* etcd(args: readonly string[]): Program {
  if (args.some((arg) => /^--?version$/.test(arg))) {
    yield* print(`etcd Version: ${ETCDCTL_VERSION}\n`);
    return EXIT.success;
  }
  const flags = parseFlags(args);
  const urls = flags.ok ? urlsOf(flags.value) : flags;
  if (!urls.ok) {
    yield* printError(utf8Encode(`${urls.error.message}\n`));
    yield* emitHint(urls.error.hint);
    return EXIT.error;
  }
  yield { type: 'startMember', urls: urls.value };
  return EXIT.success;
}

/** Go's syntax: one or two dashes, and the value after `=` or in the next word. */
function parseFlags(args: readonly string[]): Result<ReadonlyMap<string, string>, FlagError> {
  const flags = new Map<string, string>();
  for (let at = 0; at < args.length; at++) {
    const [, name, inlineValue] = /^--?([^=]+)(?:=(.*))?$/s.exec(args[at] ?? '') ?? [];
    if (name === undefined) return fail({ message: `"${args[at]}" is not a valid flag` });
    if (!FLAGS.includes(name)) return unsupported(`--${name}`);
    const value = inlineValue ?? args[++at];
    if (value === undefined) return fail({ message: `flag needs an argument: -${name}` });
    flags.set(name, value);
  }
  return ok(flags);
}

function urlsOf(flags: ReadonlyMap<string, string>): Result<MemberUrls, FlagError> {
  if (flags.has('listen-client-urls') && !flags.has('advertise-client-urls'))
    return fail({ message: '--advertise-client-urls is required when --listen-client-urls is set explicitly' });
  for (const [name, value] of flags) {
    const urls = name.endsWith('-urls') ? value.split(',') : [];
    if (urls.length > MAX_URLS || !urls.every((url) => CLIENT_URL.test(url))) return unsupported(`--${name} ${value}`);
  }
  return ok({ peerUrls: [DEFAULT_PEER_URL], clientUrls: (flags.get('advertise-client-urls') ?? DEFAULT_CLIENT_URL).split(',') });
}

function unsupported(what: string): Result<never, FlagError> {
  return fail({
    message: `etcd: ${what} is not supported here`,
    hint: { code: what === '--force-new-cluster' ? 'forceNewCluster' : 'singleMember' },
  });
}
