/** The server log panel: the lines that one etcd member has logged up to the playhead. Clicking a line seeks to its time. */

import { Fragment, useDeferredValue, useLayoutEffect, useState } from 'react';
import {
  highestTermLeader,
  jsonLine,
  LINE_LEVELS,
  type MemberNames,
  nameMembers,
  type PanelLineLevel,
  type PastLine,
  type PastLines,
  passesFilter,
  prettyField,
} from '../../../../view/index.ts';
import { Button } from '../../../components/Button.tsx';
import controls from '../../../components/controls.module.css';
import { Icon } from '../../../components/Icon.tsx';
import { Menu } from '../../../components/popups/Menu.tsx';
import { ProposedCommand } from '../../../components/proposal/ProposedCommand.tsx';
import wholeLines from '../../../components/wholeLines.module.css';
import { useApp, useMessages } from '../../../core/appContext.tsx';
import { useIsOperatorView } from '../../../core/disclosureContext.tsx';
import { formatClock } from '../../../core/format/formatTime.ts';
import { formatTimestamp } from '../../../core/format/formatTimestamp.ts';
import { useArrangement, useFrame, useRun, useRunState } from '../../../core/hooks.ts';
import { useKeptState } from '../../../core/keptState.ts';
import { useHistoryQuery } from '../../../core/playhead/useHistoryQuery.ts';
import { useFollowEnd } from '../../../core/rendering/useFollowEnd.ts';
import shared from '../shared/List.module.css';
import { MemberSelect, useFollowSelectedMember, usePanelMember } from '../shared/MemberSelect.tsx';
import { Panel } from '../shared/Panel.tsx';
import { PanelPending } from '../shared/QueryPending.tsx';
import styles from './ServerLog.module.css';

const ALARM_WORDS = /alarm|space|quota|告警|配额/i;
const FOLLOW_OPTIONS = { rowSelector: 'li', limitOf: highlightedTop };

export function ServerLogPanel() {
  const messages = useMessages().panels;
  const [isFollowing, setFollowing] = useState(true);
  const [level, setLevel] = useKeptState<PanelLineLevel>('serverLog.level', 'info');
  const [text, setText] = useKeptState('serverLog.text', '');
  const member = useLogMember(isFollowing && text === '' && level === 'info');
  const [isJson, setJson] = useKeptState('serverLog.isJson', false);
  const deferredText = useDeferredValue(text);
  const revision = useRunState((state) => state.revision);
  // For a stopped member, shows what it logged up to the end of its process.
  const stoppedAt = useFrame((frame) => {
    const memberFrame = frame.members[member - 1];
    return memberFrame === undefined || memberFrame.health === 'up' ? undefined : memberFrame.since + 1;
  });
  const answer = useHistoryQuery(`${member} ${level} ${deferredText} ${stoppedAt ?? revision}`, async (run, time) => ({
    subject: `${member} ${level} ${deferredText}`,
    ...(await run.query('logLines', stoppedAt ?? time, member, { level, text: deferredText })),
  }));
  const isInline = useArrangement((shown) => shown.inlineView === 'memberLog' && shown.phoneTab === 'stage');
  return (
    <Panel
      panel="memberLog"
      tools={<MemberSelect member={member} />}
      note={answer !== undefined && answer.earlier > 0 && messages.memberLog.earlier(answer.earlier)}
    >
      <div className={styles.tools} data-control data-inline={isInline || undefined}>
        <Menu
          name="lineLevel"
          label={messages.memberLog.level}
          buttonLabel={`${messages.memberLog.level} ${level}`}
          kind="plain"
          button={
            <>
              {level}
              <Icon name="down" />
            </>
          }
          choices={LINE_LEVELS.map((each) => ({
            id: each,
            text: each,
            chosen: each === level,
            choose: () => setLevel(each),
          }))}
        />
        <input
          className={styles.search}
          type="search"
          value={text}
          placeholder={messages.memberLog.findShort}
          aria-label={messages.memberLog.find}
          spellCheck={false}
          autoComplete="off"
          onChange={(event) => setText(event.target.value)}
        />
        <fieldset className={controls.group} aria-label={messages.memberLog.form}>
          {[false, true].map((json) => (
            <Button key={String(json)} className={styles.form} aria-pressed={isJson === json} onClick={() => setJson(json)}>
              {json ? messages.memberLog.json : messages.memberLog.pretty}
            </Button>
          ))}
        </fieldset>
      </div>
      {answer === undefined ? (
        <PanelPending />
      ) : (
        <Lines key={answer.subject} newest={answer} isJson={isJson} search={deferredText} onFollowingChange={setFollowing} />
      )}
    </Panel>
  );
}

