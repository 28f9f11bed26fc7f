// @vitest-environment happy-dom
/** The command table over a real run: menus and palette agree, and rows are found in both languages and act on the app. */

import { describe, expect, it } from 'vitest';
import { ENGLISH } from '../../../../src/i18n/index.ts';
import { zh } from '../../../../src/i18n/zh/index.ts';
import { LESSONS, SCENES } from '../../../../src/lessons/index.ts';
import { runCommand } from '../../../../src/ui/app/commands/command.ts';
import { KEYWORDS } from '../../../../src/ui/app/commands/keywords.ts';
import { menuItemsOf } from '../../../../src/ui/app/commands/menuItems.ts';
import { paletteEntries } from '../../../../src/ui/app/commands/paletteEntries.ts';
import { search } from '../../../../src/ui/app/commands/search.ts';
import { type AppServices, createAppServices } from '../../../../src/ui/core/appContext.tsx';
import { handleShortcut } from '../../../../src/ui/core/keyboard/keyboardShortcuts.ts';
import type { MenuItem } from '../../../../src/ui/core/menuItem.ts';
import { createSettings } from '../../../../src/ui/core/stores/settings.ts';
import { createSceneRun } from '../../inlineRun.ts';

function createApp(): AppServices {
  return createAppServices(document.documentElement, createSettings(undefined), createSceneRun('open'), () =>
    createSceneRun('single'),
  );
}

const english = (app: AppServices) => ({ app, language: 'en', messages: ENGLISH }) as const;
const chinese = (app: AppServices) => ({ app, language: 'zh', messages: zh }) as const;
const leavesOf = (item: MenuItem): readonly MenuItem[] => item.submenu?.flatMap(leavesOf) ?? [item];

