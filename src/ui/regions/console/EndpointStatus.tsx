/** Shows the session's member and whether it can reach a quorum. Used on a phone, where the open console covers the stage. */
import { troubleOf, votersReached } from '../../../view/index.ts';
import { useWords } from '../../core/appContext.tsx';
import { useFrame } from '../../core/hooks.ts';
import { Dots } from '../log/icons.tsx';
import { same } from '../log/deepEqual.ts';
import styles from './ConsolePane.module.css';
import { roleName, type Standing } from './RoleGlyph.tsx';

export function Asked({ standing, member }: { readonly standing: Standing | undefined; readonly member: number }) {
  const words = useWords();
  const side = useFrame((frame) => {
    const endpoint = frame.members[member - 1];
    if (endpoint?.health !== 'up') return undefined;
    return { have: votersReached(frame, endpoint), needed: frame.quorum, canCommit: troubleOf(frame, member)?.is === 'over' };
  }, same);
  if (standing === undefined) return undefined;
  return (
    <p className={styles.endpointStatus} data-quorum={side?.canCommit ?? false}>
      <b>
        {standing.name}, {roleName(words, standing)}
      </b>
      {side !== undefined && (
        <Dots
          small
          have={side.have}
          needed={side.needed}
          term={standing.term}
          label={words.console.reaches(side.have, side.needed)}
        />
      )}
      <span>
        {side === undefined ? words.console.notRunning : side.canCommit ? words.console.canCommit : words.console.cannotCommit}
      </span>
    </p>
  );
}
