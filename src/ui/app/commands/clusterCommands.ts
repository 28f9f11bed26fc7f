/** The commands that act on the current cluster, taken from the quick actions and from the menus of members and links. */
import { isPresent, type MemberFrame } from '../../../view/index.ts';
import { isOffered, isQuickActionOffered } from '../../core/offeredActions.ts';
import { frameAfterPending } from '../../core/run/frameAfterPending.ts';
import { actionBarItems } from '../../regions/headline/actionBarItems.ts';
import { press, textsOf } from '../../regions/headline/QuickActions.tsx';
import type { StageMenuItem } from '../../regions/stage/menus/MenuPopover.tsx';
import { linkMenuItems, type MemberMenuContext, memberMenuItems } from '../../regions/stage/menus/menuItems.ts';
import type { PageCommand, PageCommandContext } from './command.ts';

export function quickActionCommands({ app, messages }: PageCommandContext): readonly PageCommand[] {
  const { challengeActions } = app.pageState.getState();
  const items = actionBarItems(app.runs.getState().run.drawnFrame()).filter(({ type }) =>
    isQuickActionOffered(type, challengeActions),
  );
  // Starting or resuming a member is one of that member's commands.
  return items
    .filter((item) => item.type !== 'start' && item.type !== 'resume' && (item.type !== 'stop' || item.member !== 0))
    .map((item) => ({
      id: item.type,
      text: textsOf(messages, item)[0],
      run: () => {
        // Cutting continues on the stage.
        app.arrangement.dispatch(
          item.type === 'cut' ? { type: 'showRegion', region: 'stage' } : { type: 'set', phoneTab: 'stage' },
        );
        press(item, app);
      },
    }));
}

/** @param only the id of one item of the member menu; omitted: all items that concern the member itself */
export function memberCommands(context: PageCommandContext, only?: string): readonly PageCommand[] {
  const menu = menuContextOf(context);
  const isIncluded = ({ id }: StageMenuItem) => (only === undefined ? id !== 'addLearner' && id !== 'addMember' : id === only);
  return membersOf(menu).flatMap((member) =>
    memberMenuItems(member, menu)
      .flat()
      .filter(isIncluded)
      .flatMap((item) => commandsOf(context, item, [member])),
  );
}

export function linkCommands(context: PageCommandContext): readonly PageCommand[] {
  const menu = menuContextOf(context);
  const members = membersOf(menu);
  const pairs = members.flatMap((a, i) => members.slice(i + 1).map((b) => [a, b] as const));
  return pairs.flatMap(([a, b]) =>
    linkMenuItems(a.ordinal, b.ordinal, menu)
      .flat()
      .flatMap((item) => commandsOf(context, item, [a, b])),
  );
}

function menuContextOf({ app, messages }: PageCommandContext): MemberMenuContext {
  const { run } = app.runs.getState();
  const { prompt, followedKey } = app.pageState.getState();
  const { actions, inspect } = app;
  const frame = frameAfterPending(run);
  return { frame, messages: messages.stage, actions, run, prompt, followedKey, inspect, onDone: () => {} };
}

function membersOf({ frame }: MemberMenuContext): readonly MemberFrame[] {
  return frame.members.filter(isPresent);
}

/** Names the member or link where the menu item does not. An item that asks for members applies to all that it offers. */
function commandsOf({ app, messages }: PageCommandContext, item: StageMenuItem, members: readonly MemberFrame[]): PageCommand[] {
  if (!isOffered(item.id, app.pageState.getState().challengeActions)) return [];
  const names = members.map(({ name }) => name);
  const offered = item.choice?.members ?? [];
  const offer = item.choice?.actionFor(offered.map(({ ordinal }) => ordinal));
  const { withSubject } = messages.commands;
  return [
    {
      id: [item.id, ...names].join('-'),
      text: names.every((name) => item.text.includes(name)) ? item.text : withSubject(names.join(' – '), item.text),
      note: offer === undefined ? (item.disabledReason ?? item.note) : withSubject(offer.text, offer.note),
      run: offer?.act ?? item.act,
    },
  ];
}