describe('the command table', { tags: 'long' }, () => {
  it('leaves out of the palette the put that a challenge hides', () => {
    const app = createApp();
    app.pageState.getState().setPrompt({ focus() {}, clearAll: () => undefined, activateIdle: () => 1, submit() {}, follow() {} });
    const puts = () => paletteEntries(english(app), []).filter(({ command }) => /^put(-n\d)?$/.test(command.id));
    expect(puts().length).toBeGreaterThan(1);
    app.pageState.setState({ challengeActions: { allowed: ['write'], hiddenActions: ['put'] } });
    expect(puts()).toEqual([]);
  });

  it('offers every menu item, lesson and scene in the palette, once and in both languages', () => {
    const app = createApp();
    const entries = paletteEntries(english(app), [chinese(app)]);
    const items = (['cluster', 'teach', 'runs', 'view', 'speed', 'page'] as const)
      .flatMap((menu) => menuItemsOf(menu, english(app)))
      .flatMap(leavesOf);
    for (const { text } of items)
      expect(
        entries.filter(({ command }) => command.run && command.text === text),
        text,
      ).toHaveLength(1);
    expect(entries.map(({ key }) => key)).toEqual(
      expect.arrayContaining([...LESSONS.map(({ id }) => `lessons/${id}`), ...SCENES.map(({ id }) => `learn/${id}`)]),
    );
    expect(entries.find(({ key }) => key === 'learn/figure8')?.command.section).toBe('Practice › Scenes');
    expect(entries.filter(({ titles }) => titles.length !== 2 || titles.includes(''))).toEqual([]);
  });

  it('finds the same command first on an English and on a Chinese page', () => {
    const app = createApp();
    const expected = {
      'crash n2': 'members/stop-n2',
      'kill n2': 'members/stop-n2',
      停止n2: 'members/stop-n2',
      'isolate n3': 'members/isolate-n3',
      'cut n1 n4': 'links/cut-n1-n4',
      dark: 'view/dark',
      深色主题: 'view/dark',
      projector: 'view/presentationMode',
      homework: 'teach/assignments',
      中文: 'view/zh',
      share: 'page/send',
      tutorial: 'learn/tutorial',
      practice: 'learn/practice',
      lab: 'learn/lab',
      drills: 'learn/catalog',
      'figure 7': 'learn/figure7',
      图8: 'learn/figure8',
      '1/50': 'speed/1/50',
      timeline: 'views/timeline',
      'maximize view': 'view/maximize-view',
      leases: 'views/leases',
      rules: 'teach/rules',
      'Figure 2': 'teach/rules',
      '图 2': 'teach/rules',
      图2: 'teach/rules',
      partition: 'quickActions/split',
    };
    for (const entries of [paletteEntries(english(app), [chinese(app)]), paletteEntries(chinese(app), [english(app)])]) {
      const found = Object.keys(expected).map((query) => [query, search(entries, query)[0]?.key]);
      expect(Object.fromEntries(found)).toEqual(expected);
    }
  });

  it('finds lessons and drills by their titles and subjects', () => {
    const app = createApp();
    const entries = paletteEntries(english(app), [chinese(app)]);
    expect(entries.map(({ key }) => key)).toEqual(expect.arrayContaining(Object.keys(KEYWORDS)));
    const expected = {
      'Slow writes': 'drills/slowDisk',
      backup: 'drills/restoreBackup',
      备份: 'drills/restoreBackup',
      选主: 'lessons/L04',
      mvcc: 'lessons/L17',
      'service discovery': 'lessons/L25',
      服务发现: 'lessons/L25',
      配置中心: 'lessons/L25',
      k8s: 'lessons/L26',
    };
    for (const [query, key] of Object.entries(expected))
      expect(
        search(entries, query)
          .slice(0, 6)
          .map((entry) => entry.key),
        query,
      ).toContain(key);
  });

  it('shows the definition of a term in the language of the page', () => {
    const app = createApp();
    const [term] = search(paletteEntries(english(app), [chinese(app)]), '任期');
    expect(term?.command).toMatchObject({ text: 'term', note: expect.stringContaining('election') });
    expect(search(paletteEntries(chinese(app), [english(app)]), 'quorum')[0]?.command.note).toMatch(/半/);
  });

  it('runs a command, and then offers its reversal', () => {
    const app = createApp();
    const find = (key: string) => paletteEntries(english(app), []).find((entry) => entry.key === key)?.command;
    app.runs.getState().run.play();
    const crash = find('members/stop-n2');
    if (crash !== undefined) runCommand(app, crash);
    expect(app.runs.getState().run.journal().at(-1)?.action).toEqual({ type: 'crash', member: 2 });
    app.runs.getState().run.backToLive();
    expect(find('members/stop-n2')?.disabledReason).toBe(ENGLISH.stage.reason.notRunning('n2'));
    expect(find('members/start-n2')).toMatchObject({ disabledReason: undefined });
    app.runs.getState().run.pause();
  });

  it('gives a menu its state, a heading for each section, and only the rows that apply', () => {
    const app = createApp();
    const view = () => menuItemsOf('view', english(app)).flatMap(leavesOf);
    for (const { id, choose } of view()) if (id === 'black') choose();
    expect(view().flatMap(({ id, chosen }) => (chosen === true ? id : []))).toEqual([
      'messageLabels',
      'singleKeyShortcuts',
      'black',
    ]);
    expect(menuItemsOf('view', english(app)).flatMap(({ id, heading }) => (heading === undefined ? [] : id))).toEqual(['maximize']);
  });

  it('leaves a command out of the menus while its home is on the page', () => {
    const app = createApp();
    const idsOf = (menu: 'cluster' | 'teach' | 'runs') => menuItemsOf(menu, english(app)).map(({ id }) => id);
    const homeless = () =>
      [...idsOf('cluster'), ...idsOf('teach')].filter((id) => ['crashAll', 'slowAll', 'chaos', 'rules'].includes(id));
    expect(idsOf('runs')).toEqual(['save', 'open', 'compare']);
    expect(homeless()).toEqual([]);
    const keys = ['cluster/crashAll', 'cluster/chaos', 'teach/rules', 'teach/myLessons', 'runs/image', 'view/zh'];
    expect(paletteEntries(english(app), []).map(({ key }) => key)).toEqual(expect.arrayContaining(keys));
    const image = paletteEntries(english(app), []).find(({ key }) => key === 'runs/image');
    expect(image?.command.home).toBe(ENGLISH.persistence.share);
    app.arrangement.dispatch({ type: 'chooseView', viewMode: 'simple', timeView: undefined });
    expect(homeless()).toEqual(['crashAll', 'slowAll', 'chaos', 'rules']);
  });

  it('opens the palette with Ctrl+K', () => {
    const app = createApp();
    const input = document.createElement('input');
    const press = (key: string, ctrlKey = false) =>
      handleShortcut(app, { key, ctrlKey, shiftKey: false, metaKey: false, altKey: false, target: input }, true);
    input.value = 'put a b';
    input.setSelectionRange(3, 3);
    expect([press('k', true), press('l')]).toEqual([false, false]); // the console deletes the rest of its line
    input.setSelectionRange(7, 7);
    expect(press('k', true)).toBe(true);
    expect(app.overlay.getState().opened).toEqual({ palette: { query: '' } });
  });
});
