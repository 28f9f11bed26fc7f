/** Draws a cluster's logs by playing a few terms by the paper's rules, so that they can always occur. */
import { below, between, chance, type Prng, pick } from '../base/index.ts';
import { candidaciesOf, compareLogs, majorityOf, startsWith } from '../figures/index.ts';
import { type PresetLog, shuffled } from '../sim/index.ts';

type Disk = { -readonly [Field in keyof PresetLog]: PresetLog[Field] };

/** The members' disks, by ordinal - 1, after some leaders that each replicated only part of their entries. */
export function randomLogs(prng: Prng, memberCount: number, maxLength: number): readonly PresetLog[] {
  const disks = Array.from({ length: memberCount }, (): Disk => ({ terms: [], term: 0, vote: 0, commit: 0 }));
  let term = 0;
  for (let round = 0, rounds = between(prng, 2, 5); round < rounds; round++) {
    term += chance(prng, 1, 4) ? 2 : 1;
    const leader = pick(prng, electableOf(disks));
    const others = disks.filter((disk) => disk !== leader);
    const willing = shuffled(
      prng,
      others.filter(({ terms }) => compareLogs(leader.terms, terms) >= 0),
    );
    for (const voter of [leader, ...willing.slice(0, between(prng, majorityOf(memberCount) - 1, willing.length))]) {
      voter.term = term;
      voter.vote = disks.indexOf(leader) + 1;
    }
    const appended = Math.min(between(prng, 1, 3), maxLength - leader.terms.length);
    leader.terms = [...leader.terms, ...new Array<number>(appended).fill(term)];
    const followers = round === 0 ? others : others.filter(() => chance(prng, 1, 3));
    replicate(prng, leader, followers, majorityOf(memberCount));
  }
  return disks;
}

/** The members that a majority would vote for; never none. */
export function electableOf<Member extends Pick<PresetLog, 'terms'>>(members: readonly Member[]): readonly Member[] {
  const candidacies = candidaciesOf(members.map(({ terms }) => terms));
  return members.filter((_, i) => candidacies[i]?.canWin);
}

/** Sends each follower a prefix of the leader's log, and commits what a majority then has. */
function replicate(prng: Prng, leader: Disk, followers: readonly Disk[], majority: number): void {
  const { terms, term } = leader;
  const matches = followers.map((follower) => ({ follower, index: Math.max(1, terms.length - below(prng, 3)) }));
  const onMajority = matches.map(({ index }) => index).sort((a, b) => b - a)[majority - 2] ?? 0;
  if (terms[onMajority - 1] === term) leader.commit = onMajority;
  for (const { follower, index } of matches) {
    const sent = terms.slice(0, index);
    if (!startsWith(follower.terms, sent)) follower.terms = sent;
    if (follower.term < term) follower.vote = 0;
    follower.term = term;
    follower.commit = Math.max(follower.commit, Math.min(index, leader.commit - below(prng, 2)));
  }
}
