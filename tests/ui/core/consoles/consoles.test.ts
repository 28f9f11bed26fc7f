/**
 * The store of console sessions: clients, members, unread output and failures. Requests go to a fake target that holds them.
 *
 * @module-tag long
 */
import { beforeEach, describe, expect, it } from 'vitest';
import type { ConsoleTarget, TargetCall } from '../../../../src/console/index.ts';
import { freshScenario, SECOND } from '../../../../src/sim/index.ts';
import {
  type ConsoleOptions,
  type ConsoleStore,
  createConsoles,
  onCommandFailure,
  type Sessions,
} from '../../../../src/ui/core/consoles/consoles.ts';
import { initialMembers } from '../../../../src/ui/core/consoles/namedClients.ts';
import { createProgramsInView } from '../../../../src/ui/core/consoles/programsInView.ts';
import { memberAtLine } from '../../../../src/ui/core/consoles/sessionLines.ts';
import { createSceneRun, openInlineRun, put } from '../../inlineRun.ts';

interface PendingCall {
  readonly client: number;
  readonly call: TargetCall;
  readonly answer: (ok: boolean) => void;
  canceled: boolean;
}

let pendingCalls: PendingCall[];
let followed: string[];
let options: ConsoleOptions;
let canSplit: boolean;
let hasRoom: boolean;
let store: ConsoleStore;
/** Continues the sessions in a new store, as a reload does. */
let restore: (part?: Partial<Sessions>) => void;

beforeEach(() => {
  pendingCalls = [];
  followed = [];
  canSplit = true;
  hasRoom = true;
  const target = (client: number): ConsoleTarget => ({
    now: () => 0,
    request(call, onReply) {
      const one: PendingCall = {
        client,
        call,
        canceled: false,
        answer: (ok) =>
          onReply(
            ok
              ? {
                  ok: true,
                  response: {
                    type: 'put',
                    header: { clusterId: '0', memberId: '0', revision: 2, raftTerm: 1 },
                    prevKv: undefined,
                  } as never,
                }
              : { ok: false, error: { code: 'deadlineExceeded' } },
          ),
      };
      pendingCalls.push(one);
      return {
        id: pendingCalls.length,
        cancel() {
          one.canceled = true;
        },
      };
    },
    openStream: () => ({ id: undefined, cancel() {} }),
    sleep: () => ({ id: undefined, cancel() {} }),
  });
  const run = { ...createSceneRun('open'), target };
  let isOpen = false;
  options = {
    followKey: (key: string) => followed.push(key),
    wake: () => {},
    canSplit: () => canSplit,
    programsInView: createProgramsInView(() => hasRoom),
    isOpen: () => isOpen,
    setOpen: (open) => {
      isOpen = open;
    },
    runInNewBranch: () => {},
    save: () => {},
    helpText: () => '',
    shellResetText: () => '',
    firstClient: 1,
  };
  store = createConsoles(run, options);
  restore = (part) => {
    store = createConsoles(run, options, { ...store.getState(), open: isOpen, ...part });
  };
});

const texts = (client: number) =>
  store
    .getState()
    .tabs.find((tab) => tab.client === client)
    ?.session.lines.map((line) =>
      line.kind === 'echo' || line.kind === 'stdout' || line.kind === 'stderr' ? line.text : line.kind,
    );

/** Adds client 2 at n2, in the background. */
function addSecondSession(): void {
  store.getState().add();
  store.getState().setMember(2, 2);
  store.getState().activate(1);
}

it.each([
  [[], 3, [1]],
  [[1, 3], 3, [1]],
  [[2], 3, [1, 2]],
  [[1, 2], 1, [1, 1]],
])('a run that names the clients %j and has %i members starts with sessions at %j', (named, members, expected) => {
  const run = openInlineRun(freshScenario(members, 1), [], 1);
  run.setAnnotations({ ...run.state().annotations, clients: named.map((client) => ({ client, name: { en: 'App', zh: 'App' } })) });
  expect(initialMembers(run)).toEqual(expected);
});

