/**
 * Collects every sentence that the page would show for a frame: the headline, Now, the accessibility tree
 * with its islands, member labels and menus, call labels, vote refusals, log cells and console hints.
 */

import { renderToStaticMarkup } from 'react-dom/server';
import { diagnoseHint, settledIndexOf, type UnknownOutcomeHint, withSettledIndex } from '../../src/console/index.ts';
import { ENGLISH, formatHint, formatNow, type Messages } from '../../src/i18n/index.ts';
import { MessagesProvider } from '../../src/ui/core/appContext.tsx';
import { describeCallState } from '../../src/ui/core/format/describeCall.ts';
import { describeCell } from '../../src/ui/regions/log/LogCell.tsx';
import { memberView, roleLabel } from '../../src/ui/regions/stage/members/memberView.ts';
import { type MemberMenuContext, memberMenuItems } from '../../src/ui/regions/stage/menus/menuItems.ts';
import { StageA11y } from '../../src/ui/regions/stage/StageA11y.tsx';
import {
  type CallFrame,
  type EntryText,
  explain,
  type Frame,
  followedKey,
  formatCallFrame,
  isPresent,
  logGrid,
  type MemberFrame,
  nowOf,
  refusalsOf,
  toVoteRejection,
} from '../../src/view/index.ts';
import { headlineText } from './headlineText.ts';

/** The regions that show sentences. */
const PLACES = {
  statement: (frame: Frame, messages: Messages) => sentencesOf(headlineText(explain(frame), messages)),
  now: (frame: Frame, messages: Messages) => formatNow(messages, nowOf(frame)),
  stage: (frame: Frame, messages: Messages) =>
    textsIn(renderToStaticMarkup(<StageTexts frame={frame} messages={messages} />), /<li[ >].*?<\/li>/g),
  call: (frame: Frame, messages: Messages) =>
    frame.calls.flatMap((call) =>
      call.answer === undefined ? [] : `Call ${call.id}: ${describeCallState(frame, call, messages)}`,
    ),
  menu: (frame: Frame, messages: Messages) => frame.members.filter(isPresent).flatMap((member) => menuOf(frame, messages, member)),
  refusal: (frame: Frame, messages: Messages) =>
    frame.members.flatMap((candidate) =>
      refusalsOf(frame, candidate).map((refusal) => messages.headline.refused(toVoteRejection(frame, candidate, refusal))),
    ),
  log: (frame: Frame, messages: Messages) =>
    logGrid(frame, { columns: 2, last: undefined }).groups.flatMap(({ rows }) =>
      rows.flatMap(({ name, cells }) => cells.map((cell) => describeCell(messages, name, cell))),
    ),
  hint: (frame: Frame, messages: Messages) => [
    ...frame.members.filter(isPresent).flatMap(({ name }) => hintsAt(frame, messages, name)),
    ...frame.calls.filter(({ kind }) => kind === 'put').flatMap((call) => outcomeOf(frame, messages, call)),
    ...[...frame.entryOfCall.values()].slice(-3).flatMap((entry) => laterOutcomeOf(frame, messages, entry)),
  ],
};
export type Place = keyof typeof PLACES;
const ALL = Object.keys(PLACES) as readonly Place[]; // the keys of the record above

export function pageSentences(
  frame: Frame,
  places: readonly Place[] = ALL,
  messages = ENGLISH,
): readonly (readonly [Place, string])[] {
  return places.flatMap((place) => PLACES[place](frame, messages).map((sentence) => [place, sentence] as const));
}

function StageTexts({ frame, messages }: { readonly frame: Frame; readonly messages: Messages }) {
  const key = followedKey(frame) ?? '';
  const roleText = (role: Parameters<typeof roleLabel>[0]) => roleLabel(role, messages.stage);
  const members = frame.members.filter(isPresent).map((member) => memberView(frame, member, { key, shaded: false, roleText }));
  return (
    <>
      <MessagesProvider messages={messages}>
        <StageA11y frame={frame} past={false} followedKey={key} />
      </MessagesProvider>
      <ul>
        {members
          .filter((member) => member.roleText !== '')
          .map((member) => (
            <li key={member.ordinal}>
              {member.name}: {member.roleText}
            </li>
          ))}
      </ul>
    </>
  );
}

/** The hints in a member's menu: what an action will do, or why it is unavailable. */
function menuOf(frame: Frame, messages: Messages, member: MemberFrame): readonly string[] {
  const run = { scenario: { checkQuorum: true } };
  const context = { frame, messages: messages.stage, run } as unknown as MemberMenuContext; // nothing is pressed
  return memberMenuItems(member, context)
    .flat()
    .flatMap(({ text, note, disabledReason, choice }) => {
      const offered = choice?.actionFor(choice.members.map(({ ordinal }) => ordinal)).note;
      return [note, disabledReason, offered].flatMap((wording) =>
        wording === undefined ? [] : `${member.name}, ${text}: ${wording}`,
      );
    });
}

/** The hint for a write whose client times out now. */
function outcomeOf(frame: Frame, messages: Messages, call: CallFrame): readonly string[] {
  const refused = { code: 'refused', error: 'timeout' } as const;
  const wording = formatHint(messages, diagnoseHint({ ...frame, calls: [call] }, refused, undefined, call.client));
  return sentencesOf(wording)
    .filter((sentence) => /^The write|^The outcome/.test(sentence))
    .map((sentence) => `${formatCallFrame(call)}: ${sentence}`);
}

/** The current hint for a write that was open earlier. */
function laterOutcomeOf(frame: Frame, messages: Messages, { call, index, term }: EntryText): readonly string[] {
  const hint: UnknownOutcomeHint = { code: 'refused', error: 'timeout', outcome: 'open', open: { call } };
  return sentencesOf(formatHint(messages, withSettledIndex(hint, settledIndexOf(frame, hint))))
    .filter((sentence) => sentence.startsWith('It was later'))
    .map((sentence) => `Entry ${index} of term ${term}: ${sentence}`);
}

/** The hint for a put to this member that got no response in five seconds. */
function hintsAt(frame: Frame, messages: Messages, name: string): readonly string[] {
  const endpoints = [`${name}:2379`];
  const late = diagnoseHint(frame, { code: 'deadline', request: 'put', endpoints, timeout: 5_000_000 }, undefined);
  return sentencesOf(formatHint(messages, late));
}

function textsIn(markup: string, element: RegExp): readonly string[] {
  return (markup.match(element) ?? []).map((one) =>
    one
      .replace(/<[^>]*>/g, '')
      .replaceAll('&#x27;', "'")
      .replaceAll('&amp;', '&')
      .trim(),
  );
}

function sentencesOf(text: string): readonly string[] {
  return text
    .split(/(?<=[.?])(?<!; quorum is \d\.) +(?!To recover)(?=[A-Z\d]|n\d|put |get |del |txn )/)
    .filter((sentence) => sentence !== '');
}
