/** A visually hidden text version of the stage for screen readers and tests: members, links, islands, calls and message count. */
import {
  callWords,
  catchUp,
  cutState,
  type Frame,
  idleState,
  islandPower,
  isPresent,
  keptValue,
  type MemberFrame,
  presentOrdinals,
  standingOf,
  voteMarks,
} from '../../../view/index.ts';
import { useWords } from '../../core/appContext.tsx';
import { type Hampered, slownessOf } from '../../core/run/pausesAndDelays.ts';
import { memberPairs } from './geometry/layout.ts';
import { sayLink } from './members/linkView.ts';
import type { StageWords } from './members/menuItems.ts';

interface StageA11yProps {
  readonly frame: Frame;
  readonly hampered: Hampered;
  readonly past: boolean;
  /** The key whose value is listed for each member. */
  readonly followedKey: string;
}

/** Only the newest calls are listed individually. */
const MAX_CALLS = 6;

export function Twin({ frame, hampered, past, followedKey }: StageA11yProps) {
  const words = useWords().stage;
  const name = (ordinal: number) => frame.members[ordinal - 1]?.name ?? '';
  return (
    <div className="visually-hidden">
      <ul aria-label={words.title} data-flights={frame.flights.length}>
        {frame.members.filter(isPresent).map((member) => (
          <li
            key={member.ordinal}
            data-member={member.ordinal}
            data-role={member.role}
            data-term={member.term}
            data-health={member.health}
            data-paused={hampered.paused.has(member.ordinal)}
            data-standing={standingOf(member)}
            data-catching={catchUp(frame, member)}
            data-first={member.firstIndex}
            data-commit={member.commitIndex}
            data-applied={member.appliedIndex}
            data-last={Math.max(0, member.log.end - 1)}
            data-leader={member.leader}
            data-value={keptValue(frame, member, followedKey).value ?? ''}
            data-key={followedKey}
          >
            {describeMember(frame, member, hampered, followedKey, words).join(words.comma)}
          </li>
        ))}
        {memberPairs(presentOrdinals(frame))
          .map(([a, b]) => ({ a, b, cut: cutState(frame, a, b), slowness: slownessOf(hampered, a, b) }))
          .filter(({ cut, slowness }) => cut !== 'none' || slowness !== undefined)
          .map((link) => (
            <li key={`${link.a}-${link.b}`}>{sayLink(link, name, words).split(/[.。]/)[0]}</li>
          ))}
        {frame.islands.length > 1 &&
          frame.islands.map((island) => (
            <li
              key={island.label}
              data-island={island.label}
              data-quorum={island.hasQuorum}
              data-members={island.members.join(' ')}
            >
              {words.island(
                island.label,
                island.members.map(name).join(', '),
                Math.min(island.reached, island.needed),
                island.needed,
                islandPower(frame, island),
              )}
            </li>
          ))}
        {frame.calls.length > MAX_CALLS && <li>{words.earlierCalls(frame.calls.length - MAX_CALLS)}</li>}
        {frame.calls.slice(-MAX_CALLS).map((call, at) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: under load calls change constantly, so elements are reused by position
          <li key={at} data-call={call.id} data-state={call.state} data-at={call.member}>
            {words.call(callWords(call), name(call.member), words.callState[call.state])}
          </li>
        ))}
        <li>{words.flights(frame.flights.length)}</li>
      </ul>
      <p id="stage-member-help">{words.memberHelp}</p>
      <p id="stage-link-help">{words.linkHelp}</p>
      <p id="stage-past">{past ? words.past : ''}</p>
    </div>
  );
}

/** The phrases that describe a member. */
function describeMember(
  frame: Frame,
  member: MemberFrame,
  { paused }: Hampered,
  followedKey: string,
  words: StageWords,
): readonly string[] {
  const { name, role, term, health, commitIndex, log } = member;
  const last = Math.max(0, log.end - 1);
  const standing = standingOf(member);
  const parts =
    health === 'up'
      ? [words.memberState(name, words.role[role], term, last, commitIndex)]
      : [words.memberDown(name, health === 'stopped' ? words[idleState(member)] : words.threw, last)];
  if (standing !== 'voter' && standing !== 'joining') parts.push(words[standing]); // voter is the default
  if (health === 'up' && paused.has(member.ordinal)) parts.push(words.paused);
  if (catchUp(frame, member) !== undefined) parts.push(words.catchingUp);
  const votes = health === 'up' ? voteMarks(frame, member) : [];
  if (votes.length > 0) parts.push(words.votes(votes.filter((vote) => vote === 'granted').length, frame.quorum));
  if (health === 'up' && followedKey !== '')
    parts.push(words.memberValue(followedKey, keptValue(frame, member, followedKey).value));
  return parts;
}
