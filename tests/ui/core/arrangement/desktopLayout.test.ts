/** The choice of the desktop's grid, starting from a laptop's window with five members. */

import { expect, test } from 'vitest';
import { chooseLayout, type DesktopLayout, type LayoutInput } from '../../../../src/ui/core/arrangement/desktopLayout.ts';
import { DEFAULT_DRAWN } from '../../../../src/ui/core/views/drawnParts.ts';
import { subjectOf } from '../../../../src/ui/core/views/subject.ts';

const LAPTOP: LayoutInput = {
  width: 1366,
  height: 657,
  isPresentationMode: false,
  text: undefined,
  drawn: DEFAULT_DRAWN,
  subject: undefined,
  memberCount: 5,
  view: 'log',
  panel: undefined,
  isConsoleOpen: false,
  maximized: undefined,
};
const STORE_STOP = {
  text: 'task',
  view: 'store',
  drawn: {},
  memberCount: 3,
  storeNeeds: { lines: 5, hasClients: true },
} as const;
const show = { view: 'inspector' } as const;

test.each<[string, Partial<LayoutInput>, Partial<DesktopLayout>]>([
  ['at rest', {}, { grid: 'columns', column: 'log', panels: undefined }],
  ['a stop with a few keys', STORE_STOP, { grid: 'storeBelowStage', column: 'store' }],
  ['a stop with many keys', { ...STORE_STOP, storeNeeds: { lines: 12, hasClients: true } }, { grid: 'columns', column: 'store' }],
  ['a stop with a few keys and the prompt', { ...STORE_STOP, drawn: { prompt: true } }, { grid: 'columns' }],
  ['a stop with a few keys on a low projector', { ...STORE_STOP, height: 551, isPresentationMode: true }, { grid: 'columns' }],
  ['a low stop with clients', { ...STORE_STOP, height: 551 }, { grid: 'storeBelowStage' }],
  ['a low stop without clients', { ...STORE_STOP, height: 551, storeNeeds: { lines: 5, hasClients: false } }, { grid: 'columns' }],
  ['the open console', { isConsoleOpen: true }, { grid: 'columns', column: 'log' }],
  ['a time view and the console', { view: 'timeline', isConsoleOpen: true }, { grid: 'columns', column: 'timeline' }],
  ['a task on a laptop', { text: 'task' }, { isLogEnlarged: false }],
  ['a task in a high window', { text: 'task', height: 756 }, { isLogEnlarged: true }],
  ['the same with the list below the log', { text: 'task', height: 756, hasTextBelowLog: true }, { isLogEnlarged: false }],
  ['the same with nine members', { text: 'task', height: 756, memberCount: 9 }, { isLogEnlarged: false }],
  ['a task', { text: 'task', width: 1000 }, { grid: 'columns', text: 'task' }],
  ['a task in a narrow window', { text: 'task', width: 999 }, { text: undefined }],
  ['a task in a low window', { text: 'task', width: 900, height: 460 }, { text: 'task' }],
  ['a panel', { panel: 'rules' }, { column: 'log', panels: 'below' }],
  ['a panel and the console', { panel: 'rules', isConsoleOpen: true }, { column: 'log', panels: 'below' }],
  ['a panel and a time view', { panel: 'rules', view: 'events' }, { column: 'events', panels: 'below' }],
  ['a panel and the Store', { panel: 'rules', view: 'store' }, { column: 'store', panels: 'below' }],
  ['a panel in a low window', { panel: 'rules', height: 599 }, { column: 'panel', panels: 'instead', isLowForPanel: true }],
  ['a panel on a low projector', { panel: 'rules', isPresentationMode: true }, { panels: 'instead' }],
  ['Rules on a projector', { panel: 'rules', isPresentationMode: true, height: 720 }, { panels: 'below' }],
  ['the inspector on a projector', { panel: 'inspector', isPresentationMode: true, height: 720 }, { panels: 'instead' }],
  ['an answer and the log', { panel: 'inspector', hasQuestion: true }, { panels: 'below' }],
  [
    'an answer on a low projector',
    { panel: 'inspector', hasQuestion: true, isPresentationMode: true },
    { column: 'log', panels: 'below', fitsAnswer: true },
  ],
  ['an answer and the Store', { panel: 'inspector', hasQuestion: true, view: 'store' }, { panels: 'instead' }],
  ['a panel in a wide window', { panel: 'rules', width: 1600 }, { column: 'log', panels: 'beside' }],
  ['the same beside a task', { panel: 'rules', width: 1600, text: 'task' }, { column: 'log', panels: 'below' }],
  ['the server log', { panel: 'memberLog' }, { column: 'panel', panels: 'instead' }],
  ['the same in a tall window', { panel: 'memberLog', height: 850 }, { column: 'log', panels: 'below' }],
  ['a stop about a panel', { panel: 'inspector', subject: subjectOf({ show }) }, { column: 'panel' }],
  ['a stop about a panel and the log', { panel: 'inspector', subject: subjectOf({ show, of: 'log' }) }, { column: 'log' }],
  ['a stop with the sequence diagram', { drawn: {}, view: 'sequence' }, { grid: 'columns', column: 'sequence' }],
  ['a stop with the timeline', { drawn: {}, view: 'timeline' }, { grid: 'timelineBelowStage' }],
  ['a stop without a log', { drawn: {} }, { grid: 'stage', column: undefined }],
  ['the same, taken over', { drawn: { prompt: true } }, { grid: 'columns', column: 'console' }],
  ['a stop with a log', { drawn: { log: true } }, { column: 'largeLog', isLogBelowStage: false }],
  ['a stop with a short log', { drawn: { log: true }, memberCount: 3 }, { grid: 'stage', isLogBelowStage: true }],
  ['a stop with the Store of one member', { drawn: {}, memberCount: 1, view: 'store' }, { column: 'largeStore' }],
  ['one member', { memberCount: 1 }, { grid: 'columns', column: 'log' }],
  ['the maximized cluster', { maximized: 'stage', text: 'task' }, { grid: 'stage', text: 'task' }],
  ['the maximized log', { maximized: 'view', panel: 'rules', isConsoleOpen: true }, { grid: 'maximized', column: 'log' }],
  ['the maximized view at a stop', { maximized: 'view', drawn: {}, view: 'events' }, { grid: 'maximized' }],
])('%s', (_, input, expected) => {
  expect(chooseLayout({ ...LAPTOP, ...input })).toMatchObject(expected);
});
