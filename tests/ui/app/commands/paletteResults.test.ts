// @vitest-environment happy-dom
/** What the palette selects over a real run: for everyday words, for commands that do not apply now, and for lessons. */
import { afterEach, expect, it } from 'vitest';
import { ENGLISH } from '../../../../src/i18n/index.ts';
import { zh } from '../../../../src/i18n/zh/index.ts';
import { runCommand } from '../../../../src/ui/app/commands/command.ts';
import { type PaletteEntry, paletteEntries, paletteResults } from '../../../../src/ui/app/commands/paletteEntries.ts';
import { type AppServices, createAppServices } from '../../../../src/ui/core/appContext.tsx';
import { createSettings } from '../../../../src/ui/core/stores/settings.ts';
import { pathChoice } from '../../../../src/ui/learn/lessons/storedPath.ts';
import { createSceneRun } from '../../inlineRun.ts';

/** What a teacher or a student types, by the entry that must come first. */
const EVERYDAY_WORDS: Readonly<Record<string, readonly string[]>> = {
  'playback/stepBack': ['rewind', 'time travel', 'go back', '回退', '倒带', '上一步'],
  'playback/undo': ['undo', 'how do I undo', '撤销', '撤回'],
  'playback/again': ['replay', 'again', '重放', '回放'],
  'playback/play': ['pause', 'play', '暂停', '播放'],
  'playback/live': ['now', 'back to live', '最新'],
  'speed/1': ['faster', 'speed up', '快进'],
  'speed/1/200': ['slow down', 'slower', '慢一点'],
  'help/keys': ['shortcuts', 'keyboard shortcuts', 'hotkeys', '快捷键'],
  'help/legend': ['legend', 'show the legend', 'colours', '图例'],
  'help/glossary': ['glossary', '术语表'],
  'page/help': ['help', 'manual', '帮助'],
  'learn/practice': ['challenge', 'challenges', 'quiz', 'practise elections', 'exercises', '挑战', '测验', '刷题'],
  'labRuns/forget-vote': ['forget the vote', 'forget-vote'],
  'labRuns/mystery': ['find the bug'],
  'challenges/L05': ['challenge leader crashes'],
  'learn/catalog': ['course', 'lessons', '课程'],
  'teach/assignments': ['homework', '作业', '怎么布置作业'],
  'teach/grade': ['grade', 'scores', '评分'],
  'view/presentationMode': ['font', 'bigger text', 'projector', '字体', '投影'],
  'teach/class': ['lecture', '上课'],
  'teach/mark': ['comment', '笔记'],
  'view/maximize-stage': ['fullscreen', 'full screen', '全屏'],
  'view/dark': ['dark mode', '夜间模式'],
  'runs/image': ['export', 'screenshot', '导出', '截图'],
  'runs/save': ['save', 'download', '保存'],
  'runs/open': ['load', 'import', 'yesterday', "open yesterday's run", '加载', '昨天'],
  'page/send': ['copy link', 'QR code', '二维码'],
  'cluster/workload': ['traffic', 'stress test', '流量', '压测'],
  'cluster/3': ['three nodes'],
  'cluster/chaos': ['random', '随机故障'],
  'cluster/reset': ['reset', 'start over', '重来'],
  'cluster/clusterSettings': ['settings', '设置'],
  'cluster/addMember': ['add node', '扩容'],
  'views/console': ['terminal', 'command line', '命令行'],
  'views/inspector': ['why', '为什么'],
  'quickActions/heal': ['heal', 'fix the network', '修复', '恢复', '恢复网络'],
  'quickActions/stop': ['kill the leader', 'crash leader'],
  'links/slow-n1-n2': ['lag'],
  'links/loss-n2-n3': ['packet loss n2 n3'],
  'runs/compareSaved': ['compare'],
  'lessons/L03': ['L03'],
};

const { reasons } = ENGLISH.commands;

afterEach(() => localStorage.clear());

