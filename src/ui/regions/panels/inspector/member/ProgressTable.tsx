/** A leader's nextIndex, matchIndex, progress state and in-flight count for each follower, and the toggle of the log's markers. */
import type { ReplicationProgress } from '../../../../../view/index.ts';
import { useApp } from '../../../../core/appContext.tsx';
import { usePageState } from '../../../../core/hooks.ts';
import { Code, Note, Section, Table } from '../parts/parts.tsx';
import { useInspectorTexts } from '../parts/useInspectorTexts.ts';
import { MemberLink } from '../parts/Value.tsx';
import styles from '../parts/views.module.css';

const STATE_NAMES = { StateProbe: 'probe', StateReplicate: 'replicate', StateSnapshot: 'snapshot' } as const;

export function ProgressTable({ progress }: { readonly progress: readonly ReplicationProgress[] }) {
  const texts = useInspectorTexts().member;
  const { pageState } = useApp();
  const showsMarkers = usePageState((page) => page.showsProgress);
  if (progress.length === 0) return undefined;
  return (
    <Section title={texts.progress}>
      <Table columns={texts.columns}>
        {progress.map(({ member, nextIndex, matchIndex, state, inflightCount }, row) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: members without a slot all have the ordinal 0
          <tr key={row} data-peer={member}>
            <th scope="row">{member === 0 ? '?' : <MemberLink member={member} />}</th>
            <td>
              <Code>{nextIndex}</Code>
            </td>
            <td>
              <Code>{matchIndex}</Code>
            </td>
            <td>{STATE_NAMES[state]}</td>
            <td>
              <Code>{inflightCount}</Code>
            </td>
          </tr>
        ))}
      </Table>
      <p>{texts.progressTerms}</p>
      <label className={styles.toggle}>
        <input
          type="checkbox"
          checked={showsMarkers}
          onChange={({ target }) => pageState.setState({ showsProgress: target.checked })}
        />
        {texts.showMarkers}
      </label>
      <Note>{texts.progressStates}</Note>
    </Section>
  );
}
