/** The live page's console: one etcdctl session against the real cluster. */

import { useEffect, useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import { utf8Decode, utf8Encode } from '../../../base/index.ts';
import {
  type CompletionData,
  createShell,
  EMPTY_COMPLETION_DATA,
  type HelpKey,
  type Hint,
  keyRange,
  type MultilineShell,
  rangeRequest,
  type SessionState,
  withMultilineInput,
} from '../../../console/index.ts';
import { describeHelp, type Messages } from '../../../i18n/index.ts';
import { createScripts } from '../../../shell/index.ts';
import { FillPromptContext } from '../../components/proposal/ProposedCommand.tsx';
import wholeLines from '../../components/wholeLines.module.css';
import { useMessages } from '../../core/appContext.tsx';
import { linesReadByCommands } from '../../core/consoles/sessionLines.ts';
import { download } from '../../core/files/downloadFile.ts';
import { useStore } from '../../core/hooks.ts';
import { InputLine } from '../../regions/console/InputLine.tsx';
import { HintText } from '../../regions/console/output/HintText.tsx';
import { MoreLinesButton } from '../../regions/console/output/MoreLinesButton.tsx';
import { PendingLines } from '../../regions/console/output/PendingLines.tsx';
import { landmarksOf } from '../../regions/console/output/restingPosition.ts';
import lines from '../../regions/console/output/Scrollback.module.css';
import { ScrollbackLine } from '../../regions/console/output/ScrollbackLine.tsx';
import { transcriptOf } from '../../regions/console/output/transcript.ts';
import { useOutputScroll } from '../../regions/console/output/useOutputScroll.ts';
import { placeholderOf } from '../../regions/console/placeholder.ts';
import { SuggestionRow } from '../../regions/console/prompt/SuggestionRow.tsx';
import { useLineEditor } from '../../regions/console/prompt/useLineEditor.ts';
import { selectFirstPlaceholder } from '../../regions/console/selectPlaceholder.ts';
import { handleTerminalKey } from '../../regions/console/terminalKeys.ts';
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
  'leaseId',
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
  'notRun',
  'takenForOutput',
  'foreignComment',
  'historyExpansion',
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

export function LiveConsole({ live }: LiveClusterProps) {
  const allMessages = useMessages();
  const messages = allMessages.live.prompt;
  const { shell, session, begun } = useShell(live, allMessages);
  const input = useRef<HTMLInputElement>(null);
  const tab = { session, begun };
  const scroll = useOutputScroll(tab);
  const endpoints = useStore(live.connection, ({ info }) => info?.endpoints) ?? [];
  const editor = useLineEditor({
    inputRef: input,
    tab,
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

  const shown = transcriptOf(limitScrollback(session.lines)).filter(
    (line) => line.kind !== 'hint' || SYNTAX_HINTS.has(line.hint.code),
  );
  const inputLines = linesReadByCommands(shown);
  const landmarks = landmarksOf(shown, tab, scroll.submittedFrom);
  const fill = (line: string) => {
    flushSync(() => shell.edit(line));
    if (input.current !== null) selectFirstPlaceholder(input.current);
  };
  const [isTyping, setTyping] = useState(false);
  return (
    <section
      className={styles.console}
      aria-label={allMessages.live.parts.console}
      data-typing={isTyping || undefined}
      onFocus={({ target }) => setTyping(target instanceof HTMLInputElement)}
      onBlur={() => setTyping(false)}
      onKeyDownCapture={(event) => handleTerminalKey(event, input.current, scroll)}
    >
      <div className={wholeLines.frame}>
        <div
          ref={scroll.attach}
          className={`${wholeLines.lines} ${lines.lines}`}
          role="log"
          aria-label={messages.output}
          // biome-ignore lint/a11y/noNoninteractiveTabindex: a region that scrolls must be reached by the keyboard
          tabIndex={0}
        >
          {session.lines.length === 0 && <p className={lines.empty}>{messages.empty}</p>}
          <FillPromptContext value={session.running === undefined && begun === '' ? fill : undefined}>
            {shown.map((line) => (
              <ScrollbackLine
                key={line.number}
                line={line}
                prompt={inputLines.has(line.number) ? '' : '$ '}
                landmark={landmarks.get(line.number)}
              >
                {line.kind === 'hint' && <HintText line={line} lines={shown} />}
              </ScrollbackLine>
            ))}
          </FillPromptContext>
          <PendingLines tab={tab} prompt="$ " isLive />
        </div>
      </div>
      {editor.isListed && <SuggestionRow editor={editor} />}
      <div className={styles.line}>
        <InputLine
          editor={editor}
          sign={session.running === undefined ? '$' : ''}
          label={messages.label}
          above={undefined}
          placeholder={placeholderOf(allMessages, tab, { time: 'live', example: 'name', isOpen: true })}
          suggestsOnTab={false}
        />
        <MoreLinesButton scroll={scroll} session={session} />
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
        describeOmitted: (count) => latestMessages.current.console.omittedLines(count),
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
