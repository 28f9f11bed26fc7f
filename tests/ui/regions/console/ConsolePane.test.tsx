// @vitest-environment happy-dom
/** The console rendered in a DOM and driven by role and label: focus, running commands, tabs, rewinding and completion. */

import { act } from 'react';
import { beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { ENGLISH } from '../../../../src/i18n/index.ts';
import { loadDrill, playingChallenge } from '../../../../src/lessons/index.ts';
import { AppProvider, type AppServices, createAppServices } from '../../../../src/ui/core/appContext.tsx';
import { PageDisclosure } from '../../../../src/ui/core/disclosureContext.tsx';
import { useKeyboardShortcuts } from '../../../../src/ui/core/keyboard/keyboardShortcuts.ts';
import { HasInspector } from '../../../../src/ui/core/selection/inspectorContext.ts';
import { createSettings } from '../../../../src/ui/core/stores/settings.ts';
import { ConsolePane } from '../../../../src/ui/regions/console/ConsolePane.tsx';
import type { Run } from '../../../../src/workers/index.ts';
import { WAIT_TIMEOUT_MS } from '../../../scale.ts';
import { listenToAnnouncer } from '../../announcements.ts';
import { createSceneRun } from '../../inlineRun.ts';
import { createTestRoot } from '../../testRoot.ts';

let app: AppServices;
let run: Run;
let page: HTMLElement;

function ConsoleWithShortcuts() {
  useKeyboardShortcuts();
  return <ConsolePane />;
}

beforeEach(async () => {
  page = document.createElement('div');
  document.body.append(page);
  run = createSceneRun('open');
  app = createAppServices(document.documentElement, createSettings(undefined), run, () => createSceneRun('open'));
  const root = createTestRoot(page);
  await act(async () =>
    root.render(
      <AppProvider app={app}>
        <PageDisclosure>
          <HasInspector value>
            <ConsoleWithShortcuts />
          </HasInspector>
        </PageDisclosure>
      </AppProvider>,
    ),
  );
});

const input = () => page.querySelector<HTMLInputElement>('input') as HTMLInputElement; // the console always has one
const press = (key: string, more: KeyboardEventInit = {}, target: EventTarget = input()) =>
  act(async () => target.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true, cancelable: true, ...more })));
const type = (text: string) =>
  act(async () => {
    // React notices a new value only if it is set through the native setter.
    Object.getOwnPropertyDescriptor(HTMLInputElement.prototype, 'value')?.set?.call(input(), text);
    input().dispatchEvent(new Event('input', { bubbles: true }));
  });
const textsOf = (selector: string) => [...page.querySelectorAll(selector)].map((element) => element.textContent.trim());
const output = () => [...page.querySelectorAll('[role="log"] > [data-kind]')].map((line) => line.textContent);
const queued = () => textsOf('[role="log"] [data-queued] > :first-child');
const advanceBy = (time: number) => act(() => run.advanceTo(run.live() + time));

const isRunning = (line: string) => consoles().tabs.some(({ session }) => session.running?.line === line);

async function enter(...lines: string[]): Promise<void> {
  for (const line of lines) {
    await type(line);
    await press('Enter');
    // This command is lazy-loaded.
    if (line.startsWith('fault')) await act(() => vi.waitUntil(() => !isRunning(line), { timeout: WAIT_TIMEOUT_MS }));
  }
}

async function paste(text: string): Promise<void> {
  const event = new Event('paste', { bubbles: true, cancelable: true });
  await act(async () => input().dispatchEvent(Object.assign(event, { clipboardData: { getData: () => text } })));
}

function consoles() {
  const registry = app.consoles(() => {
    throw new Error('the prompt has made it');
  });
  return registry.storeFor(run).getState();
}

it('is not focused at first; / focuses and opens it', { tags: 'long' }, async () => {
  expect(document.activeElement).not.toBe(input());
  expect(page.querySelector('[role="log"]')).toBeNull();
  await press('/', {}, document.body);
  expect(document.activeElement).toBe(input());
  expect(input().getAttribute('aria-label')).toBe('etcdctl, n1');
  expect(page.querySelector('[role="log"]')?.getAttribute('aria-label')).toBe('Console output n1');
});

