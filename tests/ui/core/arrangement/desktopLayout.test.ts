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
  showsStore: false,
  panel: undefined,
  console: 'closed',
  dockView: undefined,
  maximized: undefined,
};
const STORE_STOP = {
  text: 'task',
  showsStore: true,
  drawn: {},
  memberCount: 3,
  storeNeeds: { lines: 5, hasClients: true },
} as const;
const show = { view: 'inspector' } as const;

test.each<[string, Partial<LayoutInput>, Partial<DesktopLayout>]>([
  ['at rest', {}, { grid: 'columns', column: 'log', isCardFolded: false }],
  ['a stop with a few keys', STORE_STOP, { grid: 'storeBelowStage', column: 'store' }],
  ['a stop with many keys', { ...STORE_STOP, storeNeeds: { lines: 12, hasClients: true } }, { grid: 'columns', column: 'store' }],
  ['a stop with a few keys and the prompt', { ...STORE_STOP, drawn: { prompt: true } }, { grid: 'columns' }],
  ['a stop with a few keys on a low projector', { ...STORE_STOP, height: 551, isPresentationMode: true }, { grid: 'columns' }],
  ['a low stop with clients', { ...STORE_STOP, height: 551 }, { grid: 'storeBelowStage' }],
  ['a low stop without clients', { ...STORE_STOP, height: 551, storeNeeds: { lines: 5, hasClients: false } }, { grid: 'columns' }],
  ['the open console', { console: 'open' }, { grid: 'columns', column: 'log', isCardFolded: true }],
  ['two consoles', { console: 'split' }, { grid: 'columns' }],
  ['two consoles on a projector', { console: 'split', isPresentationMode: true }, { grid: 'wideColumn' }],
  ['the same under a panel', { console: 'split', isPresentationMode: true, panel: 'rules' }, { grid: 'wideColumn' }],
  ['the same under the Store', { console: 'split', isPresentationMode: true, showsStore: true }, { grid: 'columns' }],
  ['two consoles beside a task', { console: 'split', text: 'task' }, { grid: 'wideColumn', text: 'task' }],
  ['the same in a narrow window', { console: 'split', text: 'task', width: 1279 }, { grid: 'wideConsole' }],
  ['a task in a narrow window', { text: 'task', width: 999 }, { text: undefined }],
  ['a task in a low window', { text: 'task', width: 900, height: 460 }, { text: 'task', isHeadlineStacked: false }],
  ['a task beside a narrow headline', { text: 'task', width: 1024 }, { text: 'task', isHeadlineStacked: true }],
  ['two consoles in a low window', { console: 'split', width: 900, height: 460 }, { grid: 'wideColumn', column: 'log' }],
  ['the same on a projector', { console: 'split', height: 699, isPresentationMode: true }, { grid: 'wideColumn', column: 'log' }],
  ['the same on a higher projector', { console: 'split', height: 700, isPresentationMode: true }, { grid: 'wideColumn' }],
  [
    'the same under the Store, low',
    { console: 'split', width: 900, height: 460, showsStore: true },
    { grid: 'columns', column: 'store' },
  ],
  ['two consoles in a low, wide window', { console: 'split', width: 1280, height: 551 }, { grid: 'columns', column: 'log' }],
  ['a panel', { panel: 'rules' }, { column: 'log', panels: 'below' }],
  ['a panel and the console', { panel: 'rules', console: 'open' }, { column: 'panel' }],
  ['the same in a tall window', { panel: 'rules', console: 'open', height: 850 }, { column: 'log' }],
  ['a panel and a dock view', { panel: 'rules', dockView: 'events' }, { column: 'panel' }],
  ['a panel in a wide window', { panel: 'rules', console: 'open', width: 1600 }, { column: 'log', panels: 'beside' }],
  ['a panel and the Store', { panel: 'rules', showsStore: true }, { column: 'store', panels: 'beside' }],
  ['the same beside a task', { panel: 'rules', showsStore: true, text: 'task' }, { column: 'store', panels: 'below' }],
  ['a stop about a panel', { panel: 'inspector', subject: subjectOf({ show }) }, { column: 'panel' }],
  ['a stop about a panel and the log', { panel: 'inspector', subject: subjectOf({ show, of: 'log' }) }, { column: 'log' }],
  [
    'a stop about a dock view',
    { subject: subjectOf({ show: { view: 'sequence' } }), dockView: 'sequence' },
    { column: 'view', dockView: undefined },
  ],
  ['a stop without a log', { drawn: {} }, { grid: 'stage', column: undefined }],
  ['the same, taken over', { drawn: { prompt: true } }, { grid: 'columns', column: 'console' }],
  ['a stop with a log', { drawn: { log: true } }, { column: 'largeLog', isLogBelowStage: false }],
  ['a stop with a short log', { drawn: { log: true }, memberCount: 3 }, { grid: 'stage', isLogBelowStage: true }],
  ['a stop with the Store of one member', { drawn: {}, memberCount: 1, showsStore: true }, { column: 'largeStore' }],
  ['one member', { memberCount: 1 }, { grid: 'consoleBelowStage', column: 'log' }],
  ['one member and a panel', { memberCount: 1, panel: 'rules', console: 'open' }, { grid: 'consoleBelowStage', column: 'log' }],
  ['one member and a dock view', { memberCount: 1, dockView: 'events' }, { grid: 'columns', isStageSmall: true }],
  ['one member and two consoles', { memberCount: 1, console: 'split', width: 1100 }, { grid: 'wideConsole', isStageSmall: true }],
  ['one member as the subject', { memberCount: 1, drawn: { prompt: true } }, { grid: 'columns', isStageSmall: false }],
  ['the maximized cluster', { maximized: 'stage', text: 'task' }, { grid: 'stage', text: 'task' }],
  ['the maximized log', { maximized: 'log', panel: 'rules', console: 'open' }, { grid: 'maximized', column: 'log' }],
  ['the maximized dock at a stop', { maximized: 'dock', drawn: {}, dockView: 'events' }, { grid: 'maximized' }],
])('%s', (_, input, expected) => {
  expect(chooseLayout({ ...LAPTOP, ...input })).toMatchObject(expected);
});