it.each(['You', '你'])(
  'connects a named client other than %s to its member at the playhead, until the user chooses one',
  (student) => {
    const calls = [
      [1, 3],
      [2, 1],
      [2, 3],
    ] as const;
    const journal = calls.map(([client, member], order) => ({
      at: (order + 1) * SECOND,
      order,
      action: { ...put(order + 1, member, 'a', 'b'), client },
    }));
    const run = openInlineRun(freshScenario(3, 1), journal, 4 * SECOND);
    const annotations = {
      ...run.state().annotations,
      clients: [student, 'App'].map((en, at) => ({ client: at + 1, name: { en, zh: en } })),
    };
    const consoles = createConsoles({ ...run, journal: () => journal, state: () => ({ ...run.state(), annotations }) }, options);
    const endpoints = () => consoles.getState().tabs.map(({ member, session }) => `${member} ${session.endpoints}`);
    expect(endpoints()).toEqual(['1 n1:2379', '3 n3:2379']);
    run.seek(2.5 * SECOND);
    expect(endpoints()).toEqual(['1 n1:2379', '1 n1:2379']);
    consoles.getState().setMember(2, 2);
    run.seek(3.5 * SECOND);
    expect(endpoints()).toEqual(['1 n1:2379', '2 n2:2379']);
  },
);

describe('a restored session', () => {
  it.each([
    ['echo hello > notes.txt', 1],
    ['mkdir /tmp/backup', 1],
    ['greet() { echo hello; }', 1],
    ['echo hello | cat; for i in 1 2; do echo $i > /dev/null; done', 0],
    ['echo hello > notes.txt; rm notes.txt', 0],
  ])('after `%s` has %i notices that files and functions are gone', async (line, count) => {
    const finished = new Promise((resolve) => store.subscribe(({ tabs }) => tabs[0]?.session.finished[0] && resolve(undefined)));
    store.getState().submit(1, line);
    await finished;
    restore();
    restore();
    expect(texts(1)?.filter((text) => text === 'said')).toHaveLength(count);
  });
});

describe('sessions', () => {
  it('are one at first, but an unused second one is restored', () => {
    expect(store.getState().tabs).toMatchObject([{ client: 1, member: 1 }]);
    addSecondSession();
    restore();
    expect(store.getState().tabs.map(({ member }) => member)).toEqual([1, 2]);
  });

  it('each have their own client and member', () => {
    addSecondSession();
    store.getState().submit(1, 'put color red');
    store.getState().submit(2, 'get name');
    expect(pendingCalls.map(({ client, call }) => [client, call.endpoints, call.request.type])).toEqual([
      [1, ['n1:2379'], 'put'],
      [2, ['n2:2379'], 'range'],
    ]);
    expect(followed).toEqual(['color', 'name']);
  });

  it('track output that arrived while they were in the background', () => {
    addSecondSession();
    const hasUnseenOutput = () => store.getState().tabs.map((tab) => tab.session.nextLine > tab.seen);
    expect(hasUnseenOutput()).toEqual([false, false]);
    store.getState().submit(1, 'put color red');
    store.getState().activate(2);
    expect(hasUnseenOutput()).toEqual([false, false]);
    pendingCalls[0]?.answer(true);
    expect(hasUnseenOutput()).toEqual([true, false]);
    store.getState().activate(1);
    expect(hasUnseenOutput()).toEqual([false, false]);
    store.getState().submit(2, 'get name');
    store.getState().close(1);
    expect(hasUnseenOutput()).toEqual([false]);
  });

  it('run several lines one after the other', () => {
    store.getState().submit(1, 'put a 1\nput b 2\n');
    expect(pendingCalls).toHaveLength(1);
    pendingCalls[0]?.answer(true);
    expect(pendingCalls).toHaveLength(2);
    expect(texts(1)).toEqual(['put a 1', 'OK', 'put b 2']);
  });

  it('keep the member name in old prompts after the member is changed', () => {
    store.getState().submit(1, 'put a 1');
    pendingCalls[0]?.answer(true);
    store.getState().setMember(1, 4);
    store.getState().submit(1, 'put b 2');
    const tab = store.getState().tabs[0];
    if (tab === undefined) throw new Error('the first tab is there');
    expect(tab.session.lines.map((line) => memberAtLine(tab, line.number))).toEqual([1, 1, 4]);
    expect(pendingCalls[1]?.call.endpoints).toEqual(['n4:2379']);
  });

  it('cancel their command when their tab is closed, and the last one cannot be closed', () => {
    addSecondSession();
    store.getState().submit(1, 'put a 1');
    store.getState().close(1);
    expect(pendingCalls[0]?.canceled).toBe(true);
    expect(store.getState().tabs.map((tab) => tab.client)).toEqual([2]);
    expect(store.getState().active).toBe(2);
    store.getState().close(2);
    expect(store.getState().tabs).toHaveLength(1);
  });

  it('are skipped while waiting or watching when an idle one is requested', () => {
    addSecondSession();
    store.getState().activateIdle(3);
    expect([store.getState().active, store.getState().tabs[0]?.member]).toEqual([1, 3]);
    store.getState().submit(1, 'put a 1');
    store.getState().activateIdle();
    expect([store.getState().active, store.getState().tabs[1]?.member]).toEqual([2, 2]);
    store.getState().submit(2, 'put b 2');
    store.getState().activateIdle(5);
    expect(store.getState().tabs.map((tab) => [tab.client, tab.member])).toEqual([
      [1, 3],
      [2, 2],
      [3, 5],
    ]);
    expect(store.getState().active).toBe(3);
  });

  it('get unique client ids', () => {
    addSecondSession();
    store.getState().add();
    store.getState().close(3);
    store.getState().add();
    expect(store.getState().tabs.map((tab) => tab.client)).toEqual([1, 2, 4]);
    expect(store.getState().active).toBe(4);
  });

  it('stay collapsed on an error, which activates that session and marks it until the console is opened', () => {
    addSecondSession();
    const hasUnseenOutput = () => store.getState().tabs.map((tab) => tab.session.nextLine > tab.seen);
    store.getState().submit(1, 'put a 1');
    pendingCalls.splice(0)[0]?.answer(true);
    expect([options.isOpen(), hasUnseenOutput()]).toEqual([false, [false, false]]);
    store.getState().submit(2, 'put a 1');
    pendingCalls[0]?.answer(false);
    expect(texts(2)).toContain('Error: context deadline exceeded');
    expect([options.isOpen(), store.getState().active, hasUnseenOutput()]).toEqual([false, 2, [false, true]]);
    store.getState().setOpen(true);
    expect(hasUnseenOutput()).toEqual([false, false]);
  });
});