it('runs an entered command, follows its key, and supports Ctrl-C and history', { tags: 'long' }, async () => {
  await act(async () => input().focus());
  await type('put name raft');
  await press('Enter');
  expect(app.pageState.getState().followedKey).toBe('name');
  expect(output()).toEqual(['n1 $ put name raft']);
  expect(input().value).toBe('');
  expect(input().dataset.waiting).toBe('true');
  await press('c', { ctrlKey: true });
  expect(output()).toEqual(['n1 $ put name raft', '^C']);
  expect(input().dataset.waiting).toBeUndefined();
  await press('ArrowUp');
  expect(input().value).toBe('put name raft');
  await press('u', { ctrlKey: true });
  expect(input().value).toBe('');
  await press('l', { ctrlKey: true });
  expect(output()).toEqual([]);
});

it.each([
  ['Caps Lock', 'C', 'R'],
  ['a Russian layout', 'с', 'к'],
  ['a Greek layout', 'ψ', 'ρ'],
])('supports Ctrl-C and Ctrl-R with %s', { tags: 'long' }, async (_, c, r) => {
  // happy-dom lacks it.
  const execCommand = vi.fn();
  Object.assign(document, { execCommand });
  onTestFinished(() => void Reflect.deleteProperty(document, 'execCommand'));
  await type('put name raft');
  await press('Enter');
  await press(c, { code: 'KeyC', ctrlKey: true, shiftKey: true });
  expect(execCommand).toHaveBeenCalledWith('copy');
  expect(output()).toEqual(['n1 $ put name raft']);
  await press(c, { code: 'KeyC', ctrlKey: true });
  expect(output()).toEqual(['n1 $ put name raft', '^C']);
  await press(r, { code: 'KeyR', ctrlKey: true });
  await type('name');
  await press('Escape');
  expect(input().value).toBe('put name raft');
});

it.each([false, true])('Enter runs the match of a search, not its query (with Shift: %s)', { tags: 'long' }, async (shiftKey) => {
  await enter('version');
  await press('l', { ctrlKey: true });
  await press('r', { ctrlKey: true });
  await type('ers');
  await press('Enter', { shiftKey });
  expect([output()[0], input().value]).toEqual(['n1 $ version', '']);
});

it('opens for text that arrives without a key press', { tags: 'long' }, async () => {
  await type('你好');
  expect(page.querySelector('[role="log"]')).not.toBeNull();
});

it('lists the commands that wait for Play while paused and collapsed', { tags: 'long' }, async () => {
  await act(async () => input().focus());
  const shown: string[] = [];
  for (const line of ['put color blue', 'etcdctl put size 3', 'get size', 'get color']) {
    await enter(line);
    await act(async () => consoles().setOpen(false));
    shown.push(input().placeholder);
  }
  expect(shown).toEqual([
    'Waits for Play: put color blue',
    'Waits for Play: put color blue, then put size 3',
    'Waits for Play: put color blue, then put size 3 and 1 more',
    'Waits for Play: put color blue, then put size 3 and 2 more',
  ]);
});

it('shows queued lines in the output until they run, but not in the past', { tags: 'long' }, async () => {
  await enter('put a 1', 'put b 2', '', 'put c 3');
  expect([output(), queued()]).toEqual([['n1 $ put a 1'], ['n1 $ put b 2', 'n1 $ put c 3']]);
  expect(input().placeholder).toBe(ENGLISH.chrome.onPlay('put a 1'));
  await act(async () => run.seek(1_000_000));
  expect(queued()).toEqual([]);
  await act(async () => run.backToLive());
  await advanceBy(400_000);
  expect([output().slice(-2), queued()]).toEqual([['n1 $ put c 3', 'OK'], []]);
});

