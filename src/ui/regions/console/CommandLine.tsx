/** A pane's prompt: its sign, the input, the buttons beside it and the suggestions. */

import { deepEqual, keyWord, memberName } from '../../../base/index.ts';
import { membershipStatusOf, modelOf, servingMember } from '../../../view/index.ts';
import { Button } from '../../components/Button.tsx';
import { openTxnForm } from '../../core/actions/openTxnForm.ts';
import { useAnnouncement } from '../../core/announcer/useAnnouncement.ts';
import { useApp, useMessages } from '../../core/appContext.tsx';
import type { ConsoleStore, ConsoleTab } from '../../core/consoles/consoles.ts';
import { unreadError } from '../../core/consoles/sessionLines.ts';
import { useDisclosure } from '../../core/disclosureContext.tsx';
import { useFrame, usePageState, useRun, useRunState, useSettings, useStore } from '../../core/hooks.ts';
import { exampleKeyOf } from '../../core/run/drill.ts';
import { useDrawn } from '../../core/views/drawnContext.ts';
import styles from './CommandLine.module.css';
import type { MemberSummary } from './endpoint/RoleGlyph.tsx';
import { addressesOf } from './endpoint/useMemberSummaries.ts';
import { InputLine } from './InputLine.tsx';
import { InspectButton } from './InspectButton.tsx';
import { LineButtons } from './LineButtons.tsx';
import { MoreLinesButton } from './output/MoreLinesButton.tsx';
import type { OutputScroll } from './output/useOutputScroll.ts';
import { ANY_COMMAND, placeholderOf } from './placeholder.ts';
import { AccessoryKeys } from './prompt/AccessoryKeys.tsx';
import { SuggestionRow, useHasSuggestionRow } from './prompt/SuggestionRow.tsx';
import { useIsTouchForm } from './prompt/touchForm.ts';
import { useClusterNames } from './prompt/useClusterNames.ts';
import { useLineEditor } from './prompt/useLineEditor.ts';
import { usePendingRequest } from './usePendingRequest.ts';

interface CommandLineProps {
  readonly inputRef: React.RefObject<HTMLInputElement | null>;
  readonly store: ConsoleStore;
  readonly tab: ConsoleTab;
  readonly open: boolean;
  readonly summaries: readonly MemberSummary[];
  /** Name of the session's member. */
  readonly name: string;
  /** DOM id of the lines entered so far of a multi-line command. */
  readonly pendingLinesId: string;
  /** Opens or focuses the other pane. Undefined: it is not offered. */
  readonly onSecondPane: (() => void) | undefined;
  readonly scroll: OutputScroll;
}

