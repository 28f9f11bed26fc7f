/** What a leader knows of each follower: nextIndex and matchIndex, and in detail etcd's progress state. */
import type { ReplicationProgress } from '../../../../../view/index.ts';
import { useApp } from '../../../../core/appContext.tsx';
import { usePageState } from '../../../../core/hooks.ts';
import { Note, Table } from '../parts/parts.tsx';
import { useInspectorTexts } from '../parts/useInspectorTexts.ts';
import { MemberLink } from '../parts/Value.tsx';
import styles from '../parts/views.module.css';

const STATE_NAMES = { StateProbe: 'probe', StateReplicate: 'replicate', StateSnapshot: 'snapshot' } as const;

interface ProgressProps {
  readonly peers: readonly ReplicationProgress[];
}

export function ProgressTable({ peers, lastIndex }: ProgressProps & { readonly lastIndex: number }) {
  const texts = useInspectorTexts().member;
  function confirmed({ matchIndex }: ReplicationProgress): string {
    if (matchIndex >= lastIndex) return texts.confirmed.all;
    return matchIndex === 0 ? texts.confirmed.nothing : texts.confirmed.allBut(lastIndex - matchIndex);
  }
  return <PeerTable peers={peers} columns={texts.columns} cellsOf={(peer) => [peer.nextIndex, peer.matchIndex, confirmed(peer)]} />;
}

export function ProgressDetails({ peers }: ProgressProps) {
  const texts = useInspectorTexts().member;
  const { pageState } = useApp();
  const showsMarkers = usePageState((page) => page.showsProgress);
  return (
    <>
      <p>{texts.progressTerms}</p>
      <label className={styles.toggle}>
        <input
          type="checkbox"
          checked={showsMarkers}
          onChange={({ target }) => pageState.setState({ showsProgress: target.checked })}
        />
        {texts.showMarkers}
      </label>
      <PeerTable peers={peers} columns={texts.stateColumns} cellsOf={(peer) => [STATE_NAMES[peer.state], peer.inflightCount]} />
      <Note>{texts.progressStates}</Note>
    </>
  );
}

interface PeerTableProps extends ProgressProps {
  readonly columns: readonly string[];
  /** The cells after the follower's name. */
  readonly cellsOf: (peer: ReplicationProgress) => readonly (string | number)[];
}

function PeerTable({ peers, columns, cellsOf }: PeerTableProps) {
  return (
    <Table columns={columns}>
      {peers.map((peer, row) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: members without a slot all have the ordinal 0
        <tr key={row} data-peer={peer.member}>
          <th scope="row">{peer.member === 0 ? '?' : <MemberLink member={peer.member} />}</th>
          {cellsOf(peer).map((cell, at) => (
            <td key={columns[at]}>{cell}</td>
          ))}
        </tr>
      ))}
    </Table>
  );
}