it('never shows a pasted password that is queued', { tags: 'long' }, async () => {
  await enter('put a 1');
  await paste('user add alice\nhunter2\nhunter2\n');
  expect(queued()).toEqual(['n1 $ user add alice']);
  expect(page.innerHTML).not.toContain('hunter2');
  await act(async () => consoles().setOpen(false));
  expect(input().placeholder).toBe(ENGLISH.chrome.onPlay(ENGLISH.console.commandList(['put a 1', 'user add alice'])));
});

it('neither stores a queued password nor shows that of an incomplete paste', { tags: 'long' }, async () => {
  await enter('watch a');
  await paste('etcdctl user add bob && echo ok\nhunter2\nhunter2\n');
  await paste('user add alice\nhunter2\nhunter2\nput a "b');
  expect(queued()).toEqual([`n1 $ etcdctl user add bob && echo ok # ${ENGLISH.console.omittedLines(2)}`]);
  expect(page.innerHTML + JSON.stringify(app.sessions(run))).not.toContain('hunter2');
});

it.each([
  [['Alt+Backspace', 'Alt+Alt', 'Alt+Backspace'], 'put color blue'],
  [['Ctrl+a', 'Alt+d', 'Alt+d'], 'put color blue'],
  [['Alt+b', 'Ctrl+k', 'Ctrl+k', 'Ctrl+u'], 'put color blue'],
  [['Alt+Backspace', 'Ctrl+e', 'Alt+Backspace'], 'put color '],
])('Ctrl-Y inserts all the text of consecutive cuts: %j', { tags: 'long' }, async (chords, expected) => {
  await type('put color blue');
  for (const chord of [...chords, 'Ctrl+y']) {
    const [modifier, key = ''] = chord.split('+');
    await press(key, { altKey: modifier === 'Alt', ctrlKey: modifier === 'Ctrl' });
  }
  expect(input().value).toBe(expected);
});

it('prints no "Waits for Play" for a fault, because the output stays after Play', { tags: 'long' }, async () => {
  await enter('fault stop 1', 'fault start 1');
  await vi.waitFor(async () => {
    await act(async () => {});
    expect(output().at(-1)).toContain('Starting n1');
  }, 20_000);
  expect(output().at(-1)).toBe('Starting n1');
});

it('gives a command one status and one Why?, once it has waited for long', { tags: 'long' }, async () => {
  const { running, waiting, elapsedOfTimeout } = ENGLISH.console;
  const whyCount = () => page.querySelectorAll('[data-why]').length;
  await advanceBy(200_000);
  for (const member of [3, 4, 5]) await act(async () => run.act({ type: 'crash', member }));
  await enter('put a 1');
  await advanceBy(300_000);
  expect([input().placeholder, whyCount()]).toEqual([running('put a 1'), 0]);
  await advanceBy(300_000);
  const elapsed = elapsedOfTimeout('0.6', '5');
  expect([input().placeholder, whyCount()]).toEqual([waiting(elapsed), 1]);
  expect(page.textContent).not.toContain(elapsed);
  await act(async () => consoles().setOpen(false));
  expect(input().placeholder).toBe(`put a 1 · ${waiting(elapsed)}`);
  await act(async () => consoles().setOpen(true));
  await advanceBy(5_000_000);
  expect([input().placeholder, whyCount()]).toEqual(['', 1]);
});

it('has Why? at a waiting prompt in presentation mode, but no button in the output', { tags: 'long' }, async () => {
  await act(async () => app.settings.setState({ isPresentationMode: true }));
  for (const member of [3, 4, 5]) await act(async () => run.act({ type: 'crash', member }));
  await enter('put a 1');
  await advanceBy(600_000);
  expect(page.querySelector('[role="log"] button')).toBeNull();
  await act(async () => page.querySelector<HTMLElement>('[data-why]')?.click());
  expect(app.arrangement.getState().panels).toEqual(['inspector']);
});

it('runs a multi-line paste, starting the first line at once', { tags: 'long' }, async () => {
  await act(async () => input().focus());
  await paste('version\nversion\n');
  expect(output().filter((line) => line === 'n1 $ version')).toHaveLength(2);
});