export function CommandLine({
  inputRef,
  store,
  tab: paneTab,
  open,
  summaries,
  name,
  pendingLinesId,
  onSecondPane,
  scroll,
}: CommandLineProps) {
  const messages = useMessages();
  // With the current input. A session that has just been closed is no longer in the store.
  const tab = useStore(store, ({ tabs }) => tabs.find(({ client }) => client === paneTab.client)) ?? paneTab;
  const run = useRun();
  const isTouch = useIsTouchForm();
  const atLive = useRunState((state) => state.atLive);
  const removed = useRemovedEndpoint(tab.member);
  const followedKey = usePageState((state) => exampleKeyOf(run, state.followedKey));
  // An example would contradict the task, and an arbitrary put could fail a challenge.
  const hasTask = usePageState((state) => state.challengeActions !== undefined || state.lessonView?.phase === 'handedOver');
  const example = hasTask ? ANY_COMMAND : messages.console.example(keyWord(followedKey));
  // A request that has been sent by stepping no longer waits for play.
  const isWaitingForPlay = useRunState((state) => !state.playing && state.waiting.some((action) => action.type === 'call'));
  const isPaused = useFrame(({ faults }) => faults.pausedClients.includes(tab.client));
  const isClockWaiting = useRunState((state) => state.playing && state.isWaitingForTyping === true);
  const { active, postponed, panes, tabs } = store.getState();
  const note =
    postponed?.client === tab.client
      ? messages.console.postponed
      : isClockWaiting && active === tab.client
        ? messages.console.clockWaits
        : '';
  useAnnouncement(postponed?.client === tab.client && messages.console.postponed);
  const busy = atLive && tab.session.running !== undefined;
  // A screen reader does not speak a changed placeholder. A command that the page has entered needs no notice.
  const isTypedHere = inputRef.current === document.activeElement;
  useAnnouncement(busy && isWaitingForPlay && isTypedHere && messages.chrome.onPlay(messages.chrome.waitCall));

  const app = useApp();
  const isPresenting = useSettings((settings) => settings.isPresentationMode);
  const drawn = useDrawn();
  const editor = useLineEditor({
    inputRef,
    tab,
    shell: store.getState().shell(tab.client),
    source: useClusterNames(tab, addressesOf(summaries)),
    isAutomatic: open && (isTouch || (!isPresenting && drawn.prompt === true)),
    onTyping: (isTyping) => run.setTyping(isTyping),
    onTxnForm: () => openTxnForm(app),
  });
  const hasSuggestionRow = useHasSuggestionRow(editor) && open && !isTouch;
  const pending = usePendingRequest(tab.client);
  const { diagnoses } = useDisclosure();

  /** A console that is open by default becomes the user's once they type, so that a smaller window does not close it. */
  const keepOpen = (): void => {
    if (!open || app.arrangement.getState().isConsoleOpenByDefault) store.getState().setOpen(true);
  };

  const placeholder = (): string => {
    if (removed !== undefined && atLive && !busy) return isTouch ? messages.console.removedShort : messages.console.removed(name);
    if (isPaused && busy) return messages.console.pausedPlaceholder;
    const error = open || busy || !atLive ? undefined : unreadError(tab);
    const time = !atLive ? 'past' : isWaitingForPlay ? 'paused' : 'live';
    return error ?? placeholderOf(messages, tab, { time, example, isOpen: open, waiting: pending?.status });
  };

  // Only a short note in a wide pane leaves the command its room.
  const hasNoteRow = open && (postponed?.client === tab.client || (!isTouch && (isPresenting || panes.length > 1)));
  const noteText = note !== '' && <span className={styles.note}>{note}</span>;

  return (
    <div className={styles.prompt} data-surface data-has-suggestions={hasSuggestionRow || undefined}>
      <div className={styles.line} data-busy={busy || undefined}>
        <InputLine
          key={tab.client}
          editor={editor}
          sign={busy ? '' : `${name} $`}
          label={messages.console.input(name, tabs.length > 1 ? messages.clientName(tab.client) : undefined)}
          above={open && tab.begun !== '' ? pendingLinesId : undefined}
          placeholder={placeholder()}
          onOpen={keepOpen}
          suggestsOnTab={open && !editor.isAutomatic && !editor.isListed}
        />
        {!hasNoteRow && noteText}
        {open && <MoreLinesButton scroll={scroll} session={tab.session} />}
        {diagnoses && pending !== undefined && <InspectButton call={pending.call} command={pending.command} showsWhy />}
        {onSecondPane !== undefined && (
          <Button className={styles.second} data-action="second-console" aria-keyshortcuts="Control+\" onClick={onSecondPane}>
            {messages.console.second}
            <kbd translate="no">Ctrl+\</kbd>
          </Button>
        )}
        <LineButtons
          tab={tab}
          store={store}
          open={open}
          atLive={atLive}
          replacement={
            removed === undefined || removed.replacement === 0
              ? undefined
              : { member: removed.replacement, name: memberName(removed.replacement) }
          }
          onDone={() => inputRef.current?.focus()}
        />
      </div>
      {hasNoteRow && noteText}
      {open && isTouch && <AccessoryKeys editor={editor} />}
      {hasSuggestionRow && <SuggestionRow editor={editor} />}
    </div>
  );
}

/** `replacement` is the ordinal of a member to use instead; 0 = none. */
interface RemovedEndpoint {
  readonly replacement: number;
}

/** Undefined while the member belongs to the cluster. */
function useRemovedEndpoint(member: number): RemovedEndpoint | undefined {
  return useFrame((frame) => {
    const endpoint = frame.members[member - 1];
    if (endpoint === undefined || membershipStatusOf(endpoint) !== 'removed') return undefined;
    return { replacement: servingMember(modelOf(frame), 'write', [endpoint])?.ordinal ?? 0 };
  }, deepEqual);
}
