/** Hints for failed requests state the outcome of a write, using the frame at the playhead. Most frames are built by hand. */
import { expect, it, vi } from 'vitest';
import type { Hint } from '../../../../src/console/index.ts';
import { diagnoseHint, isUnknownOutcomeHint, settledIndexOf, withSettledIndex } from '../../../../src/console/index.ts';
import { ENGLISH, formatHint, loadMessages } from '../../../../src/i18n/index.ts';
import type { Frame } from '../../../../src/view/index.ts';
import { callOf, changesOf, cutBetween, flightOf, frameOf, memberOf, quietFrame } from '../../../view/buildFrame.ts';
import { openCluster } from '../headline/typedCluster.ts';

/** A request, by default a put, that got no response from these members within 5 s. */
function timeout(frame: Frame, endpoints: readonly string[], more: Partial<Extract<Hint, { code: 'deadline' }>> = {}): Hint {
  return diagnoseHint(frame, { code: 'deadline', request: 'put', endpoints, timeout: 5_000_000, ...more }, 'n2:2379');
}

const format = (hint: Hint) => formatHint(ENGLISH, hint);

it('explains an address at which no member listens', () => {
  expect(format(timeout(quietFrame(2, 1), ['10.0.0.7:2379']))).toBe(
    'No member listens on 10.0.0.7:2379. The endpoints are n1:2379, n2:2379.',
  );
  expect(format(timeout(quietFrame(2, 1), ['https://n1:2379']))).toBe('The members do not use TLS: use http://n1:2379');
});

it('explains a premature membership change', async () => {
  const frame = quietFrame(3, 3, { cut: cutBetween([2], [3]) });
  const diagnose = (hint: Hint) => diagnoseHint(frame, hint, undefined);
  const endpoints = ['n2:2379'];
  const early = { code: 'unhealthy', request: 'memberAdd', endpoints } as const;
  expect(format(early)).toMatch(/connected for 5 s\. Retry 5 s .* after/);
  expect(format(diagnose(early))).toMatch(/connected for 5 s\. The link to n3 was cut\.$/);
  expect(formatHint(await loadMessages('zh'), diagnose(early))).toMatch(/5 秒.*通往 n3 的链路已切断。$/);
});

it('notes that a key missing at an old revision may exist now', () => {
  const hint = { code: 'nothingFound', range: { is: 'key', key: 'k' }, revision: 1, isFiltered: false, isOwnStore: false } as const;
  const laterFrame = (value: string | undefined) => quietFrame(1, 1, { changes: changesOf([4, 'k', 'v'], [5, 'k', value]) });
  expect(format(diagnoseHint(laterFrame('w'), hint, undefined))).toBe('k did not exist at revision 1: it does now.');
  expect(format(diagnoseHint(laterFrame(undefined), hint, undefined))).toBe('k did not exist at revision 1, and does not now.');
});

it('reports the outcome of a write without a response, according to the log', () => {
  const call = { ...callOf(2), index: 4, term: 1, state: 'timeout' as const };
  const hintText = (frame: Frame) =>
    format(diagnoseHint(frame, { code: 'deadline', request: 'put', endpoints: ['n2:2379'], timeout: 1 }, undefined, 1));
  const [first, ...others] = quietFrame(3, 1, { calls: [call] }).members;
  const with4 = (terms: string, commit: number) =>
    frameOf([memberOf(1, terms, commit, { ...{ role: first?.role ?? 'leader' } }), ...others], { calls: [call] });
  expect(hintText(with4('1 1 1 1', 4))).toMatch(/The write was committed anyway, but the client got no response\.$/);
  expect(hintText(with4('1 1 1 2', 4))).toMatch(/^The write is lost and will never commit\./);
  expect(hintText(with4('1 1 1 1', 3))).toMatch(/The outcome of the write was unknown at that point\.$/);
});

it('reports an unknown outcome as soon as it is decided, and not before', async () => {
  const call = { ...callOf(1), id: 7, index: 5, term: 1, state: 'timeout' as const };
  const entryOfCall = new Map([[7, { term: 1, index: 5, kind: 'put', key: 'color', value: 'red', call: 7 } as const]]);
  const laterFrame = (terms: string, commit: number) =>
    frameOf([memberOf(1, '1 1 1 1 1', 3), memberOf(2, terms, commit, { role: 'leader' }), memberOf(3, terms, commit)], {
      calls: [call],
      entryOfCall,
    });
  const hint = diagnoseHint(laterFrame('1 1 1', 3), { code: 'refused', error: 'timeout' }, undefined, 1);
  if (!isUnknownOutcomeHint(hint)) throw new Error('nothing was open');
  const hintText = (frame: Frame) => format(withSettledIndex(hint, settledIndexOf(frame, hint)));
  const open = 'The outcome of the write was unknown at that point.';
  expect(hintText(laterFrame('1 1 1', 3))).toMatch(new RegExp(`${open}$`));
  // Another leader may still lose its own entry.
  expect(hintText(laterFrame('1 1 1 2', 3))).toMatch(new RegExp(`${open}$`));
  expect(hintText(laterFrame('1 1 1 2 2', 5))).toMatch(new RegExp(`${open} It was later lost and will never commit\\.$`));
  expect(hintText(laterFrame('1 1 1 1 1', 5))).toMatch(new RegExp(`${open} It was later committed as entry 5\\.$`));
  // Nothing has overwritten it, but a newer term has committed at a lower index.
  expect(hintText(laterFrame('1 1 1 2', 4))).toMatch(/It was later lost and will never commit\.$/);
  expect(formatHint(await loadMessages('zh'), withSettledIndex(hint, 4))).toMatch(/后来这次写入提交了（条目 4）。$/);
});

