/**
 * A challenge with `manual: true` at the page's prompt: data directories, `member add`, and the restore of etcd's guide.
 *
 * @module-tag long
 */
import { setImmediate } from 'node:timers/promises';
import { describe, expect, it } from 'vitest';
import { snapshotStatus } from '../../../src/engine/server/index.ts';
import { ENGLISH, formatHint, loadMessages } from '../../../src/i18n/index.ts';
import { loadDrill, playingChallenge } from '../../../src/lessons/index.ts';
import { createConsoles, type Sessions } from '../../../src/ui/core/consoles/consoles.ts';
import { loadFaultCommand } from '../../../src/ui/core/run/faultCommand.ts';
import { serializeBranch, serializeToPlayhead } from '../../../src/ui/session/branches/serializeBranch.ts';
import { type ProcedureHintType, procedureHint } from '../../../src/view/index.ts';
import type { Run } from '../../../src/workers/index.ts';
import { openInlineRun } from '../inlineRun.ts';

const { challenge, scenario } = playingChallenge((await loadDrill('restoreBackup')).challenge);
const CHINESE = await loadMessages('zh');

function open(manual = true) {
  const run = openInlineRun(scenario, [], 7_000_000);
  run.setAnnotations({ ...run.state().annotations, challenge: challenge && { ...challenge, manual } });
  return promptOf(run);
}

function promptOf(run: Run, stored?: Omit<Sessions, 'open'>) {
  const offers: string[] = [];
  const store = createConsoles(
    run,
    {
      followKey() {},
      wake() {},
      isOpen: () => false,
      setOpen() {},
      save() {},
      runInNewBranch() {},
      helpText: () => '',
      shellResetText: () => 'reset',
      canSplit: () => true,
      firstClient: 1,
      readSnapshot: async (file) => snapshotStatus(file),
      offerRestore: (name) => offers.push(name),
      loadFaults: (manual) => loadFaultCommand(run, () => ({ messages: ENGLISH, language: 'en', hasClient: () => true, manual })),
    },
    stored && { ...stored, open: false },
  );
  /** The run is paused, so actions are held until a command waits. */
  async function type(text: string, client = 1) {
    const shell = store.getState().shell(client);
    const first = shell?.state().nextLine ?? 0;
    store.getState().submit(client, text);
    while (shell?.state().running !== undefined || run.pendingActions().length > 0)
      await (shell?.isBusy() ? setImmediate() : run.advanceTo(run.live() + 20_000));
    const lines = shell?.state().lines.filter(({ number }) => number >= first) ?? [];
    const hints = lines.flatMap((line) => (line.kind === 'hint' && line.hint.code === 'procedure' ? line.hint : []));
    return {
      out: lines.flatMap((line) => (line.kind === 'stdout' ? line.text : [])).join('\n'),
      err: lines.flatMap((line) => (line.kind === 'stderr' ? line.text : [])).join('\n'),
      hints: hints.map((hint) => hint.type),
      said: hints.map((hint) => formatHint(ENGLISH, hint)).join('\n'),
      /** The move that ends the hint, in Chinese. */
      move: hints.map((hint) => /mv .*/.exec(formatHint(CHINESE, hint))?.[0]).join(''),
      exit: shell?.state().finished.at(-1)?.exit.code,
    };
  }
  const faults = () => run.journal().flatMap(({ action }) => (/call|cancel/.test(action.type) ? [] : action.type));
  const running = () => run.frame().members.flatMap(({ health, ordinal }) => (health === 'up' ? ordinal : []));
  return { run, store, type, faults, running, offers };
}

const ALL = [1, 2, 3];
const restore = (member: number, flags = '', members = ALL) =>
  `etcdutl snapshot restore backup.db --name n${member} --initial-advertise-peer-urls http://n${member}:2380 ` +
  `--initial-cluster ${members.map((each) => `n${each}=http://n${each}:2380`)} ${flags}`;
