/**
 * Renders an exercise's data: a member's state and a message, with the names of Figure 2, a figure of logs, commands or a history.
 */
import type { ReactNode } from 'react';
import { memberName, unreachable } from '../../../base/index.ts';
import type { Terms } from '../../../figures/index.ts';
import type { Messages } from '../../../i18n/index.ts';
import type { Exercise, ExerciseMember, FigureExercise, Rpc } from '../../../practice/index.ts';
import { GlossaryText } from '../../components/glossary/GlossaryText.tsx';
import { useMessages } from '../../core/appContext.tsx';
import { FigureTable } from '../../features/logEditor/FigureTable.tsx';
import { Entry, LogTable, MarkLegend } from '../../features/logEditor/LogTable.tsx';
import styles from './ExerciseCard.module.css';
import { GivenHistory } from './HistoryExercise.tsx';
import { StoreCommands } from './StoreCommands.tsx';

type Variables = Readonly<Record<string, ReactNode>>;

export function Given({ exercise, isAnswered }: { readonly exercise: Exercise; readonly isAnswered: boolean }) {
  const messages = useMessages();
  const texts = messages.practice;
  if ('store' in exercise)
    return (
      <div className={styles.box}>
        <StoreCommands exercise={exercise} isAnswered={isAnswered} />
      </div>
    );
  if (exercise.kind === 'history') return <GivenHistory history={exercise.question} />;
  if ('verdict' in exercise) return <GivenFigure exercise={exercise} isAnswered={isAnswered} />;
  const { state, message } = exercise.question;
  const sent = message.type === 'appendEntries' && message.entries.length > 0 ? message : undefined;
  // Both tables have the same columns, so that equal indexes line up.
  const columns = Math.max(1, state.log.length, sent ? sent.prevLogIndex + sent.entries.length : 0);
  return (
    <>
      <Box
        title={texts.you(memberName(state.member), messages.chrome.roles[state.role], state.memberCount)}
        variables={stateVariables(state, texts)}
      >
        {state.log.length > 0 && <LogRow name="log" first={1} terms={state.log} columns={columns} />}
      </Box>
      <Box title={texts.arrives[message.type](memberName(message.from))} variables={messageVariables(message, texts)}>
        {sent && <LogRow name="entries" first={sent.prevLogIndex + 1} terms={sent.entries} columns={columns} />}
        {message.type === 'appendEntriesReply' && message.success && (
          <p className={styles.note}>{texts.acknowledges(message.matchIndex)}</p>
        )}
      </Box>
    </>
  );
}

/** A log inside an option, which also has it as text. */
export function InlineLog({ log }: { readonly log: Terms }) {
  return (
    <span className={styles.inlineLog} translate="no">
      {[...log.entries()].map(([position, term]) => (
        <Entry key={position} term={term}>
          {term}
        </Entry>
      ))}
    </span>
  );
}

function stateVariables(state: ExerciseMember, texts: Messages['practice']): Variables {
  const { currentTerm, votedFor, commitIndex, log, votes, matchIndex } = state;
  return {
    currentTerm,
    votedFor: votedFor === 0 ? 'null' : memberName(votedFor),
    commitIndex,
    ...(log.length === 0 && { log: texts.empty }),
    ...(votes && { [texts.votes]: votes.map(memberName).join(', ') }),
    ...(matchIndex && {
      matchIndex: matchIndex.flatMap((index, i) => (i + 1 === state.member ? [] : `${memberName(i + 1)}:${index}`)).join(', '),
    }),
  };
}

function messageVariables(message: Rpc, texts: Messages['practice']): Variables {
  const { term, from } = message;
  switch (message.type) {
    case 'requestVote':
      return { term, candidateId: memberName(from), lastLogIndex: message.lastLogIndex, lastLogTerm: message.lastLogTerm };
    case 'requestVoteReply':
      return { term, voteGranted: String(message.voteGranted) };
    case 'appendEntries': {
      const { prevLogIndex, prevLogTerm, leaderCommit, entries } = message;
      return { term, prevLogIndex, prevLogTerm, leaderCommit, ...(entries.length === 0 && { entries: texts.empty }) };
    }
    case 'appendEntriesReply':
      return { term, success: String(message.success) };
    default:
      return unreachable(message);
  }
}

function Box({
  title,
  variables,
  children,
}: {
  readonly title: string;
  readonly variables: Variables;
  readonly children: ReactNode;
}) {
  return (
    <div className={styles.box}>
      <h4>
        <GlossaryText>{title}</GlossaryText>
      </h4>
      <dl className={styles.variables}>
        {Object.entries(variables).map(([name, value]) => (
          <div key={name}>
            <dt>
              <GlossaryText>{name}</GlossaryText>
            </dt>
            <dd>{value}</dd>
          </div>
        ))}
      </dl>
      {children}
    </div>
  );
}

interface LogRowProps {
  readonly name: string;
  /** The index of the first of `terms`. */
  readonly first: number;
  readonly terms: Terms;
  readonly columns: number;
}

function LogRow({ name, first, terms, columns }: LogRowProps) {
  const texts = useMessages().practice;
  return (
    <LogTable
      aria-label={texts.termsOf(name)}
      names={[name]}
      columns={columns}
      renderCell={({ index }) => {
        const term = terms[index - first];
        // A screen reader skips the empty cells before the first entry when it reads the row as a line.
        const saysIndex = first > 1 && index === first;
        return (
          term && (
            <Entry term={term}>
              {saysIndex && <span className="visually-hidden">{texts.fromIndex(first)}</span>}
              {term}
            </Entry>
          )
        );
      }}
    />
  );
}

/** After the answer, it marks the entries that the explanation speaks of. */
function GivenFigure({ exercise, isAnswered }: { readonly exercise: FigureExercise; readonly isAnswered: boolean }) {
  const { kind, question: figure, verdict } = exercise;
  const isMarked = isAnswered && (kind === 'safe' || verdict.possible === false);
  return (
    <div className={styles.box}>
      <FigureTable figure={figure} verdict={isMarked ? verdict : undefined} />
      {isMarked && verdict.possible === false && verdict.rule.cells.length > 0 && <MarkLegend marks={['broken']} />}
    </div>
  );
}
