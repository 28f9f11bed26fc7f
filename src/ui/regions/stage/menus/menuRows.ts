/**
 * Chooses the rows of a menu: those that are offered, those of a member that go under More, and those that stay while it is open.
 */
import type { MemberFrame } from '../../../../view/index.ts';
import type { ActionKind } from '../../../../workers/index.ts';
import { isOffered } from '../../../core/actions/offeredActions.ts';
import type { ChallengeActions } from '../../../core/stores/pageState.ts';
import type { StageMenuItem } from './MenuPopover.tsx';
import { memberLinkItems } from './memberLinkItems.ts';
import type { MenuContext } from './menuContext.ts';
import { type MemberMenuContext, memberMenuItems } from './menuItems.ts';

type Groups = readonly (readonly StageMenuItem[])[];

/** Including More. */
const MAX_ROWS = 8;
/** The ids of the items that come first in a member's menu. */
const MAIN_IDS = ['stop', 'start', 'pause', 'resume', 'isolate', 'rejoin', 'move', 'elections', 'first', 'put'];
const ELECTION_IDS = ['first', 'timeout', 'split-vote'];
/** The kinds of action that those items cover. */
const MAIN_KINDS: readonly ActionKind[] = ['stop', 'start', 'pause', 'cut', 'heal', 'first', 'write'];

/** Without the items that a lesson or challenge does not offer, and the groups and submenus that are then empty. */
export function offeredItems(groups: Groups, challenge: ChallengeActions | undefined): Groups {
  return groups
    .map((items) =>
      items
        .map((item) => (item.submenu === undefined ? item : { ...item, submenu: offeredItems(item.submenu, challenge) }))
        .filter(({ id, submenu }) => isOffered(id, challenge) && submenu?.length !== 0),
    )
    .filter(({ length }) => length > 0);
}

/**
 * The main items, then those for any other kind of action that a challenge allows, then Inspect, as far as they fit. More has the
 * rest.
 */
export function memberMenu(member: MemberFrame, context: MemberMenuContext, challenge: ChallengeActions | undefined): Groups {
  const [faults = [], ...others] = memberMenuItems(member, context);
  const offered = offeredItems([[...faults, ...memberLinkItems(member, context)], ...others], challenge);
  // An example on given logs begins with an election timeout, so that one has a row of its own.
  const ownRowIds = context.run.scenario.logs !== undefined && challenge === undefined ? ['timeout'] : [];
  const groups = offered.map((group) => withElectionSubmenu(group, ownRowIds, context));
  const items = groups.flat();
  const allowed = challenge?.allowed.filter((kind) => !MAIN_KINDS.includes(kind)) ?? [];
  // An item without a kind is always offered.
  const isNeeded = ({ id, submenu = [] }: StageMenuItem): boolean =>
    isOffered(id, { allowed: [] }) ? submenu.flat().some(isNeeded) : isOffered(id, { allowed });
  const withId = (id: string) => items.filter((item) => item.id === id);
  const rows = [
    ...new Set([...[...ownRowIds, ...MAIN_IDS].flatMap(withId), ...items.filter(isNeeded), ...withId('inspect')]),
  ].slice(0, MAX_ROWS - 1);
  const submenu = groups.map((group) => group.filter((item) => !rows.includes(item)));
  const more: StageMenuItem = { id: 'more', text: context.messages.moreActions, icon: 'more', fault: false, act() {}, submenu };
  return offeredItems([rows, [more]], challenge);
}

/** The ways to start an election stand together. One alone needs no submenu. */
function withElectionSubmenu(
  group: readonly StageMenuItem[],
  ownRowIds: readonly string[],
  { messages }: MenuContext,
): readonly StageMenuItem[] {
  const nested = group.filter(({ id }) => ELECTION_IDS.includes(id) && !ownRowIds.includes(id));
  if (nested.length < 2) return group;
  const others = group.filter((item) => !nested.includes(item));
  return [...others, { id: 'elections', text: messages.elections, icon: 'timer', fault: false, act() {}, submenu: [nested] }];
}

/**
 * The rows that a menu opened with, in their current state. A row whose action is gone stays in its place, disabled, so that a
 * click never hits another action. New actions wait until the menu is opened again.
 */
export function heldRows(opened: Groups, current: Groups, { messages, actions }: MenuContext): Groups {
  const flatten = (groups: Groups): StageMenuItem[] => groups.flat().flatMap((item) => [item, ...flatten(item.submenu ?? [])]);
  const items = flatten(current);
  const reason = messages.reason.gone;
  const hold = (groups: Groups): Groups =>
    groups.map((group) =>
      group.map(({ id, text, icon, fault, submenu }) => {
        if (submenu !== undefined) return { id, text, icon, fault, act() {}, submenu: hold(submenu) };
        const item = items.find((other) => other.id === id && other.text === text);
        if (item === undefined)
          return { id, text, icon, fault, note: reason, disabledReason: reason, act: () => actions.refuse(reason) };
        return { ...item, note: item.disabledReason ?? item.note };
      }),
    );
  return hold(opened);
}