it('explains what a command does in the past, and hides later output', { tags: 'long' }, async () => {
  await act(async () => input().focus());
  await type('version');
  await press('Enter');
  expect(output().length).toBeGreaterThan(1);
  await act(async () => run.seek(1_000_000));
  expect(input().placeholder).toBe('A command entered here starts a new branch.');
  expect(output()).toEqual([]);
  await act(async () => run.backToLive());
  expect(output().length).toBeGreaterThan(1);
});

it('marks unread output on a background tab, but only at live time', { tags: 'long' }, async () => {
  expect(textsOf('[role="tab"]')).toEqual(['client 1 at n1']);
  await act(async () => {
    consoles().add();
    consoles().setMember(2, 2);
    consoles().activate(1);
  });
  const tab = () => page.querySelector<HTMLElement>('[role="tab"][data-client="2"]');
  await act(async () => input().focus());
  expect(tab()?.textContent).toBe('client 2 at n2');
  await act(async () => consoles().submit(2, 'version'));
  expect(tab()?.textContent).toBe('client 2 at n2new output');
  await act(async () => run.seek(1_000_000));
  expect(tab()?.textContent).toBe('client 2 at n2');
  await act(async () => run.backToLive());
  await act(async () => tab()?.click());
  expect(tab()?.textContent).toBe('client 2 at n2');
});

it('a click on the words of the closed console starts typing', { tags: 'long' }, async () => {
  await act(async () => page.querySelector('kbd')?.click());
  expect(document.activeElement).toBe(input());
  expect(page.querySelector('[role="log"]')).not.toBeNull();
});

it('the focus follows a tab that an arrow key moves beside a watch', { tags: 'long' }, async () => {
  const tab = (client: number) => page.querySelector(`[role="tab"][data-client="${client}"]`) ?? page;
  await act(async () => consoles().add());
  await act(async () => consoles().activate(1));
  await enter('watch a');
  await press('ArrowRight', {}, tab(1));
  expect(tab(2).closest('[data-pane="right"]')).not.toBeNull();
  expect(document.activeElement).toBe(tab(2));
});

it('a hidden watch shows its name, its newest event and its failure', { tags: 'long' }, async () => {
  const label = () => textsOf('[role="tab"][data-client="1"]')[0]?.replace(ENGLISH.console.newOutput, '').trim();
  const hiddenOutput = () => textsOf('[data-hidden-output] samp');
  await enter('watch /cron/ --prefix');
  await advanceBy(200_000);
  await act(async () => {
    consoles().activateOtherPane();
    consoles().unsplit();
    consoles().activate(2);
  });
  expect([label(), hiddenOutput()]).toEqual(['client 1 at n1 watch', []]);
  await enter('put /cron/a 1', 'put /cron/b 2');
  await advanceBy(500_000);
  expect(hiddenOutput()).toEqual(['PUT /cron/b 2']);

  const beforeFailure = run.live();
  const links = [2, 3, 4, 5].flatMap((other): [number, number][] => [
    [1, other],
    [other, 1],
  ]);
  await act(async () => void run.act({ type: 'cut', cause: 'wall:1', links }));
  await advanceBy(9_000_000);
  expect(label()).toMatch(/ watch failed$/);
  expect(hiddenOutput()).toEqual([expect.stringContaining('Error')]);
  await act(async () => run.seek(beforeFailure));
  expect([label(), hiddenOutput()]).toEqual([expect.stringMatching(/ watch$/), []]);
});

it('Tab completes a unique match and lists ambiguous ones', { tags: 'long' }, async () => {
  await act(async () => input().focus());
  await type('ge');
  await press('Tab');
  expect(input().value).toBe('get ');
  await type('get name --pr');
  await press('Tab');
  expect(input().value).toBe('get name --pr');
  const completions = () => [...page.querySelectorAll('[data-listed] button')].map((button) => button.textContent);
  expect(completions()).toEqual(['--prefix', '--print-value-only']);
  await act(async () => page.querySelector<HTMLButtonElement>('[data-listed] button')?.click());
  expect(input().value).toBe('get name --prefix ');
  expect(completions()).toEqual([]);
});