describe('panes', () => {
  /** Such as `1 3 | [2]`: each pane's selected tab first, and the active session in brackets. */
  const layout = () => {
    const { panes, active } = store.getState();
    return panes
      .map(({ clients, shown }) => [shown, ...clients.filter((client) => client !== shown)].join(' '))
      .join(' | ')
      .replace(String(active), `[${active}]`);
  };
  const members = () => store.getState().tabs.map(({ member }) => member);

  it.each([
    ['watch a', true],
    ['etcdctl lock a', true],
    ['elect a me', true],
    ['lease keep-alive 694d77aa9e38260f', true],
    ['lease keep-alive --once 694d77aa9e38260f', false],
    ['put a 1', false],
  ])('keep `%s` in view when an idle session is needed: %s', (line, isKept) => {
    store.getState().submit(1, line);
    expect(store.getState().activateIdle()).toBe(2);
    expect(layout()).toBe(isKept ? '1 | [2]' : '[2] 1');
  });

  it('open on another member, take turns, and merge without ending a command', () => {
    store.getState().setMember(1, 2);
    store.getState().submit(1, 'watch a');
    store.getState().activateOtherPane();
    expect([layout(), members(), options.isOpen()]).toEqual(['1 | [2]', [2, 1], true]);
    store.getState().activateOtherPane();
    expect(layout()).toBe('[1] | 2');
    store.getState().activateOtherPane();
    store.getState().unsplit();
    expect(layout()).toBe('[1] 2');
    expect(store.getState().tabs[0]?.session.running?.line).toBe('watch a');
  });

  it('add a session for the second pane instead of reconnecting one that the user has set up', () => {
    addSecondSession();
    store.getState().setMember(2, 1);
    store.getState().activateOtherPane();
    expect([layout(), members()]).toEqual(['1 2 | [3]', [1, 1, 2]]);
  });

  it('connect the second pane to the majority during a partition', () => {
    store = createConsoles(createSceneRun('partition'), options);
    store.getState().activateOtherPane();
    expect(members()).toEqual([1, 3]);
  });

  it('bring a background watch beside an idle session', () => {
    addSecondSession();
    store.getState().add();
    store.getState().activate(1);
    store.getState().submit(3, 'watch a');
    store.getState().activateOtherPane();
    expect(layout()).toBe('1 2 | [3]');
  });

  describe.each([
    ['a tab', () => store.getState().activate(1), '[1] | 2', '[1] 2'],
    ['+', () => store.getState().add(), '2 1 | [3]', '[3] 1 2'],
    ['a quick action', () => store.getState().activateIdle(), '[1] | 2', '[1] 2'],
    ['a hint’s command', () => store.getState().activateForInput(), '[1] | 2', '[1] 2'],
  ])('when a watch is left by %s', (_way, leave, split, single) => {
    beforeEach(() => {
      store.getState().add();
      store.getState().submit(2, 'watch a');
    });

    it('show both, in the order of their tabs', () => {
      leave();
      expect(layout()).toBe(split);
    });

    it('stay single without room', () => {
      hasRoom = false;
      leave();
      expect(layout()).toBe(single);
    });

    it('stay single once the user has closed the split', () => {
      store.getState().activate(1);
      store.getState().unsplit();
      store.getState().activate(2);
      leave();
      expect(layout()).toBe(single);
    });
  });

  it('split again for a watch that starts after the user has closed the split', () => {
    store.getState().submit(1, 'watch a');
    store.getState().add();
    store.getState().unsplit();
    store.getState().activate(2);
    store.getState().submit(2, 'watch b');
    store.getState().activate(1);
    expect(layout()).toBe('[1] | 2');
  });

  it('open a session in the other pane rather than hide a watch', () => {
    store.getState().activateOtherPane();
    store.getState().submit(2, 'watch a');
    store.getState().add();
    expect(layout()).toBe('[3] 1 | 2');
  });

  it('run other commands in the background while both show a watch', () => {
    store.getState().submit(1, 'watch a');
    store.getState().activateOtherPane();
    store.getState().submit(2, 'watch b');
    expect([store.getState().activateIdle(), store.getState().activateIdle()]).toEqual([3, 3]);
    expect(layout()).toBe('1 | [2] 3');
    store.getState().activateIdle(4);
    expect([layout(), members()]).toEqual(['1 | [3] 2', [1, 2, 4]]);
  });

  it('have their own tabs, and close with the last of them', () => {
    store.getState().activateOtherPane();
    store.getState().add();
    expect(layout()).toBe('1 | [3] 2');
    store.getState().close(3);
    expect(layout()).toBe('1 | [2]');
    store.getState().activate(1);
    store.getState().close(1);
    expect(layout()).toBe('[2]');
  });

  it('count output in the inactive pane as seen, unless the console is collapsed', () => {
    const isUnread = () => store.getState().tabs.map((tab) => tab.session.nextLine > tab.seen)[0];
    store.getState().activateOtherPane();
    store.getState().submit(1, 'put a 1');
    expect(isUnread()).toBe(false);
    store.getState().setOpen(false);
    pendingCalls[0]?.answer(true);
    expect(isUnread()).toBe(true);
    store.getState().setOpen(true);
    expect(isUnread()).toBe(false);
  });

  it('are not split automatically on a phone', () => {
    canSplit = false;
    store.getState().submit(1, 'watch a');
    store.getState().activateIdle();
    expect(layout()).toBe('[2] 1');
  });

  it('are restored as they were, split or not', () => {
    store.getState().activateOtherPane();
    restore();
    expect(layout()).toBe('1 | [2]');
    store.getState().submit(2, 'put a 1');
    store.getState().submit(1, 'watch a');
    store.getState().unsplit();
    restore();
    expect(layout()).toBe('[1] 2');
  });

  it.each([
    [['watch a', 'put a 1'], 1, '[1] | 2'],
    [['watch a', 'put a 1'], 2, '1 | [2]'],
    [['put a 1', 'watch a'], 1, '[1] | 2'],
    [['watch a'], 1, '[1] 2'],
    [['put a 1', 'put a 2'], 2, '[2] 1'],
  ])('are derived for a link or an older record that ran %j, with session %i active', (lines, active, expected) => {
    addSecondSession();
    for (const [at, line] of lines.entries()) store.getState().submit(at + 1, line);
    restore({ active, panes: undefined });
    expect(layout()).toBe(expected);
  });

  it('are derived again if a stored session is missing', () => {
    store.getState().activateOtherPane();
    restore({ tabs: store.getState().tabs.slice(1) });
    expect(layout()).toBe('[2]');
  });
});

describe('a command that fails', () => {
  it('calls its failure callback once', () => {
    const errors: string[] = [];
    onCommandFailure(store, 1, 2, (text) => errors.push(text));
    store.getState().submit(1, 'put a 1');
    store.getState().submit(1, 'put a 2');
    pendingCalls[0]?.answer(false);
    expect(errors).toEqual([]);
    pendingCalls[1]?.answer(false);
    expect(errors).toEqual(['Error: context deadline exceeded']);
    store.getState().submit(1, 'put a 3');
    pendingCalls[2]?.answer(false);
    expect(errors).toHaveLength(1);
  });

  it('is distinguished from one that succeeds', () => {
    const errors: string[] = [];
    onCommandFailure(store, 1, 1, (text) => errors.push(text));
    store.getState().submit(1, 'put a 1');
    pendingCalls[0]?.answer(true);
    expect(errors).toEqual([]);
  });
});
