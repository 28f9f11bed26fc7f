/**
 * Shows the session's member and whether it can reach a quorum. Used on a phone, where the open console leaves little of the stage.
 */

import { deepEqual } from '../../../base/index.ts';
import { countReached, endpointAbility } from '../../../view/index.ts';
import { useMessages } from '../../core/appContext.tsx';
import { useDisclosure } from '../../core/disclosureContext.tsx';
import { useFrame } from '../../core/hooks.ts';
import { QuorumDots } from '../log/icons.tsx';
import styles from './ConsolePane.module.css';
import { type MemberSummary, roleName } from './endpoint/RoleGlyph.tsx';

export function EndpointStatus({ summary, member }: { readonly summary: MemberSummary | undefined; readonly member: number }) {
  const messages = useMessages();
  const { explanations } = useDisclosure();
  const side = useFrame((frame) => {
    const endpoint = frame.members[member - 1];
    if (endpoint?.health !== 'up' || !explanations) return undefined;
    return { ...countReached(frame, endpoint), ability: endpointAbility(frame, endpoint) };
  }, deepEqual);
  if (summary === undefined) return undefined;
  return (
    <p className={styles.endpointStatus} data-quorum={side?.ability === 'commit' || side?.ability === 'elect'}>
      <b>
        {summary.name}, {roleName(messages, summary)}
      </b>
      {side !== undefined && (
        <QuorumDots
          small
          have={side.have}
          needed={side.needed}
          term={summary.term}
          label={messages.console.reaches(side.have, side.needed)}
        />
      )}
      <span>
        {side === undefined
          ? summary.health !== 'up' && messages.console.notRunning
          : side.ability !== 'uncertain' && messages.stage.groupAbility[side.ability]}
      </span>
    </p>
  );
}
