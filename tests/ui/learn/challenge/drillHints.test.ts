// @vitest-environment happy-dom
/** Types the commands that a drill's hints propose at the page's prompt. `npm run test:clients -- drills` runs the runbooks. */
import { describe, expect, it, vi } from 'vitest';
import { DRILLS, judgeChallenge, loadDrill } from '../../../../src/lessons/index.ts';
import { SCENE } from '../../../../src/ui/core/stores/activity.ts';
import { openChallenge } from '../../../../src/ui/learn/challenge/openChallenge.ts';
import { groupTables, summarizeStatus } from '../../../../src/ui/regions/console/output/outputTables.ts';
import { consolesOf, createInlineApp, pass, printed } from '../tutorial/inlineApp.ts';

const idOf = (name: string) => `$(etcdctl member list | grep ${name}:2380 | cut -d, -f1)`;
const HOLDER = '$(etcdctl get /locks/billing/ --prefix --keys-only --sort-by=CREATE | head -1 | cut -d/ -f4)';
/** The values of the placeholders, in the order in which the hints ask for them. */
const PLACEHOLDERS: Readonly<Record<string, readonly string[]>> = {
  wipedMember: ['n3', 'n3'].map(idOf),
  noSpace: ["$(etcdctl endpoint status -w json | jq '.[0].Status.header.revision')"],
  slowDisk: ['n2', 'n1', 'n4'].map(idOf),
  oneWayPartition: [idOf('n2')],
  pausedLockHolder: [HOLDER, HOLDER],
  quorumLost: ['n1', 'n6'].map(idOf),
};
/** The sources of these drills assert the revision at which they start. */
const LAST_REVISIONS: Readonly<Record<string, number>> = { quorumLost: 4, restoreBackup: 30 };

describe.each(DRILLS)('the hints of $id', async ({ id }) => {
  const { challenge, story } = await loadDrill(id);
  const proposed = (language: 'en' | 'zh') =>
    challenge.hints.flatMap((hint) => hint[language].match(/[^`]+(?=`\{prompt\})/g) ?? []);

  it('propose the same commands in both languages, and repair with the flags of the runbook', () => {
    expect(proposed('zh').sort()).toEqual(proposed('en').sort());
    const repairs = proposed('en').filter((line) => /member add|restore|compaction|defrag/.test(line));
    const runbook = challenge.runbook?.steps.flatMap(({ commands = '' }) => commands.split(/\s+/));
    expect(runbook).toEqual(expect.arrayContaining(repairs.join(' ').match(/--[^\s;]+/g) ?? []));
    expect(challenge.manual).toBe(true);
  });

  it('follow a task that requires no particular test key, because the goal takes any', () => {
    expect(challenge.goal).not.toContain('/status');
    expect(challenge.text.en.replace('such as `/status`', '')).not.toContain('/status');
    expect(challenge.text.zh.replace('如 `/status`', '')).not.toContain('/status');
  });

  it('say that moving a data directory wipes the member before they propose it', () => {
    for (const { en, zh } of challenge.hints.filter((hint) => /\bmv /.test(hint.en))) {
      expect(en).toMatch(/wipes its member for good.*\bmv /);
      expect(zh).toMatch(/永久清空.*\bmv /);
    }
    expect(proposed('en').join('\n')).not.toMatch(/\brm /);
  });

  it('bump the revision and choose the token as the runbook does', () => {
    for (const line of proposed('en').filter((each) => each.includes('snapshot restore'))) {
      const revision = LAST_REVISIONS[id] ?? 0;
      expect(line).toContain(`--initial-cluster-token restore-${revision} `);
      expect(line).toContain(`--bump-revision ${revision + 1_000_000_000} `);
    }
  });

  it('name only columns that the summary of the status table shows', async () => {
    for (const { en } of challenge.hints) {
      const [line] = /endpoint status[^`]*-w table/.exec(en) ?? [];
      const named = en.match(/\b[A-Z]{2,}(?: [A-Z]{2,})*\b/g)?.filter((name) => name !== 'ID') ?? [];
      if (line === undefined || named.length === 0) continue;
      const app = createInlineApp(false);
      openChallenge(app, { ...challenge, story }, { activity: SCENE });
      await pass(app, 0.1);
      consolesOf(app).getState().submit(1, line);
      await pass(app, 0.6);
      const table = groupTables(consolesOf(app).getState().tabs[0]?.session.lines ?? []).find((group) => Array.isArray(group));
      expect(summarizeStatus(table ?? [])?.columns).toEqual(expect.arrayContaining(named));
    }
  });

  it('solve it when typed in order', { tags: ['long'] }, async () => {
    // happy-dom would navigate to the download of `snapshot save`, and later files share the document.
    vi.spyOn(HTMLAnchorElement.prototype, 'click').mockImplementation(() => {});
    const app = createInlineApp(false);
    openChallenge(app, { ...challenge, story }, { activity: SCENE });
    await pass(app, 0.1);
    const values = [...(PLACEHOLDERS[id] ?? [])];
    for (const line of proposed('en')) {
      consolesOf(app)
        .getState()
        .submit(
          1,
          line.replace(/\b(?:ID|REVISION)\b/, () => values.shift() ?? ''),
        );
      do await pass(app, /^fault start|^alarm disarm/.test(line) ? 4 : 0.6);
      while (
        consolesOf(app)
          .getState()
          .tabs.some(({ session }) => session.running !== undefined)
      );
    }
    const { run } = app.runs.getState();
    expect(judgeChallenge(challenge, run.journal(), run.live()).outcome, printed(app)).toBe('solved');
  });
});

it('a drill without wipes does not advise one', async () => {
  const app = createInlineApp(false);
  const { challenge, story } = await loadDrill('pausedLockHolder');
  openChallenge(app, { ...challenge, story }, { activity: SCENE });
  await pass(app, 0.1);
  consolesOf(app).getState().submit(1, 'rm -rf n2.etcd');
  await pass(app, 0.3);
  expect(consolesOf(app).getState().tabs[0]?.session.lines).toContainEqual(
    expect.objectContaining({ hint: expect.objectContaining({ type: 'wipeForbidden' }) }),
  );
});
