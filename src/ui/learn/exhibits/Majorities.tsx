/** The user picks two groups of members, and sees which members they share. */

import { memberName } from '../../../base/index.ts';
import { majorityOf } from '../../../figures/index.ts';
import { Button } from '../../components/Button.tsx';
import { useMessages } from '../../core/appContext.tsx';
import { useKeptState } from '../../core/keptState.ts';
import { Choice } from './Choice.tsx';
import shared from './Exhibit.module.css';
import { type GroupOverlap, groupOverlap, oppositeGroups, ordinalsOf } from './groupOverlap.ts';
import styles from './Majorities.module.css';

const SIZES = [3, 4, 5, 6, 7];
const GROUP_NAMES = ['A', 'B'] as const;

interface Picks {
  readonly members: number;
  readonly groups: readonly [number, number];
}

/** A is a majority, and B is left to the user. */
function startingPicks(members: number): Picks {
  return { members, groups: [oppositeGroups(members, majorityOf(members))[0], 0] };
}

export function Majorities() {
  const texts = useMessages().exhibits.majorities;
  const [{ members, groups }, setPicks] = useKeptState('majorities.picks', startingPicks(5));
  const overlap = groupOverlap(members, groups);
  const ordinals = ordinalsOf(2 ** members - 1);
  // Only an even number of members has an exact half.
  const evenMembers = Math.max(4, members - (members % 2));
  const pickOpposite = (count: number, size: number) => setPicks({ members: count, groups: oppositeGroups(count, size) });

  function toggle(side: 0 | 1, ordinal: number): void {
    const changed = groups[side] ^ (1 << (ordinal - 1));
    setPicks({ members, groups: side === 0 ? [changed, groups[1]] : [groups[0], changed] });
  }

  return (
    <>
      <div className={shared.row}>
        <Choice label={texts.size} options={SIZES} value={members} onChange={(size) => setPicks(startingPicks(size))} />
        <span>{texts.majority(majorityOf(members))}</span>
      </div>
      <div className={styles.groups}>
        {([0, 1] as const).map((side) => (
          <fieldset key={side}>
            <legend>
              <b>{texts.group(GROUP_NAMES[side])}</b> {texts.count(overlap.sizes[side], members, overlap.areMajorities[side])}
            </legend>
            <div className={styles.members}>
              {ordinals.map((ordinal) => (
                <button
                  key={ordinal}
                  type="button"
                  aria-pressed={ordinalsOf(groups[side]).includes(ordinal)}
                  data-shared={overlap.shared.includes(ordinal)}
                  onClick={() => toggle(side, ordinal)}
                >
                  {memberName(ordinal)}
                </button>
              ))}
            </div>
          </fieldset>
        ))}
        <div className={styles.members} aria-hidden>
          {ordinals.map((ordinal) => (
            <span key={ordinal}>{overlap.shared.includes(ordinal) && texts.inBoth}</span>
          ))}
        </div>
      </div>
      <div className={shared.row}>
        <Button onClick={() => pickOpposite(members, majorityOf(members))}>{texts.tryMajorities}</Button>
        <Button onClick={() => pickOpposite(evenMembers, evenMembers / 2)}>{texts.tryHalf(evenMembers / 2, evenMembers)}</Button>
      </div>
      <div className={`${shared.verdict} ${styles.verdict}`} role="status">
        <Verdict members={members} overlap={overlap} />
      </div>
    </>
  );
}

function Verdict({ members, overlap }: { readonly members: number; readonly overlap: GroupOverlap }) {
  const texts = useMessages().exhibits.majorities;
  const { sizes, areMajorities, choices, disjointChoices } = overlap;
  if (sizes.includes(0)) return <b>{texts.task}</b>;
  const names = overlap.shared.map(memberName);
  return (
    <>
      <b>{names.length === 0 ? texts.disjoint : texts.shared(names)}</b>
      <p>{disjointChoices === 0 ? texts.forced(sizes, members, choices) : texts.avoidable(choices, disjointChoices)}</p>
      <p>{areMajorities.every(Boolean) ? texts.safe : names.length === 0 ? texts.unsafe : texts.notMajorities}</p>
    </>
  );
}