const forAll = (line: (member: number) => string) => ALL.map((member) => line(member)).join('\n');
const STOP_AND_WIPE = 'fault stop 1,2,3\nrm -rf n*.etcd';
const REMOVE_N3 = 'etcdctl member remove $(etcdctl member list | grep n3 | cut -d, -f1)\nsleep 4';
const ADD_N3 = 'member add n3 --peer-urls=http://n3:2380';

describe('the restore of etcd’s guide', () => {
  it('becomes one action at the last start, across consoles and a reload', async () => {
    const before = open();
    before.store.getState().add();
    await before.type(`del /config/db\n${STOP_AND_WIPE}`);
    for (const member of ALL)
      expect(await before.type(restore(member, '--bump-revision 1_000 --mark-compacted'), 1 + (member % 2))).toMatchObject({
        exit: 0,
        hints: [],
      });
    expect((await before.type('fault start 2')).said).toContain('waits for n1, n3');
    expect((await before.type('rm -rf n2.etcd')).hints).toEqual(['running']);
    expect([before.running(), before.offers]).toEqual([[], []]);

    const { run, type, faults } = promptOf(
      before.run,
      JSON.parse(JSON.stringify(serializeBranch(before.run, { ...before.store.getState(), open: false }).sessions)),
    );
    await run.whenIdle();
    expect((await type('fault start 1,3\nget /config/db -w fields')).out).toMatch(/"Revision" : 1004.*db1\.internal/s);
    expect(faults().join()).toBe('crash,crash,crash,wipe,wipe,wipe,restore');
    await type('fault stop 1\nfault start 1');
    expect(faults().at(-1)).toBe('restart');
  });

  it('works from directories that are moved into place, and on a spare machine', async () => {
    const { type, running } = open();
    await type([1, 2, 6].map((member) => restore(member, `--data-dir /tmp/r${member}`, [1, 2, 6])).join('\n'));
    await type(
      'fault stop 1,2,3\nmv n1.etcd old\nrm -r n2.etcd/member\nmv /tmp/r1 n1.etcd\nmv /tmp/r2/member n2.etcd/\ncp -a /tmp/r6 n6.etcd',
    );
    const { said, move } = await type('fault start 1,2,6');
    expect(said).toContain(`wipes it for good. If you no longer need that data: ${move}`);
    await type(`${move}\nfault start 1,2,6`);
    expect(running()).toEqual([1, 2, 6]);
  });

  it('is still pending in a branch from before the last start', async () => {
    const { run, store, type } = open();
    await type(`${STOP_AND_WIPE}\n${forAll(restore)}\nsleep 1`);
    const at = run.live() - 100_000;
    await type('touch later\nfault start 1,2,3');
    run.seek(at);
    const { journal, live, about, sessions } = serializeToPlayhead(run, { ...store.getState(), open: false });
    const next = openInlineRun(scenario, journal, live);
    next.setAnnotations(about);
    const branch = promptOf(next, sessions);
    expect((await branch.type('ls\nfault start 1,2,3')).out).not.toContain('later');
    expect(branch.faults().at(-1)).toBe('restore');
  });

  const lastWith = (line: string) => `${restore(1)}\n${restore(2)}\n${line}`;
  it.each([
    ['separate one-member cluster', forAll((member) => `etcdutl snapshot restore backup.db --data-dir n${member}.etcd`)],
    ['differ in --initial-cluster.', forAll((member) => restore(member, '', [member]))],
    ['differ in --initial-cluster-token', lastWith(restore(3, '--initial-cluster-token x'))],
    ['differ in --bump-revision', lastWith(restore(3, '--bump-revision 5 --mark-compacted'))],
    ['differ in their snapshot', lastWith(restore(3).replace('backup.db', 'now.db'))],
    ['was restored for http://n2:2380', lastWith('cp -r n2.etcd n3.etcd')],
    ['peer URL http://host1:2380', forAll((member) => restore(member).replaceAll('//n', '//host'))],
    ['Nothing has been restored for n3', lastWith(restore(3, '--data-dir junk'))],
    ['Nothing has been restored for n3', lastWith(`${restore(3)}\nfault wipe 3`)],
    ['cannot start from n3.etcd', lastWith(restore(3, '--wal-dir wal'))],
    ['past 2^52', forAll((member) => restore(member, `--bump-revision ${2 ** 52} --mark-compacted`))],
  ])('starts nothing, and says “%s”', async (reason, lines) => {
    const { type, running } = open();
    await type(`put a b\nsnapshot save now.db\n${STOP_AND_WIPE}\n${lines}`);
    expect(await type('fault start 1,2,3')).toMatchObject({ exit: 1, said: expect.stringContaining(reason) });
    expect(running()).toEqual([]);
  });

  it('lets a waiting member be stopped again, and refuses a forced start', async () => {
    const { type, running } = open();
    await type(`${STOP_AND_WIPE}\n${forAll(restore)}\nfault start 2\nfault stop 2`);
    expect(await type('fault start 1 --force-new-cluster')).toMatchObject({ exit: 1, hints: ['forced'] });
    expect((await type('fault start 1,3')).said).toContain('waits for n2');
    expect(running()).toEqual([]);
  });

  it('names a destroyed machine in --initial-cluster', async () => {
    const { run, type } = open();
    await type('fault stop 1,2,3\nfault wipe 1');
    run.act({ type: 'wipe', member: 3, isDestroyed: true });
    await type('sleep 1');
    expect((await type(restore(1))).said).toContain('lists n3, which cannot start again');
  });

  it('changes nothing beside running members, or in an unused directory', async () => {
    const { type, faults, offers } = open();
    expect(await type(restore(1))).toMatchObject({ exit: 1, hints: ['notEmpty'] });
    expect((await type('etcdutl snapshot restore backup.db --data-dir junk')).hints).toEqual(['unusedDirectory', 'missingFlags']);
    expect((await type(restore(1).replace(/--initial-advertise\S+ \S+/, ''))).err).toContain(
      '--initial-cluster has n1=http://n1:2380 but missing from --initial-advertise-peer-urls=http://localhost:2380',
    );
    expect([faults(), offers]).toEqual([[], []]);
    expect((await type('fault stop 1,2,3\nfault start 1,2,3')).hints).toEqual(['unusedDirectory']);
    await type(`fault stop 1\nfault wipe 1\n${restore(1)}`);
    expect(await type('fault start 1')).toMatchObject({ exit: 1, hints: ['othersRunning'] });
  });
});