it('a member that crashed during a write may have persisted it, unlike one that was never running', () => {
  const hintText = (index: number) => {
    const [first, ...others] = quietFrame(3, 2).members;
    const stopped = {
      ...memberOf(1, '1 1 1 1', 3),
      ...(first === undefined ? {} : { leader: first.leader }),
      health: 'stopped' as const,
    };
    const frame = frameOf([stopped, ...others], { calls: [{ ...callOf(1), index, term: index > 0 ? 1 : 0 }] });
    return format(diagnoseHint(frame, { code: 'deadline', request: 'put', endpoints: ['n1:2379'], timeout: 1 }, undefined, 1));
  };
  expect(hintText(0)).toBe('n1 was not running. To retry, start n1, or connect to n3.');
  expect(hintText(4)).toMatch(/The outcome of the write was unknown at that point\.$/);
});

it('a write whose leader crashed is not lost while a message still carries it', () => {
  const calls = [{ ...callOf(1), index: 4, term: 1 }];
  const [first, ...others] = quietFrame(3, 1).members;
  const hintText = (flights: Frame['flights']) => {
    const members = [{ ...memberOf(1, '1 1 1', 3), ...first, role: 'follower' as const, health: 'stopped' as const }, ...others];
    return format(diagnoseHint(frameOf(members, { calls, flights }), { code: 'refused', error: 'connectionLost' }, undefined, 1));
  };
  expect(hintText([flightOf()])).toMatch(/The outcome of the write was unknown at that point\.$/);
  expect(hintText([flightOf({ lostAt: 6_000 })])).toMatch(/The write is lost and will never commit\.$/);
  expect(hintText([flightOf({ index: 3 })])).toMatch(/The write is lost and will never commit\.$/);
});

it('a forwarded write is lost only once its message is lost or dropped', () => {
  const hintText = (type: 'forwarded' | 'lost' | 'dropped') => {
    const calls = [callOf(1, { phase: { type, from: 1, to: 2, flight: 9 } })];
    return format(diagnoseHint(quietFrame(3, 2, { calls }), { code: 'refused', error: 'timeout' }, undefined, 1));
  };
  expect(hintText('forwarded')).toMatch(/The outcome of the write was unknown at that point\.$/);
  expect(hintText('lost')).toMatch(/The write is lost and will never commit\.$/);
  expect(hintText('dropped')).toMatch(/The write is lost and will never commit\.$/);
});

it.each(['stop 3,4,5', 'isolate 1'])('says once that a change of members is a write, after "fault %s"', async (fault) => {
  const { enter, consoles } = openCluster(5);
  await enter(`fault ${fault}`);
  await enter('member remove 1', 6);
  const lines = consoles.getState().tabs[0]?.session.lines ?? [];
  const hints = lines.flatMap((line) => (line.kind === 'hint' ? format(line.hint) : []));
  expect(hints.join().match(/is a write/g)).toHaveLength(1);
});

it('describes the call that failed, and not that of a later job, which still waits', { tags: 'long' }, async () => {
  const { enter, consoles, run } = openCluster(5);
  const shell = consoles.getState().shell(1);
  // This loads the shell.
  await shell?.isIncomplete('true | true');
  await enter('fault split 1,3');
  for (const job of ['etcdctl put a 1 &', 'etcdctl get b &']) {
    shell?.submit(job);
    await vi.waitFor(() => expect(shell?.isBusy()).toBe(false));
    await run.advanceTo(run.live() + 3_000_000);
  }
  const hints = shell?.state().lines.flatMap((line) => (line.kind === 'hint' ? line.hint : [])) ?? [];
  expect(run.frame().calls.at(-1)).toMatchObject({ key: 'b', state: 'open' });
  expect(hints).toMatchObject([{ code: 'deadline', outcome: 'lost' }]);
  expect(
    hints
      .map((hint) => format(hint))
      .join()
      .match(/write (?:is|was) lost/g),
  ).toHaveLength(1);
});