it('Tab completes names from the member, and addresses without a lookup', { tags: 'long' }, async () => {
  const queries: string[] = [];
  const names = (_name: string, _time: number, member: number, prefix: string) => {
    queries.push(`${member} ${prefix}`);
    return Promise.resolve({ keys: ['color'], leases: [], members: [], users: ['alice'], roles: [] });
  };
  // Here nothing is looked up before Tab.
  await act(async () => app.settings.setState({ isPresentationMode: true }));
  Object.assign(run, { query: names });
  await act(async () => input().focus());
  const tab = async (text: string) => {
    await type(text);
    await press('Tab');
    return input().value;
  };
  expect(await tab('get col')).toBe('get color ');
  expect(await tab('user get a')).toBe('user get alice ');
  expect(queries).toEqual(['1 col', '1 a']);
  expect(await tab('make-mirror n2')).toBe('make-mirror n2:2379 ');
  expect(await tab('curl n3')).toBe('curl n3:2379/');
  expect(queries).toHaveLength(2);
});

const suggestions = () => [...page.querySelectorAll<HTMLElement>('[data-suggestions] button')];
const suggested = () => suggestions().map((button) => button.textContent);
const choose = (text: string) => act(async () => suggestions()[suggested().indexOf(text)]?.click());

/** The member has the keys `color` and `secret`, and a lease with 8 s left. */
function stubNames(): void {
  const names = { keys: ['color', 'secret'], leases: ['0000000000000abc'], members: [], users: [], roles: [] };
  const leases = [{ id: 'abc', ttl: 10, endsAt: run.playhead() + 8_500_000 }];
  Object.assign(run, { query: async (name: string) => (name === 'leases' ? { leases } : names) });
}

it('suggestions write a command, count as typing, and neither run nor announce it', { tags: 'long' }, async () => {
  stubNames();
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  const setTyping = vi.spyOn(run, 'setTyping');
  await act(async () => input().click());
  await choose('put');
  expect(setTyping).toHaveBeenLastCalledWith(true);
  await choose('secret');
  expect(page.querySelector<HTMLElement>('[data-usage]')?.dataset.usage).toBe('<value> [--lease=ID] [--prev-kv]');
  await type(`${input().value}1 `);
  await act(() => vi.advanceTimersByTimeAsync(200));
  await choose('--lease=0000000000000abc 8 s left');
  expect([input().value, output()]).toEqual(['put secret 1 --lease=0000000000000abc ', []]);
  expect(page.querySelector('[data-suggestions]')?.closest('[data-listed]')).toBeNull();

  await type('get se');
  expect(suggested()).toEqual(['secret']);
  await press('Enter');
  expect(output()).toEqual(['n1 $ get se']);
});

it('suggests in an empty console, and from the first completion until the line is erased', { tags: 'long' }, async () => {
  const hasRow = () => page.querySelector('[data-suggestions]') !== null;
  stubNames();
  await act(async () => input().click());
  expect(suggested()).toContain('put');
  await enter('get col');
  await advanceBy(200_000);
  expect(hasRow()).toBe(false);
  await press('ArrowUp');
  expect([input().value, hasRow()]).toEqual(['get col', false]);
  const shown: boolean[] = [];
  for (const text of ['zzz', 'ge', 'gezzz', '']) {
    await type(text);
    shown.push(hasRow());
  }
  expect(shown).toEqual([false, true, true, false]);
});

it('presentation mode suggests only on Tab, which then writes each suggestion in turn', { tags: 'long' }, async () => {
  stubNames();
  await act(async () => app.settings.setState({ isPresentationMode: true }));
  await act(async () => input().focus());
  await type('get ');
  expect([suggested(), page.querySelector('[data-usage]')]).toEqual([[], null]);
  for (const expected of ['get ', 'get color', 'get secret', 'get color']) {
    await press('Tab');
    expect([input().value, suggested()]).toEqual([expected, ['color', 'secret']]);
  }
  await press('Escape');
  expect([suggested(), document.activeElement]).toEqual([[], input()]);
});