/** A healthy cluster, led by n1. */
function createApp(): AppServices {
  const run = createSceneRun('open');
  return createAppServices(document.documentElement, createSettings(undefined), run, () => run);
}

function entriesOf(app: AppServices): readonly PaletteEntry[] {
  return paletteEntries({ app, language: 'en', messages: ENGLISH }, [{ app, language: 'zh', messages: zh }]);
}

function selected(app: AppServices, query: string): readonly [key: string | undefined, reason: string | undefined] {
  const [first] = paletteResults(entriesOf(app), query);
  return [first?.key, first?.command.disabledReason];
}

it('selects the right command for everyday words', { tags: 'long' }, () => {
  const entries = entriesOf(createApp());
  const wrong = Object.entries(EVERYDAY_WORDS).flatMap(([key, queries]) =>
    queries.flatMap((query) => {
      const found = paletteResults(entries, query)[0]?.key;
      return found === key ? [] : `${query}: ${found}`;
    }),
  );
  expect(wrong).toEqual([]);
});

it.each([
  ['heal', 'quickActions/heal', reasons.nothingCut],
  ['heal n2 n4', 'links/heal-n2-n4', reasons.linkNotCut],
  ['start all', 'quickActions/startAll', reasons.nothingToStart],
  ['start', 'members/start-n1', reasons.running('n1')],
  ['restart n2', 'members/start-n2', reasons.running('n2')],
  ['resume', 'members/resume-n1', reasons.notPaused('n1')],
  ['rejoin n3', 'members/rejoin-n3', reasons.notIsolated('n3')],
  ['back to live', 'playback/live', reasons.live],
  ['again', 'playback/again', reasons.nothingToReplay],
  ['undo', 'playback/undo', ENGLISH.chrome.nothingToUndo],
])('selects the disabled command for “%s” in a healthy cluster', (query, key, reason) => {
  expect(selected(createApp(), query)).toEqual([key, reason]);
});

it('enables the repair of a fault, and disables the fault', () => {
  const app = createApp();
  app.actions.stop(1);
  expect(selected(app, 'crash leader')).toEqual(['quickActions/stop', ENGLISH.chrome.noLeader]);
  expect(selected(app, 'crash n1')).toEqual(['members/stop-n1', ENGLISH.stage.reason.notRunning('n1')]);
  expect(selected(app, 'undo')).toEqual(['playback/undo', undefined]);
  app.actions.partition();
  expect(selected(app, 'heal')).toEqual(['quickActions/heal', undefined]);
  expect(selected(app, 'partition')).toEqual(['quickActions/split', ENGLISH.chrome.partitioned]);
});

it('does not repeat a disabled command for each member', () => {
  const app = createApp();
  app.actions.stop(3);
  const keys = paletteResults(entriesOf(app), 'start').map(({ key }) => key);
  expect(keys.filter((key) => key.startsWith('members/start-n'))).toEqual(['members/start-n3']);
});

it('gives the reason instead of running a disabled command', () => {
  const app = createApp();
  for (const { key, command } of entriesOf(app)) if (key === 'quickActions/heal') runCommand(app, command);
  expect(app.toasts.getState().current?.text(ENGLISH)).toBe(reasons.nothingCut);
  expect(app.runs.getState().run.state().waiting).toEqual([]);
});

it('has no disabled command that a challenge does not offer', () => {
  const app = createApp();
  app.pageState.setState({ challengeActions: { allowed: ['stop'] } });
  expect(entriesOf(app).filter(({ key }) => /\/(heal|start|resume|rejoin|again)/.test(key))).toEqual([]);
});

it('shows a lesson without a number or its id, on any path', () => {
  const app = createApp();
  for (const path of ['raftBasics', 'all'] as const) {
    pathChoice.write(path);
    expect(entriesOf(app).find(({ key }) => key === 'lessons/L03')?.command).toEqual({
      id: 'L03',
      text: expect.not.stringMatching(/\d/),
      reveals: 'nothing',
      run: expect.any(Function),
    });
  }
});
