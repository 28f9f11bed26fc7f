// etcd's flags are parsed as in etcd, and take effect in the members.
// @module-tag long
import { expect, test } from 'vitest';
import { ZERO_ID } from '../../../src/base/index.ts';
import { ETCD_OPTIONS } from '../../../src/cli/serve/etcdFlags.ts';
import { createServedRun } from '../../../src/cli/serve/initialRun.ts';
import { clusterSettingsOf, memberOptionsOf } from '../../../src/cli/serve/memberFlags.ts';
import { parseCommandLine } from '../../../src/cli/shared/parseArguments.ts';
import type { ServerOptions, UnaryRequest } from '../../../src/engine/server/index.ts';
import { actInline, advanceInline, type InlineRun, leaderInline, SECOND } from '../../../src/sim/index.ts';

const optionsOf = (...words: string[]) => memberOptionsOf(parseCommandLine(words, ETCD_OPTIONS));

function serve(...words: string[]): InlineRun {
  const settings = clusterSettingsOf(parseCommandLine(words, ETCD_OPTIONS));
  return createServedRun({
    members: 3,
    seed: 1,
    clientPorts: [1, 2, 3],
    options: optionsOf(...words),
    settings,
    snapshot: undefined,
  });
}

test('the cluster settings reach the scenario, and there is a leader however long the election timeout is', () => {
  const run = serve(
    '--check-quorum=false',
    '--network=two-sites',
    '--fsync-time=1.5',
    '--election-timeout=30000',
    '--heartbeat-interval=3000',
  );
  expect(run.kernel.scenario).toMatchObject({ checkQuorum: false, latency: 40_000, uneven: { '1>2': 250 }, diskSync: 1_500 });
  expect(leaderInline(run)).not.toBe(0);
});

test('flags become options, and absent flags set none', () => {
  expect(optionsOf()).toEqual({});
  expect(optionsOf('--max-txn-ops', '9', '--strict-reconfig-check=false')).toEqual({ maxTxnOps: 9, strictReconfigCheck: false });
  expect(optionsOf('--max-request-bytes=10485760', '--watch-progress-notify-interval=200ms')).toEqual({
    maxRequestBytes: 10_485_760,
    watchProgressNotifyInterval: SECOND / 5,
  });
});

test('failover is as fast as the timeout flags allow', () => {
  const run = serve('--heartbeat-interval=10', '--election-timeout=100');
  const leader = leaderInline(run);
  actInline(run, { type: 'crash', member: leader });
  advanceInline(run, run.kernel.now + SECOND / 2);
  expect([1, 2, 3].filter((member) => member !== leader)).toContain(leaderInline(run));
});

test.each([
  '--election-timeout=400',
  '--heartbeat-interval=1000',
  '--network=moon',
  '--fsync-time=-1',
  '--max-txn-ops=0',
  '--max-request-bytes=much',
  '--strict-reconfig-check=no',
  '--watch-progress-notify-interval=0s',
])('%s is refused', (word) => {
  expect(() => serve(word)).toThrow(word.slice(0, word.indexOf('=')));
});

const put = (value: string) =>
  ({ type: 'put', key: 'a', value, lease: ZERO_ID, prevKv: false, ignoreValue: false, ignoreLease: false }) as const;
const txn = { type: 'txn', compare: [], success: [{ ...put('x') }, { ...put('y'), key: 'b' }], failure: [] } as const;
const add = { type: 'memberAdd', peerUrls: ['http://n9:2380'], isLearner: false } as const;

test.each<[string, UnaryRequest, ServerOptions]>([
  ['tooManyOperations', txn, { maxTxnOps: 1 }],
  ['requestTooLarge', put('x'.repeat(300)), { maxRequestBytes: 256 }],
  ['unhealthyCluster', add, {}],
])('a member returns %s under the flags that call for it, and not otherwise', (code, request, options) => {
  expect(answerTo(request, options)).toBe(code);
  expect(answerTo(request, { strictReconfigCheck: false })).toBe('ok');
});

test('--max-learners limits the number of learners', () => {
  const run = createServedRun({
    members: 3,
    seed: 1,
    clientPorts: [1, 2, 3],
    options: optionsOf('--max-learners=2'),
    snapshot: undefined,
  });
  const answers = [7, 8, 9].map((name) =>
    sendRequest(run, { type: 'memberAdd', peerUrls: [`http://n${name}:2380`], isLearner: true }),
  );
  expect(answers).toEqual(['ok', 'ok', 'tooManyLearners']);
});

/** Sends the request to the leader, just after the others have reconnected to it. */
function answerTo(request: UnaryRequest, options: ServerOptions): string | undefined {
  const run = createServedRun({ members: 3, seed: 1, clientPorts: [1, 2, 3], options, snapshot: undefined });
  const leader = leaderInline(run);
  const others = [1, 2, 3].filter((member) => member !== leader);
  for (const type of ['crash', 'restart'] as const) {
    for (const member of others) actInline(run, { type, member });
    advanceInline(run, run.kernel.now + SECOND / 2);
  }
  return sendRequest(run, request);
}

function sendRequest(run: InlineRun, request: UnaryRequest): string | undefined {
  actInline(run, {
    type: 'call',
    call: run.kernel.done + 1,
    client: 1,
    endpoints: [leaderInline(run)],
    request,
    timeout: undefined,
    requireLeader: false,
    text: '',
  });
  const { notifications } = advanceInline(run, run.kernel.now + 3 * SECOND);
  const end = notifications.find((item) => item.type === 'end');
  return end?.outcome.type === 'error' ? end.outcome.error.code : end?.outcome.type;
}