it('a drill suggests only the names that the session has printed', { tags: 'long' }, async () => {
  await act(async () => app.pageState.getState().prompt?.submit('put color 1\nget color'));
  await advanceBy(400_000);
  stubNames();
  const { challenge, story } = await loadDrill('noSpace');
  act(() => run.setAnnotations({ ...run.state().annotations, challenge: playingChallenge({ ...challenge, story }).challenge }));
  await type('get ');
  expect(suggested()).toEqual(['color']);
});

it('Ctrl-C copies a selected command with its real newlines, and keeps it', { tags: 'long' }, async () => {
  await type('txn <<EOF⏎EOF');
  input().select();
  await press('c', { ctrlKey: true });
  const clipboardData = new DataTransfer();
  await act(async () => input().dispatchEvent(new ClipboardEvent('copy', { clipboardData, bubbles: true, cancelable: true })));
  expect([clipboardData.getData('text/plain'), input().value]).toEqual(['txn <<EOF\nEOF', 'txn <<EOF⏎EOF']);
});

it('Tab on an empty line and Shift-Tab move the focus', { tags: 'long' }, async () => {
  await act(async () => input().focus());
  const tab = async (more: KeyboardEventInit = {}) => {
    const event = new KeyboardEvent('keydown', { key: 'Tab', bubbles: true, cancelable: true, ...more });
    await act(async () => input().dispatchEvent(event));
    return event.defaultPrevented;
  };
  expect(await tab()).toBe(false);
  await type('ge');
  expect(await tab({ shiftKey: true })).toBe(false);
  expect(input().value).toBe('ge');
  expect(await tab()).toBe(true);
});

it('does not move the caret during typing, even after a key that changed nothing', { tags: 'long' }, async () => {
  await act(async () => input().focus());
  await press('u', { ctrlKey: true });
  await type('e');
  expect(input().selectionStart).toBe(1);
  await press('ArrowDown');
  await type('et');
  await press('a', { ctrlKey: true });
  expect(input().selectionStart).toBe(0);
  await type('xet');
  expect(input().selectionStart).not.toBe(0);
});

it('offers to run a line that is queued behind a watch in a second console', { tags: 'long' }, async () => {
  await enter('watch size', 'put size 3');
  await act(async () => page.querySelector<HTMLElement>('[data-queued] button')?.click());
  await advanceBy(200_000);
  await press('c', { ctrlKey: true });
  expect(output()).toEqual(['n1 $ watch size', 'PUT', 'size', '3', '^C', 'n2 $ put size 3', 'OK']);
});

