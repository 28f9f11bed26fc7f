/**
 * The menus, buttons and regions that many specs use, each with its label in one place. Nouns return locators, so that a spec can
 * click, tap or focus them; verbs act by pointer.
 */
import { expect, type FrameLocator, type Locator, type Page } from '@playwright/test';
import { ENGLISH } from '../../src/i18n/index.ts';
import {
  isPanel,
  isStoreDetails,
  isTimeView,
  PANEL_KEYS,
  type PanelId,
  STORE_DETAILS,
  type StoreDetailsId,
  type TimeView,
} from '../../src/ui/core/views/viewIds.ts';
import { ACTIVE_PANE, boxOf, prompt, stageMember } from './helpers.ts';

type Language = 'en' | 'zh';

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name });

// The top bar

export const helpButton = (page: Page) => button(page, /^Help$/);

/** Switches between English and Chinese. */
export async function switchLanguage(page: Page, to: Language): Promise<void> {
  await page.locator('[data-action="language"]').click();
  await expect(page.locator('html')).toHaveAttribute('lang', to === 'en' ? 'en' : 'zh-CN');
  await expect(learnButton(page), 'the texts have loaded').toHaveText(to === 'en' ? /Learn/ : /\p{Script=Han}/u);
}

// The top bar's menus

type MenuName = 'cluster' | 'teach' | 'runs' | 'view' | 'more' | 'moreConsole' | 'views';

export const menuButton = (page: Page | FrameLocator, menu: MenuName) => page.locator(`[data-menu="${menu}"] > button`);
/** @param id of a row in src/ui/app/commands/commandTable.ts */
export const menuItem = (page: Page | FrameLocator, id: string) => page.locator(`[data-choice="${id}"]`);

/** @param path the ids of any submenus, then that of the item */
export async function chooseMenuItem(page: Page, menu: MenuName, ...path: readonly string[]): Promise<void> {
  await menuButton(page, menu).click();
  for (const id of path) await menuItem(page, id).click();
}

export const openClassSetup = (page: Page) => chooseMenuItem(page, 'teach', 'class');
export const chooseClusterSize = (page: Page, members: number) => chooseMenuItem(page, 'cluster', 'size', String(members));
export const connectRealClients = (page: Page) => chooseMenuItem(page, 'cluster', 'outside');

// My runs and branches

export const openMyRuns = (page: Page) => chooseMenuItem(page, 'runs', 'save');
export const savedRunList = (page: Page) => page.getByRole('list', { name: 'Saved runs' });
export const recentRunList = (page: Page) => page.getByRole('list', { name: 'Recent runs' });
export const runNameField = (page: Page) => page.getByRole('textbox', { name: 'Save the current run' });
export const toasts = (page: Page) => page.locator('[data-toasts]');
/** In the toast that offers the run of a closed tab. */
export const recoverButton = (page: Page) => toasts(page).getByRole('button', { name: 'Resume it' });
export const branchList = (page: Page) => page.getByRole('list', { name: 'Branches of this run' });

/** The name under which the tab's run is autosaved. */
export const tabName = (page: Page) => page.evaluate(() => sessionStorage.getItem('etcdscope.tab') ?? '');

// Share

export const openShare = (page: Page) => page.locator('[data-action="send"]').click();
export const linkField = (page: Page) => page.getByRole('textbox', { name: 'Link' });

/** Reads the link from the share dialog, and closes the dialog. */
export async function shareLink(page: Page): Promise<string> {
  await openShare(page);
  const link = await linkField(page).inputValue();
  await page.keyboard.press('Escape');
  return link;
}

// The catalog, lessons and the tutorial

export const learnButton = (page: Page) => page.locator('[data-action="learn"]');
export const leaveLessonButton = (page: Page) => button(page, 'Leave the lesson');
export const backToLessonButton = (page: Page) => button(page, 'Back to the lesson');

/** On a phone, a lesson hides the menus, tabs and playback. */
export async function showAllControls(page: Page): Promise<void> {
  const toggle = page.locator('[data-action="allControls"][aria-expanded="false"]');
  if (await toggle.isVisible()) await toggle.click();
}

export async function openCatalogSection(page: Page, section: string): Promise<void> {
  await showAllControls(page);
  await learnButton(page).click();
  await page.locator(`dialog [data-section="${section}"]`).click();
}

/** Expands the three groups of Learn's Practice page. */
export async function showAllPractice(page: Page): Promise<void> {
  for (let group = 0; group < 3; group++) await page.locator('dialog [data-action="showAllRows"]').nth(group).click();
}

