/** Buttons beside the console's input: on-screen Ctrl-C and Ctrl-D, back to live, and a switch away from a removed member. */

import { wantsInput } from '../../../console/index.ts';
import { Button } from '../../components/Button.tsx';
import { useApp, useMessages } from '../../core/appContext.tsx';
import type { ConsoleStore, ConsoleTab } from '../../core/consoles/consoles.ts';
import { useArrangement } from '../../core/hooks.ts';
import { useKeyHints } from '../../core/keyboard/singleKeyShortcuts.ts';
import styles from './CommandLine.module.css';

interface LineButtonsProps {
  readonly tab: ConsoleTab;
  readonly store: ConsoleStore;
  readonly open: boolean;
  readonly atLive: boolean;
  /** A member to use instead, if the session's member has been removed. */
  readonly replacement: { readonly member: number; readonly name: string } | undefined;
  /** Returns the focus to the input. */
  readonly onDone: () => void;
}

export function LineButtons({ tab, store, open, atLive, replacement, onDone }: LineButtonsProps) {
  const { keysOf } = useKeyHints();
  const messages = useMessages().console;
  const { runs } = useApp();
  // Such a console has not had the focus yet, so keys go to the page's shortcuts.
  const isOpenByDefault = useArrangement((shown) => shown.isConsoleOpenByDefault);
  const shell = store.getState().shell(tab.client);
  const button = (text: string, act: () => void, label?: string) => (
    <Button
      aria-label={label}
      onClick={() => {
        act();
        onDone();
      }}
    >
      {text}
    </Button>
  );
  // The top bar or the playback bar has the same button.
  if (!atLive)
    return (
      open && (
        <Button className={styles.back} onClick={() => runs.getState().run.backToLive()}>
          {messages.backToLive}
        </Button>
      )
    );
  if (tab.begun !== '') return button(messages.stop, () => shell?.interrupt(), messages.discardLabel);
  if (tab.session.running !== undefined)
    return (
      <>
        {wantsInput(tab.session) && button(messages.endInput, () => shell?.endOfInput(), messages.endInputLabel)}
        {button(messages.stop, () => shell?.interrupt(), messages.stopLabel)}
      </>
    );
  if (replacement !== undefined)
    return button(messages.connectTo(replacement.name), () => store.getState().setMember(tab.client, replacement.member));
  return (open && !isOpenByDefault) || keysOf('/') === undefined ? undefined : (
    <span className={styles.keyHint} aria-hidden="true">
      <kbd translate="no">/</kbd> {messages.toType}
    </span>
  );
}
