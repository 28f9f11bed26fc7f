/**
 * The legend of every shape on the stage, in the log and in the sequence diagram. A row without a sample or a text is a type error.
 */
import { type ReactNode, useState } from 'react';
import type { EntryKind, Fill } from '../../../view/index.ts';
import { useMessages } from '../../core/appContext.tsx';
import type { GlyphKind } from '../../regions/sequence/layout/primitives.ts';
import type { MarkKind } from '../../regions/stage/canvas/messageMarks.ts';
import styles from './LegendSections.module.css';
import { BothSizesSample, EntrySample, LOG_MARK_SAMPLES } from './logSamples.tsx';
import { SEQUENCE_SAMPLES } from './sequenceSamples.tsx';
import { DELIVERY_SAMPLES, GlyphSample, MarkSample, MEMBER_SAMPLES, NETWORK_SAMPLES } from './stageSamples.tsx';

export function LegendSections() {
  const legend = useMessages().legend;
  return (
    <>
      <Section name="members" title={legend.sections.members} startsOpen>
        <Rows<keyof typeof MEMBER_SAMPLES> group="member" texts={legend.members} sample={(id) => MEMBER_SAMPLES[id]} />
      </Section>
      <Section name="messages" title={legend.sections.messages}>
        <Rows<MarkKind> group="message" texts={legend.marks} sample={(mark) => <MarkSample mark={mark} />} />
        <Rows<keyof typeof DELIVERY_SAMPLES> group="delivery" texts={legend.delivery} sample={(id) => DELIVERY_SAMPLES[id]} />
      </Section>
      <Section name="network" title={legend.sections.network}>
        <Rows<keyof typeof NETWORK_SAMPLES> group="network" texts={legend.network} sample={(id) => NETWORK_SAMPLES[id]} />
      </Section>
      <Section name="log" title={legend.sections.log}>
        <Rows<Fill> group="fill" texts={legend.fills} sample={(fill) => <BothSizesSample fill={fill} />} />
        <Rows<keyof typeof LOG_MARK_SAMPLES> group="mark" texts={legend.logMarks} sample={(id) => LOG_MARK_SAMPLES[id]} />
        <Rows<EntryKind> group="kind" texts={legend.kinds} sample={(kind) => <EntrySample kind={kind} />} />
      </Section>
      <Section name="sequence" title={legend.sections.sequence}>
        <Rows<keyof typeof SEQUENCE_SAMPLES> group="sequence" texts={legend.sequence} sample={(id) => SEQUENCE_SAMPLES[id]} />
        <Rows<GlyphKind> group="glyph" texts={legend.glyphs} sample={(kind) => <GlyphSample kind={kind} />} />
      </Section>
    </>
  );
}

interface SectionProps {
  readonly name: string;
  readonly title: string;
  readonly startsOpen?: boolean;
  readonly children: ReactNode;
}

/** The samples are most of the help's elements, so they are rendered only while their section is open. */
function Section({ name, title, startsOpen = false, children }: SectionProps) {
  const [isOpen, setOpen] = useState(startsOpen);
  return (
    <details
      className={styles.section}
      data-legend-section={name}
      open={startsOpen}
      onToggle={({ currentTarget }) => setOpen(currentTarget.open)}
    >
      <summary>{title}</summary>
      {isOpen && <ul className={styles.rows}>{children}</ul>}
    </details>
  );
}

interface RowsProps<Id extends string> {
  readonly group: string;
  readonly texts: Readonly<Record<Id, readonly [name: string, text: string]>>;
  readonly sample: (id: Id) => ReactNode;
}

function Rows<Id extends string>({ group, texts, sample }: RowsProps<Id>) {
  const ids = Object.keys(texts) as Id[]; // the legend's texts have no keys other than the ids
  return ids.map((id) => (
    <li key={id} className={styles.row} data-legend={`${group}:${id}`}>
      <span className={styles.sample} inert>
        {sample(id)}
      </span>
      <span>
        <b className={styles.name}>{texts[id][0]}</b> {texts[id][1]}
      </span>
    </li>
  ));
}