/** By default the log is the leader's. It keeps its member while there is no leader, and while the user scrolls back or filters. */
function useLogMember(isFollowing: boolean): number {
  const [lastMember, setLastMember] = useState(0);
  const isKept = useFrame(
    (frame) => frame.members[lastMember - 1] !== undefined && (!isFollowing || highestTermLeader(frame) === undefined),
  );
  useFollowSelectedMember();
  const member = usePanelMember(isKept ? lastMember : undefined);
  const defaultMember = useArrangement((shown) => shown.panelMember === 0) ? member : 0;
  if (defaultMember !== lastMember) setLastMember(defaultMember);
  return member;
}

/** Like etcd 3.6, a member logs nothing if it refuses a write before proposing it, and raises the alarm then. */
function NoLines({ search }: { readonly search: string }) {
  const messages = useMessages().panels.memberLog;
  if (search === '') return <p className={shared.secondary}>{messages.empty}</p>;
  return (
    <p className={shared.secondary}>
      {messages.none}{' '}
      {ALARM_WORDS.test(search) && (
        <>
          {messages.unloggedAlarms} <ProposedCommand line="alarm list" />
        </>
      )}
    </p>
  );
}

interface LinesProps {
  readonly newest: PastLines;
  readonly isJson: boolean;
  readonly search: string;
  readonly onFollowingChange: (isFollowing: boolean) => void;
}

function Lines({ newest, isJson, search, onFollowingChange }: LinesProps) {
  const messages = useMessages().panels.memberLog;
  const run = useRun();
  const { scheduler } = useApp();
  // In the operator view there is nothing else to see at a line's time, and a command typed there would change the drill's start.
  const canSeek = !useIsOperatorView();
  const { attach, isFollowing, setMode } = useFollowEnd(FOLLOW_OPTIONS);
  useLayoutEffect(() => onFollowingChange(isFollowing), [onFollowingChange, isFollowing]);
  // A query returns only the newest lines. An answer that has dropped some waits until the reader is back at the end.
  const [answer, setAnswer] = useState(newest);
  if (answer !== newest && (isFollowing || newest.earlier <= answer.earlier)) setAnswer(newest);
  const text = useArrangement(({ subject }) => subject?.show?.line);
  const highlighted = answer.lines.findLast((line) => text && passesFilter(line, { level: 'info', text }, answer.names))?.number;

  // biome-ignore lint/correctness/useExhaustiveDependencies: the list scrolls to each newly highlighted line
  useLayoutEffect(() => setMode('limit'), [setMode, highlighted]);

  if (answer.lines.length === 0) return <NoLines search={search} />;
  return (
    <div className={`${wholeLines.frame} ${styles.frame}`}>
      <ol
        ref={attach}
        className={`${wholeLines.lines} ${styles.lines}`}
        aria-label={messages.lines}
        data-form={isJson ? 'json' : 'pretty'}
        // biome-ignore lint/a11y/noNoninteractiveTabindex: a region that scrolls must be reached by the keyboard
        tabIndex={0}
      >
        {answer.lines.map((line) => (
          <li
            key={line.number}
            className={styles.line}
            translate="no"
            data-level={line.level}
            data-time={line.time}
            data-quiet={highlighted !== undefined || undefined}
            aria-current={line.number === highlighted || undefined}
            data-mentioned={line.number === highlighted || undefined}
          >
            <button
              type="button"
              className={styles.seekButton}
              tabIndex={-1}
              title={canSeek ? messages.jumpToTime : undefined}
              onClick={() => {
                if (canSeek) run.seek(line.time);
                scheduler.wake();
              }}
            >
              {isJson ? (
                jsonLine(line, formatTimestamp(run.scenario.epoch, line.wallTime))
              ) : (
                <PrettyLine line={line} names={answer.names} />
              )}
            </button>
          </li>
        ))}
      </ol>
    </div>
  );
}

/** The scroll position that centres the highlighted line, or else the end. */
function highlightedTop(list: HTMLElement): number {
  const line = list.querySelector<HTMLElement>('[aria-current]');
  return line === null ? list.scrollHeight : line.offsetTop - Math.max(0, (list.clientHeight - line.offsetHeight) / 2);
}

/** The readable format, with member names. The JSON format has member ids, as etcd writes them. */
function PrettyLine({ line, names }: { readonly line: PastLine; readonly names: MemberNames }) {
  return (
    <>
      <span className={styles.time}>{formatClock(line.time)}</span>
      <span className={styles.level}>{line.level}</span>
      <span className={styles.text}>
        {line.logger !== '' && <span className={styles.logger}>{line.logger} </span>}
        {nameMembers(line.message, names)}
        {line.fields.map((field) => (
          <Fragment key={field[0]}>
            {' '}
            <span className={styles.field} translate="no">
              {nameMembers(prettyField(field), names)}
            </span>
          </Fragment>
        ))}
      </span>
    </>
  );
}