/** @param id of a lesson, drill, scene or switch, or practice, mystery or lab */
export async function openFromCatalog(page: Page, id: string): Promise<void> {
  const item = page.locator(`[data-item="${id}"]`);
  const isLesson = /^(intro|L\d+)$/.test(id);
  await openCatalogSection(page, isLesson ? 'all' : 'practice');
  if (!isLesson) await showAllPractice(page);
  await page.locator('dialog').locator(item).click();
}

export const openTutorial = (page: Page) => openCatalogSection(page, 'article');
export const nextTutorialRow = (page: Page) => button(page, 'Next topic').click();

export async function openTutorialRow(page: Page, row: number): Promise<void> {
  await openTutorial(page);
  await page.locator(`[data-item="row-${row}"]`).click();
}

// The quick actions and Undo

/** Selectors, because tests/browsers has no locators. */
export const QUICK_ACTIONS = {
  cutLink: '[data-cluster-action="cut"]',
  faults: '[data-action="faults"]',
  heal: '[data-cluster-action="heal"]',
  put: '[data-cluster-action="put"]',
  resume: '[data-cluster-action="resume"]',
  sendEntry: '[data-cluster-action="send"]',
  split: '[data-cluster-action="split"]',
  start: '[data-cluster-action="start"]',
  startAll: '[data-cluster-action="startAll"]',
  stopLeader: '[data-cluster-action="stop"]',
} as const;

export const actionBar = (page: Page) => page.getByRole('toolbar', { name: ENGLISH.chrome.quickActions, exact: true });
/** Finds the button in either language. The toolbar tells it from an item of a member's menu. */
export const actionButton = (page: Page, action: keyof typeof QUICK_ACTIONS) =>
  page.locator(`[role="toolbar"] ${QUICK_ACTIONS[action]}`).filter({ visible: true });
/** Undoes the latest action on the run. Dialogs have Undo buttons of their own. */
export const undoButton = (page: Page) => page.locator('[data-action="undoLast"]');
/** Beside the quick actions, a toast has this button only for what the undo stack does not hold. */
export const toastUndoButton = (page: Page) => toasts(page).getByRole('button', { name: ENGLISH.chrome.undo });

// The member menu

export const memberMenu = (page: Page, member: number) => page.getByRole('menu', { name: `Actions for n${member}` });

/** A role query is much cheaper inside the open menus than on the whole page. */
const openMenus = (page: Page) => page.locator('[role="menu"]');

/** An item of the open menu of a member. Opens More, unless the item is already shown. */
export async function memberMenuItem(page: Page, name: string): Promise<Locator> {
  const item = openMenus(page).getByRole('menuitem', { name });
  await openMenus(page).getByRole('menuitem').first().waitFor();
  const isAboutElections = /Times out first|election timeout|split vote/.test(name);
  if ((await item.count()) === 0) await menuItem(page, isAboutElections ? 'elections' : 'more').click();
  return item;
}

/** Clicks a member, and then these items of its menu and submenus. */
export async function chooseInMemberMenu(page: Page, member: number, name: string, ...path: readonly string[]): Promise<void> {
  await stageMember(page, member).getByText(`n${member}`, { exact: true }).click();
  await (await memberMenuItem(page, name)).click();
  for (const next of path) await openMenus(page).getByRole('menuitem', { name: next }).click();
}

export const putHereButton = (page: Page) => page.locator('[role="menuitem"][data-cluster-action="put"]');

// Playback

/** The scrubber, or the phone's timeline. */
export const timeline = (page: Page) => page.getByRole('slider', { name: 'Timeline' });
export const maximizeButton = (page: Page, region: string) =>
  page.locator(`[data-maximizable="${region}"] [data-action="maximize"]`);
export const playButton = (page: Page) => button(page, 'Play');
export const backToLiveButton = (page: Page) => button(page, 'Back to live').first();

// Views

type TitledView = PanelId | StoreDetailsId;
type ViewId = 'log' | 'store' | TimeView | TitledView;

const TITLES = { ...ENGLISH.panels.names, ...ENGLISH.storeDetails.names };

/** The controls that open a view on a desktop, in the order in which they are clicked. */
export function viewControls(
  page: Page | FrameLocator,
  id: Exclude<ViewId, StoreDetailsId>,
): readonly [Locator] | readonly [Locator, Locator] {
  if (id === 'log' || id === 'store' || id === 'sequence') return [viewTab(page, id)];
  return [menuButton(page, 'views'), menuItem(page, id)];
}

export const viewTab = (page: Page | FrameLocator, id: ViewId) => page.locator(`[data-switch-to="${id}"]`);

