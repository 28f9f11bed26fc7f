/**
 * Collects every sentence that the page would show for a frame: the headline, the quorum status, the accessibility tree
 * with its islands, member labels and menus, call labels, vote refusals, log cells and console hints.
 */

import { renderToStaticMarkup } from 'react-dom/server';
import { createStore } from 'zustand/vanilla';
import { diagnoseHint, settledIndexOf, type UnknownOutcomeHint, withSettledIndex } from '../../src/console/index.ts';
import { ENGLISH, formatHint, type Messages } from '../../src/i18n/index.ts';
import { AppProvider, type AppServices, MessagesProvider } from '../../src/ui/core/appContext.tsx';
import { describeCallState } from '../../src/ui/core/format/describeCall.ts';
import { createSettings } from '../../src/ui/core/stores/settings.ts';
import { describeCell } from '../../src/ui/regions/log/LogCell.tsx';
import { FactCard } from '../../src/ui/regions/quorum/QuorumStatus.tsx';
import { quorumMessagesFor } from '../../src/ui/regions/quorum/unsafeMessages.ts';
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
  quorumStatusOf,
  refusalsOf,
  toVoteRejection,
} from '../../src/view/index.ts';
import { headlineText } from './headlineText.ts';

/** The only members that these components read. */
const app = { selection: createStore(() => ({})), settings: createSettings(undefined) } as unknown as AppServices;

/** The regions that show sentences. */
const PLACES = {
  statement: (frame: Frame, messages: Messages) => sentencesOf(headlineText(explain(frame), messages)),
  needed(frame: Frame, messages: Messages) {
    const fact = quorumStatusOf(frame);
    const quorum = quorumMessagesFor(messages, frame.unsafe, true);
    const key = JSON.stringify([messages === ENGLISH, fact, frame.unsafe]);
    const wording =
      QUORUM_CARD_TEXTS.get(key) ??
      quorumCardTextsIn(renderToStaticMarkup(<QuorumCard fact={fact} messages={{ ...messages, quorum }} />));
    QUORUM_CARD_TEXTS.set(key, wording);
    return wording;
  },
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

/** Caches the sentences of each status, because most last for many moments and rendering dominates the test's time. */
const QUORUM_CARD_TEXTS = new Map<string, readonly string[]>();

export function QuorumCard({ fact, messages }: { readonly fact: ReturnType<typeof quorumStatusOf>; readonly messages: Messages }) {
  return (
    <AppProvider app={app}>
      <MessagesProvider messages={messages}>
        <FactCard fact={fact} messages={messages.quorum} />
      </MessagesProvider>
    </AppProvider>
  );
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

/** In a log conflict, each entry's text stays in one piece, prefixed with the index. */
function quorumCardTextsIn(markup: string): readonly string[] {
  const texts = textsIn(markup, /<(?:p|h2)[ >].*?<\/(?:p|h2)>/g);
  const [, index] = /^Log conflict at index (\d+)$/.exec(texts[0] ?? '') ?? [];
  return index === undefined ? texts.flatMap(sentencesOf) : texts.slice(1).map((text) => `At ${index}: ${text}`);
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
