/** Renders a field's value by its type. Members, entries, requests and revisions are links. */

import type { ReactNode } from 'react';
import { deepEqual, memberName, unreachable } from '../../../../../base/index.ts';
import { entryText, type FieldValue, type LogPosition } from '../../../../../view/index.ts';
import { useMessages } from '../../../../core/appContext.tsx';
import { formatClock } from '../../../../core/format/formatTime.ts';
import { useFrame } from '../../../../core/hooks.ts';
import { termHue } from '../../../../core/theme/termHue.ts';
import { describeEntry } from '../../../log/LogCell.tsx';
import { EntryChip } from './EntryChip.tsx';
import { Code, Field, InspectLink, TermBadge } from './parts.tsx';
import { RevisionLink } from './RevisionLink.tsx';
import { formatMs, useInspectorTexts } from './useInspectorTexts.ts';
import styles from './Value.module.css';

export function Value({ value }: { readonly value: FieldValue }): ReactNode {
  const texts = useInspectorTexts();
  const messages = useMessages();
  switch (value.type) {
    case 'number':
    case 'boolean':
    case 'text':
      return <Code>{String(value.value)}</Code>;
    case 'term':
      return <TermBadge term={value.value} />;
    case 'time':
      return <Code>{formatClock(value.value)}</Code>;
    case 'duration':
      return texts.ms(formatMs(value.value));
    case 'role':
      return messages.stage.role[value.value];
    case 'call':
      return <InspectLink item={{ type: 'call', call: value.value }}>{texts.showRequest}</InspectLink>;
    case 'revision':
      return <RevisionLink revision={value.value} />;
    case 'members':
      if (value.value.length === 0) return texts.none;
      return (
        <span className={styles.members}>
          {value.value.map((member) => (
            <MemberLink key={member} member={member} />
          ))}
        </span>
      );
    case 'entries':
      if (value.count === 0) return texts.none;
      return (
        <ul className={styles.entries} data-many={value.count > 3 || undefined}>
          {value.value.map((entry) => (
            <EntryLink key={entry.index} term={entry.term} index={entry.index} showsCommand={value.count <= 3} />
          ))}
          {value.count > value.value.length && <li>{texts.moreEntries(value.count - value.value.length)}</li>}
        </ul>
      );
    case 'proposals':
      return (
        <ul className={styles.entries}>
          {value.value.map((proposal) => (
            <li key={proposal.requestId}>{describeEntry(messages, proposal)}</li>
          ))}
          {value.count > value.value.length && <li>{texts.moreEntries(value.count - value.value.length)}</li>}
        </ul>
      );
    default:
      return unreachable(value);
  }
}

/** A labelled value. If it differs from `before`, both are shown. */
export function ValueField({
  name,
  value,
  before,
}: {
  readonly name: string;
  readonly value: FieldValue;
  readonly before?: FieldValue | undefined;
}) {
  const texts = useInspectorTexts();
  return (
    <Field name={name}>
      {before !== undefined && !deepEqual(before, value) && (
        <>
          <Value value={before} />{' '}
          <b role="img" aria-label={texts.becomes}>
            →
          </b>{' '}
        </>
      )}
      <Value value={value} />
    </Field>
  );
}

const MAX_CELLS = 2;

/** The first of `count` entries in one line, labelled like the log's cells. */
export function EntryCells({ entries, count }: { readonly entries: readonly LogPosition[]; readonly count: number }) {
  const texts = useInspectorTexts();
  return (
    <span className={styles.cells}>
      {entries.slice(0, MAX_CELLS).map(({ term, index }) => (
        <EntryCell key={index} term={term} index={index} />
      ))}
      {count > MAX_CELLS && texts.moreEntries(count - MAX_CELLS)}
    </span>
  );
}

function EntryCell({ term, index }: LogPosition) {
  const messages = useMessages();
  return (
    <InspectLink item={{ type: 'entry', term, index }}>
      <span className="visually-hidden">{messages.inspector.entry(index, term)} </span>
      <EntryChip term={term} index={index} />
    </InspectLink>
  );
}

export function MemberLink({ member }: { readonly member: number }) {
  return <InspectLink item={{ type: 'member', member }}>{memberName(member)}</InspectLink>;
}

function EntryLink({
  term,
  index,
  showsCommand,
}: {
  readonly term: number;
  readonly index: number;
  readonly showsCommand: boolean;
}) {
  const texts = useInspectorTexts();
  const messages = useMessages();
  const text = useFrame((frame) => entryText(frame.texts, term, index));
  const command = text && describeEntry(messages, text);
  return (
    <li className={styles.entryLink} title={command}>
      <InspectLink item={{ type: 'entry', term, index }}>
        <span className="visually-hidden">{texts.entry(index, term)} </span>
        <span aria-hidden="true">{texts.index(index)}</span>
        <span className={styles.entry} data-hue={termHue(term)} aria-hidden="true">
          {term}
        </span>
        {showsCommand && (
          <span className={styles.command} translate="no">
            {command}
          </span>
        )}
      </InspectLink>
    </li>
  );
}
