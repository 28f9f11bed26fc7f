/** The etcdctl console below the stage: session tabs, the input line and a collapsible scrollback. */
import { type KeyboardEvent, useCallback, useEffect, useId, useRef, useState } from 'react';
import { ResizeHandle } from '../../components/ResizeHandle.tsx';
import { useMessages } from '../../core/appContext.tsx';
import { PHONE, useFrame, useMedia, useRun, useRunState, useStageTool } from '../../core/hooks.ts';
import { AccessoryKeys } from './AccessoryKeys.tsx';
import { CommandLine } from './CommandLine.tsx';
import { applyCompletion, type CompletionList, Completions } from './Completions.tsx';
import styles from './ConsolePane.module.css';
import { ConsoleToolbar } from './ConsoleToolbar.tsx';
import { EndpointStatus } from './EndpointStatus.tsx';
import { isInterrupt } from './InputLine.tsx';
import { Scrollback } from './Scrollback.tsx';
import { SlowPlaybackNotice } from './SlowPlaybackNotice.tsx';
import { useConsoles } from './useConsoles.ts';
import { useMemberSummaries } from './useMemberSummaries.ts';
import { usePromptHandle } from './usePromptHandle.ts';
import { useSheetHeight } from './useSheetHeight.ts';

export function ConsolePane() {
  const messages = useMessages().console;
  const run = useRun();
  const { store, consoles } = useConsoles();
  const { tabs, active, open } = consoles;
  const tab = tabs.find((each) => each.client === active) ?? tabs[0];
  const phone = useMedia(PHONE);
  const atLive = useRunState((state) => state.atLive);
  const until = useFrame((frame) => (run.state().atLive ? Number.POSITIVE_INFINITY : frame.time));
  const standings = useMemberSummaries();
  const input = useRef<HTMLInputElement>(null);
  const root = useRef<HTMLElement>(null);
  const [offer, setOffer] = useState<CompletionList | undefined>(undefined);
  const id = useId();

  usePromptHandle(store, input);
  useSheetHeight(root, phone && open);

  const collapse = useCallback(() => {
    store.getState().setOpen(false);
    input.current?.blur();
  }, [store]);

  // The Cut and Split tools need the whole stage, so they collapse the console.
  const mode = useStageTool((verbs) => verbs.mode);
  useEffect(() => {
    if (mode !== 'none') collapse();
  }, [mode, collapse]);

  if (tab === undefined) return undefined;
  const shell = store.getState().shell(tab.client);
  const standing = standings[tab.member - 1];
  const name = standing?.name ?? `n${tab.member}`;
  const begunId = `${id}-begun`;
  // Completions expire when the input changes.
  const currentOffer = offer?.client === tab.client && offer.text === tab.session.input ? offer : undefined;

  const pick = ({ text, completion }: CompletionList, candidate: string): void => {
    const line = applyCompletion({ text, from: completion.to, to: completion.to }, { ...completion, candidates: [candidate] });
    shell?.edit(line.text);
    input.current?.focus();
  };

  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.key === 'Escape' && currentOffer !== undefined) {
      event.stopPropagation();
      setOffer(undefined);
    } else if (event.key === 'Escape' && open) {
      event.stopPropagation();
      collapse();
    } else if (isInterrupt(event) && !event.defaultPrevented) {
      // Ctrl-C also works with the focus on a tab or the scrollback, as in a terminal.
      event.preventDefault();
      shell?.interrupt();
    } else if (isTypedIntoLog(event)) {
      // Typing in the scrollback goes to the input instead of triggering page shortcuts.
      event.stopPropagation();
      input.current?.focus();
    }
  };

  return (
    <section
      ref={root}
      className={styles.console}
      aria-label={messages.sessions}
      data-region="prompt"
      data-open={open || undefined}
      data-busy={(atLive && tab.session.running !== undefined) || undefined}
      data-past={!atLive || undefined}
      onKeyDown={onKeyDown}
    >
      {open && !phone && <ResizeHandle region="console" side="top" />}
      <ConsoleToolbar
        store={store}
        tabs={tabs}
        active={tab.client}
        open={open}
        standings={standings}
        panel={id}
        onPick={() => requestAnimationFrame(() => input.current?.focus())}
        onCollapse={collapse}
      />
      <div className={styles.panel} role="tabpanel" id={id} aria-labelledby={`${id}-${tab.client}`}>
        {phone && open && <EndpointStatus standing={standing} member={tab.member} />}
        {open && (
          <Scrollback
            key={tab.client}
            tab={tab}
            names={standings.map((each) => each.name)}
            until={until}
            begunId={begunId}
            label={messages.output(name)}
          />
        )}
        {open && <SlowPlaybackNotice session={tab.session} />}
        {currentOffer !== undefined && (
          <Completions
            completion={currentOffer.completion}
            max={phone ? 10 : 24}
            onPick={(candidate) => pick(currentOffer, candidate)}
          />
        )}
        <CommandLine
          inputRef={input}
          store={store}
          tab={tab}
          open={open}
          standings={standings}
          name={name}
          begunId={begunId}
          onOffer={setOffer}
        />
        {phone && open && <AccessoryKeys inputRef={input} shell={shell} />}
      </div>
    </section>
  );
}

/** Whether a letter, with which every command begins, was typed in the scrollback. */
function isTypedIntoLog({ key, target, ctrlKey, metaKey, altKey }: KeyboardEvent): boolean {
  const isLetter = /^[A-Za-z]$/.test(key) && !ctrlKey && !metaKey && !altKey;
  return isLetter && target instanceof Element && target.getAttribute('role') === 'log';
}
