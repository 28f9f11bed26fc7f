/** Finds the real changes of an instant that the list lacks, and the facts of the frame that are wrong. */
import { isFault } from '../../../src/sim/index.ts';
import { memberIn, type State, termAt } from './realCluster.ts';
import { highestApplied, type Instant } from './realHistory.ts';

export function* omissionsOf(instant: Instant): Generator<string> {
  const { before, after, released, past, frame, added } = instant;
  const has = (types: string, name?: string) =>
    added.some(
      (change) => types.split(' ').includes(change.type) && (name === undefined || JSON.stringify(change).includes(`"${name}"`)),
    );
  for (const now of after.members) {
    const { name } = now;
    const old = memberIn(before, name);
    if (old === undefined || !now.isCurrent || !old.isCurrent || after.generation !== before.generation) continue;
    const isSame = old.isUp && now.isUp && old.incarnation === now.incarnation;
    if (now.leads && !old.leads && !has('elected', name)) yield `elected ${name}`;
    if (isSame && old.leads && !now.leads && !has('steppedDown', name)) yield `steppedDown ${name}`;
    if (now.campaigns && now.term > old.term && !has('campaigned', name)) yield `campaigned ${name}`;
    if (!now.isListed || !old.isListed || instant.time === 0) continue;
    if (old.isUp && !now.isUp && !has('stopped exited exitedRemoved threw', name)) yield `stopped ${name}`;
    if (!old.isUp && now.isUp && !has('starting follows cutOff elected blocked paused', name)) yield `starting ${name}`;
    if (isSame && now.isPaused && !old.isPaused && !has('paused', name)) yield `paused ${name}`;
    const isOverwritten = isSame && old.terms.some((term, i) => old.first + i >= now.first && termAt(now, old.first + i) !== term);
    if (isOverwritten && now.first === old.first && !has('replaces writeDiscarded', name) && !has('writeLost'))
      yield `replaces ${name}`;
    const isCut = ({ leader, reaches }: State) => leader && !reaches(leader.ordinal, now.ordinal);
    const isPlain = before.isPlain && after.isPlain && past.isSafe && isSame && !now.isPaused && !now.isBlocked;
    if (isPlain && isCut(before) === false && isCut(after) && !has('cutOff', name)) yield `cutOff ${name}`;
    if (
      past.isSafe &&
      now.applied > highestAppliedIn(before) &&
      now.applied >= highestApplied(instant) &&
      isSame &&
      old.applied === highestAppliedIn(before)
    ) {
      const isRevoked = [...past.entries.values()]
        .flat()
        .some(({ index, kind }) => kind !== 'put' && index > old.applied && index <= now.applied);
      const isFirst = !frame.changeList.some((change) => change.type === 'leaseExpired' && change.index > old.applied);
      if (old.leases.some((lease) => !now.leases.includes(lease)) && !isRevoked && isFirst) yield 'leaseExpired';
      const listed = frame.changeList.findLast((change) => change.type === 'alarm');
      if (old.hasAlarm !== now.hasAlarm && (listed?.alarm !== undefined) !== now.hasAlarm) yield 'alarm';
    }
    if (old.deadlines.size === 0 && old.leases.some((lease) => now.deadlines.has(lease)) && !has('leasesRestarted', name))
      yield `leasesRestarted ${name}`;
  }
  if (before.isPlain && after.isPlain && past.isSafe && instant.time > 0 && before.hasMajority !== after.hasMajority)
    if (!has(after.hasMajority ? 'majorityBack' : 'majorityLost')) yield `majority ${after.hasMajority}`;
  const isJoint = after.members.some((member) => member.isJoint);
  if (
    past.isSafe &&
    !isJoint &&
    `${before.voters}/${before.learners}` !== `${after.voters}/${after.learners}` &&
    !has('membership')
  )
    yield 'membership';
  const isForced = released.actions.some(({ action }) => action.type === 'forceNewCluster');
  if (isForced && after.generation > before.generation && !has('newCluster')) yield 'newCluster';
  for (const { action } of released.actions) {
    const last = frame.changeList.findLast(({ type }) => type === 'action');
    const isTyped = action.type === 'call' && /^(?:put|del|get) k/.test(action.text);
    if (isFault(action) && instant.time - (last?.at ?? 0) > 1_000) yield `action ${action.type}`;
    if (isTyped && !added.some((change) => change.type === 'action' && change.call === action.call)) yield `action ${action.text}`;
  }
  for (const each of released.notifications) {
    const action = past.calls.get(each.call);
    if (action === undefined) continue;
    if (
      each.type === 'end' &&
      /^(?:put|del|get) k/.test(action.text) &&
      !added.some((one) => one.type === 'result' && one.ended === each.call)
    )
      yield `result ${action.text}`;
    const { request } = action;
    if (each.type !== 'message' || each.response.type !== 'watch' || request.type !== 'watch' || !action.text.startsWith('watch k'))
      continue;
    // Under a workload, a change from before the watch is not told from the workload's.
    const since = instant.run.kernel.workload === undefined ? 0 : (past.createdAt.get(each.call)?.highest ?? 0);
    // A watch that resumes before its first event repeats the revision at which it was created, and is listed as resumed.
    const own = request.startRevision > 0 ? 0 : (past.createdAt.get(each.call)?.own ?? 0);
    const isNews = each.response.events.some(({ kv }) => /^k\d$/.test(kv.key) && kv.modRevision > Math.max(since, own));
    if (isNews && past.isSafe && !past.pausedClients.has(each.client) && !has('watchEvents watching'))
      yield `watchEvents ${each.client}`;
  }
  for (const ordinal of past.isSafe ? frame.oldData : [])
    if ((past.appliedBy[ordinal] ?? 0) >= highestApplied(instant)) yield `oldData n${ordinal}`;
  const { leader } = after;
  if (leader === undefined || leader.applied < highestApplied(instant) || !past.isSafe) return;
  const stated = frame.leases.filter((lease) => lease.leader === leader.ordinal && lease.term === leader.term);
  const real = [...leader.deadlines].map(([id, endsAt]) => `${id} ${endsAt}`).sort();
  if (`${stated.map(({ id, endsAt }) => `${id} ${endsAt}`).sort()}` !== `${real}`)
    yield `deadlines ${real}, not ${JSON.stringify(stated)}`;
  for (const { id } of frame.leases) if (!leader.leases.includes(id)) yield `leases has ${id}`;
}

const highestAppliedIn = ({ members }: State) => Math.max(...members.map(({ applied }) => applied));