export function viewContent(page: Page, id: ViewId): Locator {
  if (isPanel(id)) return page.locator(`[data-region="panel"][data-panel="${id}"]`);
  if (isStoreDetails(id)) return page.locator(`[data-details="${id}"]`);
  return page.locator(`[data-region="${id === 'timeline' ? 'lanes' : id}"]`);
}

async function toggleView(page: Page, id: ViewId): Promise<void> {
  if (isPanel(id)) return pressShortcut(page, PANEL_KEYS[id].toLowerCase());
  if (isStoreDetails(id)) return pressShortcut(page, String(STORE_DETAILS.indexOf(id) + 1));
  for (const control of viewControls(page, id)) await control.click();
}

/** Opens a view on a desktop, unless it is open, and waits for its content. A phone has {@link phoneTab}. */
export async function openView(page: Page, id: ViewId): Promise<void> {
  await page.locator('[data-starting="false"]').waitFor();
  if (!(await viewContent(page, id).isVisible())) await toggleView(page, id);
  await expect(viewContent(page, id)).toBeVisible();
}

export async function closeView(page: Page, id: TimeView | TitledView): Promise<void> {
  await toggleView(page, isTimeView(id) ? 'log' : id);
  await expect(viewContent(page, id)).toBeHidden();
}

export const panel = (page: Page, id: TitledView) => page.getByRole('region', { name: TITLES[id], exact: true });
export const panelButton = (page: Page, id: TitledView) => page.getByRole('button', { name: TITLES[id], exact: true });
export const phoneTab = (page: Page, name: string) => page.getByRole('tab', { name, exact: true });

/** Presses a page shortcut, with no field focused. */
export async function pressShortcut(page: Page, key: string): Promise<void> {
  await page.evaluate(() => document.activeElement instanceof HTMLElement && document.activeElement.blur());
  await page.keyboard.press(key);
}

/** Presses Tab until the element has the focus, and checks that it is in the viewport. */
export async function tabTo(page: Page, target: Locator, key: 'Tab' | 'Shift+Tab' = 'Tab'): Promise<void> {
  // Resolved once, because a role query after each press is slow.
  const handle = await target.elementHandle();
  for (let presses = 0; presses < 80; presses++) {
    if (await handle?.evaluate((element) => element === document.activeElement)) {
      await expect(target).toBeInViewport();
      return;
    }
    await page.keyboard.press(key);
  }
  throw new Error(`the keyboard does not reach ${target}`);
}

// Dividers

export const divider = (page: Page, region: string) => page.locator(`[data-edge="${region}"]`);

export async function dragDivider(page: Page, region: string, rightPx: number, downPx: number): Promise<void> {
  const box = await boxOf(divider(page, region));
  const x = box.x + 4;
  const y = box.y + 4;
  await page.mouse.move(x, y);
  await page.mouse.down();
  await page.mouse.move(x + rightPx, y + downPx, { steps: 2 });
  await page.mouse.up();
}

// The console

export const endpointButton = (page: Page) => page.locator(`${ACTIVE_PANE} [data-menu="endpoint"] > button`);
export const newSessionButton = (page: Page) => page.locator(ACTIVE_PANE).getByRole('button', { name: ENGLISH.console.add });

export async function openConsole(page: Page): Promise<void> {
  await prompt(page).focus();
  await expect(page.locator(ACTIVE_PANE).getByRole('log')).toBeVisible();
}

export async function closeConsole(page: Page): Promise<void> {
  await prompt(page).press('Escape');
  await expect(page.getByRole('log')).toBeHidden();
}

/** Adds the console of client 2, connected to n2, in place of the active one. */
export async function openSecondConsole(page: Page): Promise<void> {
  await openConsole(page);
  await newSessionButton(page).click();
  await expect(prompt(page)).toBeFocused();
  await chooseEndpoint(page, 'n2');
  await prompt(page).focus();
}

export const MORE_LINES = '[data-action="more-lines"]';
export const moreLinesButton = (page: Page) => page.locator(MORE_LINES);

/** Shows two consoles side by side. The second one takes the input. */
export async function splitConsole(page: Page): Promise<void> {
  await page.keyboard.press('Control+\\');
  await expect(page.locator('[data-pane="right"]')).toBeVisible();
}

export const SIDE_CONSOLES = '[data-action="side-consoles"]';
/** Gives each side of a partition a console. */
export const openSideConsoles = (page: Page) => page.locator(SIDE_CONSOLES).click();

/** Points the active session at another member, through its menu. */
export async function chooseEndpoint(page: Page, name: string): Promise<void> {
  await endpointButton(page).click();
  await openMenus(page)
    .getByRole('menuitemradio', { name: new RegExp(`^${name}\\b`) })
    .click();
}