it('announces results while collapsed, and a timeout without its JSON', { tags: 'long' }, async () => {
  const announcements = listenToAnnouncer();
  for (const line of ['put a 1', 'put a 2 --command-timeout=5ms']) {
    await act(async () => app.actions.runCommand(line));
    await advanceBy(200_000);
  }
  await expect
    .poll(() => announcements.slice(-2))
    .toEqual(['put a 1: OK', expect.stringMatching(/^put a 2 --command-timeout=5ms: Error: context deadline exceeded[^{]*$/)]);
  await press('/', {}, document.body);
  expect(page.querySelector('[data-diagnostic]')?.getAttribute('aria-hidden')).toBe('true');
});

it.each([
  ['1,2 | 3,4,5', ENGLISH.console.sidesShort],
  ['1,2 | 3,4 | 5', ENGLISH.console.twoOfSidesShort],
])('after the partition %s, offers "%s"', { tags: 'long' }, async (groups, offer) => {
  await enter(`fault split ${groups}`);
  await advanceBy(100_000);
  expect(textsOf('[data-action="side-consoles"]')).toEqual([offer]);
});

it('after Both sides and after a put, says which side has the majority and which has the focus', { tags: 'long' }, async () => {
  const announcements = listenToAnnouncer();
  const lastAboutSides = () => announcements.findLast((text) => text.includes('You are typing'));
  const focusName = () => document.activeElement?.getAttribute('aria-label');
  await enter('fault split 1,2,3 | 4,5');
  await advanceBy(100_000);
  await act(async () => page.querySelector<HTMLElement>('[data-action="side-consoles"]')?.click());
  const minority = 'client 1 at n4, on side B, which has no majority';
  const majority = 'client 2 at n1, on side A, which has the majority';
  await expect.poll(lastAboutSides).toBe(`The other console is ${majority}. You are typing in ${minority}.`);
  expect(focusName()).toBe('etcdctl, n4, client 1');
  await enter('put a 1');
  await expect.poll(lastAboutSides).toBe(`The other console is ${minority}. You are typing in ${majority}.`);
  expect(focusName()).toBe('etcdctl, n1, client 2');
});

const currentOutput = () => textsOf('[role="log"] > [data-kind]:not([data-quiet], [data-diagnostic])');

it('quiets the output of an earlier command, and folds its hint until a click or the arrow keys', { tags: 'long' }, async () => {
  const hint = () => page.querySelector<HTMLElement>('[data-kind="hint"]');
  await enter('ptu a 1', '');
  const text = hint()?.textContent;
  expect([hint()?.dataset.quiet, hint()?.dataset.folded]).toEqual([undefined, undefined]);
  await enter('version');
  expect(currentOutput().join()).not.toContain('ptu');
  expect([hint()?.dataset.folded, hint()?.textContent]).toEqual(['true', text]);
  for (const isFolded of ['false', 'true']) {
    await act(async () => hint()?.click());
    expect(hint()?.dataset.folded).toBe(isFolded);
  }
  await press('ArrowUp', {}, page.querySelector('[role="log"]') ?? expect.unreachable());
  expect(hint()?.dataset.folded).toBe('false');
});

it('keeps the command that has failed in a paste at full strength', { tags: 'long' }, async () => {
  await enter('version');
  await paste('etcdctl put\netcdctl version\n');
  expect(currentOutput().join()).toContain('Error');
});

it('quiets a watch after other demos, and shows its command again with a new event', { tags: 'long' }, async () => {
  const putElsewhere = async (line: string) => {
    await act(async () => consoles().submit(2, line));
    await advanceBy(200_000);
  };
  await act(async () => {
    consoles().add();
    consoles().activate(1);
  });
  await enter('watch a');
  await advanceBy(200_000);
  await putElsewhere('put a 1');
  expect(currentOutput()).toEqual(['n1 $ watch a', 'PUT', 'a', '1']);
  for (const value of [1, 2, 3]) await putElsewhere(`put b ${value}`);
  expect(currentOutput()).toEqual([]);
  await putElsewhere('put a 2');
  expect(currentOutput()).toEqual(['n1 $ watch a', 'PUT', 'a', '2']);
});

it('opens an earlier hint when its write takes effect, until the next action', { tags: 'long' }, async () => {
  const isQuiet = () => page.querySelector('[data-kind="hint"]')?.hasAttribute('data-quiet');
  const leader = run.frame().members.find(({ role }) => role === 'leader')?.ordinal;
  const others = [1, 2, 3, 4, 5].filter((member) => member !== leader).join();
  for (const line of [`fault stop ${others}`, `put a 1 --endpoints=n${leader}:2379 --command-timeout=100ms`]) {
    await enter(line);
    await advanceBy(150_000);
  }
  await enter(`fault start ${others}`);
  expect(isQuiet()).toBe(true);
  await advanceBy(3_000_000);
  expect(isQuiet()).toBe(false);
  await enter('get a');
  await advanceBy(100_000);
  expect(isQuiet()).toBe(true);
});

it('offers to send a write before the leader stepped down, while the write still waits', { tags: 'long' }, async () => {
  const leader = run.frame().members.find(({ role }) => role === 'leader')?.ordinal ?? 0;
  await enter(`fault isolate ${leader}`);
  await advanceBy(4_000_000);
  await act(async () => consoles().setMember(1, leader));
  await enter('put a 1');
  await advanceBy(50_000);
  expect(textsOf('[data-action="send-earlier"]')).toEqual([ENGLISH.console.sendEarlier]);
  await act(async () => run.seek(run.live() - 1_000));
  expect(textsOf('[data-action="send-earlier"]')).toEqual([]);
});
