/** The commands that act on the current cluster, taken from the quick actions and from the menus of members and links. */
import type { Messages } from '../../../i18n/index.ts';
import { isPresent, type MemberFrame } from '../../../view/index.ts';
import { isOffered, isQuickActionOffered } from '../../core/actions/offeredActions.ts';
import { frameAfterPending } from '../../core/run/frameAfterPending.ts';
import { type ActionBarItem, actionBarItems } from '../../regions/headline/actionBarItems.ts';
import { press, textsOf } from '../../regions/headline/QuickActions.tsx';
import type { StageMenuItem } from '../../regions/stage/menus/MenuPopover.tsx';
import { linkMenuItems, type MemberMenuContext, memberMenuItems } from '../../regions/stage/menus/menuItems.ts';
import type { PageCommand, PageCommandContext } from './command.ts';

/** An item of a stage's menu, or a disabled stand-in for one. */
type Item = Pick<StageMenuItem, 'id' | 'text'> & Partial<StageMenuItem>;

export function quickActionCommands(context: PageCommandContext): readonly PageCommand[] {
  const { app, messages } = context;
  const { challengeActions } = app.pageState.getState();
  const items = actionBarItems(app.runs.getState().run.drawnFrame());
  const has = (type: ActionBarItem['type']) => items.some((item) => item.type === type);
  const { reasons } = messages.commands;

  function commandOf(
    item: ActionBarItem,
    disabledReason: string | undefined = item.obstacle && messages.chrome[item.obstacle],
  ): PageCommand | false {
    const run = () => {
      // Cutting continues on the stage.
      app.arrangement.dispatch(item.type === 'cut' ? { type: 'showRegion', region: 'stage' } : { type: 'set', phoneTab: 'stage' });
      press(item, app);
    };
    const text = textsOf(messages, item)[0];
    return isQuickActionOffered(item.type, challengeActions) && { id: item.type, text, disabledReason, run };
  }

  // Starting or resuming a member is one of that member's commands.
  const shown = items.filter(({ type }) => type !== 'start' && type !== 'resume');
  return [
    ...shown.map((item) => commandOf(item)),
    !has('heal') && commandOf({ type: 'heal', what: 'links' }, reasons.nothingCut),
    !has('startAll') && commandOf({ type: 'startAll' }, has('start') ? undefined : reasons.nothingToStart),
  ].filter((command) => command !== false);
}

/** The items of each member's menu that concern that member. */
export function memberCommands(context: PageCommandContext): readonly PageCommand[] {
  const menu = menuContextOf(context);
  const isIncluded = ({ id }: Item) => id !== 'addLearner' && id !== 'addMember';
  return membersOf(menu).flatMap((member) =>
    withDisabled(memberMenuItems(member, menu).flat(), memberToggles(member, menu, context.messages))
      .filter(isIncluded)
      .flatMap((item) => commandsOf(context, item, [member])),
  );
}

export function linkCommands(context: PageCommandContext): readonly PageCommand[] {
  const menu = menuContextOf(context);
  const members = membersOf(menu);
  const pairs = members.flatMap((a, i) => members.slice(i + 1).map((b) => [a, b] as const));
  return pairs.flatMap(([a, b]) =>
    withDisabled(linkMenuItems(a.ordinal, b.ordinal, menu).flat(), linkToggles(context.messages)).flatMap((item) =>
      commandsOf(context, item, [a, b]),
    ),
  );
}

/** A menu shows either a fault or its repair. The palette lists the other one too, as disabled. */
function withDisabled(shown: readonly Item[], toggles: readonly Item[]): readonly Item[] {
  return [...shown, ...toggles.filter(({ id }) => !shown.some((item) => item.id === id))];
}

/** Each fault and repair of a member, with the reason why its menu may lack it. */
function memberToggles(member: MemberFrame, menu: MemberMenuContext, { chrome, stage, commands }: Messages): readonly Item[] {
  const { name, health, isDestroyed } = member;
  const { reasons } = commands;
  const notRunning = stage.reason.notRunning(name);
  const isAlone = membersOf(menu).length === 1;
  return [
    { id: 'stop', text: stage.stop(name), disabledReason: notRunning },
    { id: 'start', text: stage.start(name), disabledReason: isDestroyed ? reasons.destroyed(name) : reasons.running(name) },
    { id: 'pause', text: stage.pause(name), disabledReason: health === 'up' ? reasons.paused(name) : notRunning },
    { id: 'resume', text: stage.resume(name), disabledReason: reasons.notPaused(name) },
    { id: 'isolate', text: stage.isolate, disabledReason: isAlone ? chrome.tooFewMembers : reasons.isolated(name) },
    { id: 'rejoin', text: stage.rejoin, disabledReason: reasons.notIsolated(name) },
  ];
}

function linkToggles({ stage, commands: { reasons } }: Messages): readonly Item[] {
  return [
    { id: 'cut', text: stage.cutBothWays, disabledReason: reasons.linkCut },
    { id: 'heal', text: stage.heal, disabledReason: reasons.linkNotCut },
  ];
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
function commandsOf({ app, messages }: PageCommandContext, item: Item, members: readonly MemberFrame[]): PageCommand[] {
  if (!isOffered(item.id, app.pageState.getState().challengeActions)) return [];
  const names = members.map(({ name }) => name);
  const offered = item.choice?.members ?? [];
  const offer = item.choice?.actionFor(offered.map(({ ordinal }) => ordinal));
  const { withSubject } = messages.commands;
  return [
    {
      id: [item.id, ...names].join('-'),
      text: names.every((name) => item.text.includes(name)) ? item.text : withSubject(names.join(' – '), item.text),
      note: offer === undefined ? item.note : withSubject(offer.text, offer.note),
      disabledReason: item.disabledReason,
      run: () => (offer?.act ?? item.act)?.(),
    },
  ];
}
