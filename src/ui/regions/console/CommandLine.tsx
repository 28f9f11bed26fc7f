/** The console's bottom row: the prompt sign, the input and the buttons beside it. */
import { useWords } from '../../core/appContext.tsx';
import { PHONE, useDesk, useMedia, useRun, useRunState } from '../../core/hooks.ts';
import { type ConsoleStore, type ConsoleTab, unreadError } from '../../core/stores/consoles.ts';
import { InputLine } from './InputLine.tsx';
import { LineButtons } from './LineButtons.tsx';
import type { Offer } from './Completions.tsx';
import styles from './ConsolePane.module.css';
import { placeholderOf } from './placeholder.ts';
import type { Standing } from './RoleGlyph.tsx';
import { useRemoved } from './useRemovedEndpoint.ts';
import { addressesOf } from './useMemberSummaries.ts';

interface CommandLineProps {
  readonly inputRef: React.RefObject<HTMLInputElement | null>;
  readonly store: ConsoleStore;
  readonly tab: ConsoleTab;
  readonly open: boolean;
  readonly standings: readonly Standing[];
  /** Name of the session's member. */
  readonly name: string;
  /** DOM id of the lines entered so far of a multi-line command. */
  readonly begunId: string;
  readonly onOffer: (offer: Offer | undefined) => void;
}

export function CommandLine({ inputRef, store, tab, open, standings, name, begunId, onOffer }: CommandLineProps) {
  const words = useWords();
  const run = useRun();
  const phone = useMedia(PHONE);
  const atLive = useRunState((state) => state.atLive);
  const removed = useRemoved(tab.member);
  const followedKey = useDesk((state) => state.followedKey);
  const isPaused = useRunState((state) => !state.playing);
  const busy = atLive && tab.session.running !== undefined;

  const placeholder = (): string => {
    if (removed !== undefined && atLive && !busy) return phone ? words.console.removedShort : words.console.removed(name);
    const error = open || busy || !atLive ? undefined : unreadError(tab);
    const time = !atLive ? 'past' : isPaused ? 'stands' : 'live';
    return error ?? placeholderOf(words, tab, time, followedKey, phone ? (open ? 'sheet' : 'line') : 'desk');
  };

  return (
    <div className={styles.line}>
      <span className={styles.sign} aria-hidden="true">
        {tab.begun !== '' ? '>' : busy ? '·' : `${name} $`}
      </span>
      <InputLine
        key={tab.client}
        inputRef={inputRef}
        tab={tab}
        shell={store.getState().shell(tab.client)}
        label={words.console.input(name)}
        above={open && tab.begun !== '' ? begunId : undefined}
        placeholder={placeholder()}
        onOpen={() => store.getState().setOpen(true)}
        onOffer={onOffer}
        known={addressesOf(standings)}
        namesOf={(prefix) => run.namesAt(tab.member, run.playhead() + 1, prefix)}
      />
      <LineButtons
        tab={tab}
        store={store}
        open={open}
        atLive={atLive}
        instead={
          removed === undefined || removed.ask === 0
            ? undefined
            : { member: removed.ask, name: standings[removed.ask - 1]?.name ?? '' }
        }
        onDone={() => inputRef.current?.focus()}
      />
    </div>
  );
}