it('does not confirm a stop or start that changes nothing', async () => {
  const { type } = open();
  await type('fault stop 1');
  expect((await type('fault stop 1\nfault start 2')).out).toBe('n1 is not running\nn2 is already running');
});

describe('a data directory', () => {
  it('stays whole while its member runs, and so does the rest of a refused command', async () => {
    const { type, faults } = open();
    await type('fault stop 1');
    for (const line of ['rm -rf *', 'mv n2.etcd old', '(cd n2.etcd; rm -r member)', 'find n3.etcd -delete'])
      expect(await type(line)).toMatchObject({ exit: 1, hints: ['running'] });
    expect(await type('rm -r n1.etcd/member/wal')).toMatchObject({ exit: 1, hints: ['partialChange'] });
    expect(await type('dd if=/dev/zero of=big bs=1M count=8')).toMatchObject({ exit: 1, hints: ['tooLarge'] });
    expect([(await type('echo * n1.etcd/*/*')).out, faults()]).toEqual([
      'backup.db n1.etcd n2.etcd n3.etcd n1.etcd/member/snap n1.etcd/member/wal',
      ['crash'],
    ]);
    for (const line of ['cp -a n1.etcd copy', 'cp n1.etcd/member/snap/db copy.db', 'cp n1.etcd/member/snap/db .'])
      expect((await type(line)).hints).toEqual(['placeholder']);
  });

  it('can be saved without a quorum as the hint on a partial move says', async () => {
    const drill = playingChallenge((await loadDrill('quorumLost')).challenge);
    const run = openInlineRun(drill.scenario, drill.journal, drill.end);
    run.setAnnotations({ ...run.state().annotations, challenge: drill.challenge });
    const { type } = promptOf(run);
    const { said } = await type('fault stop 1,2\nmv n2.etcd/member/snap/db copy.db');
    const [, flag, save] = /start n2 \(with (\S+) .* run (.*)\. To wipe/.exec(said) ?? [];
    await type(`fault start 2 ${flag}\n${save}`);
    // The third order has revision 4.
    expect((await type('etcdutl snapshot status s.db -w fields')).out).toContain('"Revision" : 4');
  });

  it.each([
    ['English', ENGLISH, /wipes it for good/, /\bmv |\bmove (?:it aside|or remove|the directory)/i],
    ['Chinese', CHINESE, /永久清空/, /\bmv |[先再]移走/],
  ])('is said to be wiped before any hint advises moving it, in %s', (_, messages, warning, advice) => {
    // The keys of the table are the types.
    const types = Object.keys(messages.procedures) as ProcedureHintType[];
    const texts = types.map((type) => formatHint(messages, procedureHint(type, [2])));
    const advising = texts.filter((text) => advice.test(text));
    expect(advising).toHaveLength(4);
    for (const text of advising) expect(text.slice(0, text.search(advice))).toMatch(warning);
    expect(texts.join('\n')).not.toMatch(/\brm /);
  });

  it('is moved aside by the command that a hint proposes, to a new name each time', async () => {
    const { type } = open();
    await type('fault stop 1,2,3');
    const { said, move } = await type('mv n2.etcd/member/snap/db copy.db');
    expect(said).toContain(`To wipe it: ${move}`);
    for (let i = 0; i < 3; i++) expect(await type(`${move} && ${restore(2)}`)).toMatchObject({ exit: 0 });
    expect((await type('ls n2.bak-*/n2.etcd/member/snap/db | wc -l')).out).toBe('3');
  });
});

describe('member add', () => {
  it.each([
    ['removed', `${REMOVE_N3}\n${ADD_N3}`],
    ['re-added before it stopped', `fault isolate 3\n${REMOVE_N3}\n${ADD_N3}\nfault stop 3\nfault heal all`],
    [
      'stopped by a panic',
      `fault stop 3\nfault wipe 3\nfault start 3 --initial-cluster-state existing\nsleep 6\n${REMOVE_N3}\n${ADD_N3}`,
    ],
    ['left behind by --force-new-cluster', `fault stop 1,2,3\nfault start 1 --force-new-cluster\nsleep 2\n${ADD_N3}`],
  ])('neither wipes nor starts a member that was %s', async (_, lines) => {
    const { type, running } = open();
    expect((await type(lines)).hints).toEqual(['notStarted']);
    for (const flags of ['', '--initial-cluster-state existing'])
      expect(await type(`fault start 3 ${flags}`)).toMatchObject({ exit: 1, said: expect.stringContaining(': mv n3.etcd ') });
    expect(running()).not.toContain(3);
    const { move } = await type('fault start 3');
    expect((await type(`${move}\nfault start 3`)).hints).toEqual(['wiped', 'placeholder', 'joins']);
    await type('sleep 3\nfault stop 1,3\nfault start 1,3');
    expect((await type('get /config/db --endpoints n3:2379')).out).toContain('db1.internal');
  });

  it('does both without `manual`, and says so', async () => {
    const { type, running, offers } = open(false);
    expect((await type(`${REMOVE_N3}\n${ADD_N3}`)).hints).toEqual(['wipedAndStarted']);
    expect((await type('sleep 6\nmember add spare --peer-urls=http://n4:2380')).hints).toEqual(['started', 'otherName']);
    expect((await type('sleep 6\nmember add n5 --peer-urls=http://n5:2379')).hints).toEqual(['noMachine']);
    await type('etcdutl snapshot restore backup.db');
    expect([running(), offers]).toEqual([[1, 2, 3, 4], ['backup.db']]);
  });
});
