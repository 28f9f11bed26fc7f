/** The live page's console: one etcdctl session against the real cluster. */

import { type KeyboardEvent, useEffect, useLayoutEffect, useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import { useStore } from 'zustand/react';
import { utf8Decode, utf8Encode } from '../../../base/index.ts';
import {
  type CompletionData,
  createShell,
  EMPTY_COMPLETION_DATA,
  type HelpKey,
  type Hint,
  isLogOrProgressLine,
  keyRange,
  type MultilineShell,
  rangeRequest,
  type SessionState,
  withMultilineInput,
} from '../../../console/index.ts';
import { describeHelp, type Messages } from '../../../i18n/index.ts';
import { createScripts } from '../../../shell/index.ts';
import { FillPromptContext } from '../../components/proposal/ProposedCommand.tsx';
import { useMessages } from '../../core/appContext.tsx';
import { download } from '../../core/files/downloadFile.ts';
import { InputLine, isInterrupt } from '../../regions/console/InputLine.tsx';
import lines from '../../regions/console/output/Scrollback.module.css';
import { hangingIndent, lineFormat, lineTranslation, ScrollbackLine } from '../../regions/console/output/ScrollbackLine.tsx';
import { placeholderOf } from '../../regions/console/placeholder.ts';
import { SuggestionRow } from '../../regions/console/prompt/SuggestionRow.tsx';
import { useLineEditor } from '../../regions/console/prompt/useLineEditor.ts';
import { selectFirstPlaceholder } from '../../regions/console/selectPlaceholder.ts';
import styles from './LivePage.module.css';
import { limitScrollback } from './limitScrollback.ts';
import type { LiveCluster, LiveClusterProps } from './liveCluster.ts';
import { sendRequest } from './sendRequest.ts';

/** The hints about command syntax. All others explain the simulated cluster and are hidden here. */
const SYNTAX_HINTS: ReadonlySet<Hint['code']> = new Set<Hint['code']>([
  'unset',
  'unknownCommand',
  'unknownFlag',
  'dashValue',
  'usage',
  'memberId',
  'meant',
  'decimalId',
  'noTimeLimit',
  'endsByInterrupt',
  'unclosedQuote',
  'trailingBackslash',
  'unsupportedShell',
  'endless',
  'nothingRan',
  'leftOut',
  'interrupted',
  'unread',
  'oldApi',
  'newerApi',
  'lookalike',
  'powerShell',
  'dropped',
  'txnCompare',
  'txnTarget',
  'txnEmptyLine',
  'txnOperation',
  'txnEnd',
  'txnLookalike',
  'txnHeading',
  'txnComment',
  'txnSketch',
  'placeholder',
  'noSuchKey',
]);
/** Maximum number of keys fetched for Tab completion. */
const MAX_COMPLETION_KEYS = 100;
/** The scrollback follows new output while it is scrolled to within this many px of the bottom. */
const FOLLOW_THRESHOLD_PX = 24;

export function LiveConsole({ live }: LiveClusterProps) {
  const allMessages = useMessages();
  const messages = allMessages.live.prompt;
  const { shell, session, begun } = useShell(live, allMessages);
  const input = useRef<HTMLInputElement>(null);
  const log = useRef<HTMLDivElement>(null);
  const atEnd = useRef(true);
  const endpoints = useStore(live.connection, ({ info }) => info?.endpoints) ?? [];
  const editor = useLineEditor({
    inputRef: input,
    tab: { session, begun },
    shell,
    source: {
      known: { ...EMPTY_COMPLETION_DATA, endpoints },
      scope: '',
      version: '',
      lookUp: ({ prefix }) => fetchCompletions(live, prefix),
    },
    // A lookup is a request to the real cluster.
    isAutomatic: false,
  });

  // biome-ignore lint/correctness/useExhaustiveDependencies: scrolls whenever the lines change
  useLayoutEffect(() => {
    if (log.current !== null && atEnd.current) log.current.scrollTop = log.current.scrollHeight;
  }, [session.lines]);

  const fill = (line: string) => {
    flushSync(() => shell.edit(line));
    if (input.current !== null) selectFirstPlaceholder(input.current);
  };
  const onKeyDown = (event: KeyboardEvent) => {
    if (!isInterrupt(event) || event.defaultPrevented) return;
    event.preventDefault();
    shell.interrupt();
  };
  const [isTyping, setTyping] = useState(false);
  return (
    <section
      className={styles.console}
      aria-label={allMessages.live.parts.console}
      data-typing={isTyping || undefined}
      onFocus={({ target }) => setTyping(target instanceof HTMLInputElement)}
      onBlur={() => setTyping(false)}
      onKeyDown={onKeyDown}
    >
      <div
        ref={log}
        className={lines.lines}
        role="log"
        aria-label={messages.output}
        // biome-ignore lint/a11y/noNoninteractiveTabindex: a region that scrolls must be reached by the keyboard
        tabIndex={0}
        onScroll={({ currentTarget: { scrollTop, scrollHeight, clientHeight } }) => {
          atEnd.current = scrollHeight - clientHeight - scrollTop < FOLLOW_THRESHOLD_PX;
        }}
      >
        {session.lines.length === 0 && <p className={lines.empty}>{messages.empty}</p>}
        {limitScrollback(session.lines)
          .filter((line) => line.kind !== 'hint' || SYNTAX_HINTS.has(line.hint.code))
          .filter((line) => line.kind !== 'exit' || line.exit.signal !== undefined)
          .map((line) => (
            <div
              key={line.number}
              className={lines.line}
              data-kind={line.kind}
              translate={lineTranslation(line)}
              data-form={lineFormat(line)}
              data-diagnostic={line.kind === 'stderr' && isLogOrProgressLine(line.text) ? 'complete' : undefined}
              style={hangingIndent(line)}
            >
              <FillPromptContext value={session.running === undefined && begun === '' ? fill : undefined}>
                <ScrollbackLine line={line} prompt="$ " lines={session.lines} />
              </FillPromptContext>
            </div>
          ))}
      </div>
      {editor.isListed && <SuggestionRow editor={editor} />}
      <div className={styles.line}>
        <span aria-hidden="true">{begun !== '' ? '>' : session.running === undefined ? '$' : '·'}</span>
        <InputLine
          editor={editor}
          label={messages.label}
          above={undefined}
          placeholder={placeholderOf(allMessages, { session, begun }, 'live', 'name', true)}
          onOpen={() => {
            atEnd.current = true;
          }}
          suggestsOnTab={false}
        />
        {session.running !== undefined && (
          <button
            type="button"
            className={styles.stop}
            aria-label={allMessages.console.stopLabel}
            onClick={() => shell.interrupt()}
          >
            {allMessages.console.stop}
          </button>
        )}
      </div>
    </section>
  );
}

function useShell(live: LiveCluster, messages: Messages): { shell: MultilineShell; session: SessionState; begun: string } {
  const latestMessages = useRef(messages);
  latestMessages.current = messages;
  const [instance] = useState(() => {
    let notify: () => void = () => undefined;
    let begun = '';
    const baseShell = createShell(
      live.consoleTarget,
      live.connection.getState().info?.endpoints ?? [],
      {
        helpTexts: (key: HelpKey) => describeHelp(latestMessages.current, key),
        save: download,
        scripts: createScripts(),
        timestampOf: (at) => new Date(at / 1_000).toISOString().replace('Z', `${String(at % 1_000).padStart(3, '0')}Z`),
        isReal: true,
      },
      () => notify(),
    );
    const shell = withMultilineInput(baseShell, {
      onPendingLines(text) {
        begun = text;
        notify();
      },
    });
    const listen = (listener: () => void) => {
      notify = listener;
    };
    return { shell, begun: () => begun, listen };
  });
  const [, forceRender] = useState({});
  useEffect(() => {
    instance.listen(() => forceRender({}));
    return () => instance.shell.end();
  }, [instance]);
  return { shell: instance.shell, session: instance.shell.state(), begun: instance.begun() };
}

async function fetchCompletions({ connection, target }: LiveCluster, prefix: string): Promise<Pick<CompletionData, 'keys'>> {
  const { key, rangeEnd } = keyRange(utf8Encode(prefix), true, false, '');
  const request = { ...rangeRequest(key, rangeEnd), keysOnly: true, limit: MAX_COMPLETION_KEYS };
  const outcome = await sendRequest(target, connection.getState().info?.endpoints ?? [], request);
  return { keys: outcome.ok ? outcome.response.kvs.map((kv) => utf8Decode(kv.key)) : [] };
}
