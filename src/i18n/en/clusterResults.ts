/**
 * The wording of the results of commands about the cluster: `endpoint`, `member`, `move-leader`, `defrag`, `alarm` and the rest.
 */
import { memberName } from '../../base/index.ts';
import type { CommandResult, EndpointReport } from '../../view/index.ts';
import { list, listWithVerb, plural } from './lists.ts';

type ResultWording = readonly [short: string, statement: string, detail?: string];
type ResultOfType<Type> = Extract<CommandResult, { type: Type }>;
export type ClusterResult = ResultOfType<'running' | 'endpoints' | 'members' | 'leaderMoved' | 'alarms' | 'ok'>;

export function describeCluster(result: ClusterResult, member: string): ResultWording {
  switch (result.type) {
    case 'running':
      return ['running', `“${result.typed}” is in progress.`];
    case 'endpoints':
      return describeEndpoints(result);
    case 'members':
      return describeMembers(result, member);
    case 'leaderMoved':
      return ['OK', result.leader === undefined ? 'The leadership has moved.' : `${memberName(result.leader)} became the leader.`];
    case 'alarms': {
      const { alarms, isCleared } = result;
      if (alarms.length === 0) return ['no alarm', 'No alarm was active.'];
      const subject = `The ${listWithVerb(alarms, 'alarm was', 'alarms were')}`;
      return isCleared ? ['cleared', `${subject} cleared.`] : [list(alarms), `${subject} active.`];
    }
    case 'ok':
      return ['OK', result.typed === undefined ? 'The request succeeded.' : `“${result.typed}” succeeded.`];
  }
}

/** The facts that both languages word. `nameless` stands for an address without a member. */
export function summarizeReports(reports: readonly EndpointReport[], nameless: string) {
  const names = (test: (report: EndpointReport) => unknown) => [
    ...new Set(reports.filter(test).map(({ member }) => (member === 0 ? nameless : memberName(member)))),
  ];
  const passed = reports.filter(({ failure }) => failure === undefined);
  const failures = reports.flatMap(({ failure }) => (typeof failure === 'object' ? failure : []));
  return {
    passed: passed.length,
    all: names(() => true),
    areMembers: names(({ member }) => member > 0).length === reports.length,
    silent: names(({ failure }) => failure === 'silent'),
    refusing: names(({ failure }) => typeof failure === 'object'),
    reasons: [...new Set(failures.flatMap((failure) => ('error' in failure ? failure.error : failure.alarms)))].join('; '),
    leaders: names(({ leader }) => leader === 'itself'),
    knowsLeader: passed.some(({ leader }) => leader !== 'none'),
    hashes: compareHashes(passed),
  };
}

function compareHashes(reports: readonly EndpointReport[]): 'differ' | 'match' | 'apart' | undefined {
  const hashes = reports.flatMap(({ hash }) => hash ?? []);
  if (hashes.length < 2) return undefined;
  if (hashes.some((a) => hashes.some((b) => a.revisions === b.revisions && a.value !== b.value))) return 'differ';
  const isComparable = hashes.every(({ revisions }) => revisions === hashes[0]?.revisions);
  return isComparable ? 'match' : 'apart';
}

function describeEndpoints({ typed, reports }: ResultOfType<'endpoints'>): ResultWording {
  const { passed, all, areMembers, silent, refusing, reasons, leaders, knowsLeader, hashes } = summarizeReports(
    reports,
    'an unknown address',
  );
  const only = reports.length === 1 && areMembers ? all[0] : undefined;
  const some = `${passed} of ${plural(reports.length, areMembers ? 'member' : 'endpoint')}`;
  const detail = (note = '') =>
    [silent.length > 0 && `No answer from ${list(silent)}.`, refusing.length > 0 && `${list(refusing)} reported: ${reasons}.`, note]
      .filter(Boolean)
      .join(' ');
  const state = (adjective: string, note?: string): ResultWording => {
    const own = passed === 0 ? `not ${adjective}` : adjective;
    if (only !== undefined) return [own, `${only} was ${own}.`, detail(note)];
    return [`${passed} of ${reports.length} ${adjective}`, `${some} ${passed === 1 ? 'was' : 'were'} ${adjective}.`, detail(note)];
  };
  if (typed === 'defrag') return state('defragmented', passed > 0 ? 'It shrinks a member’s own file, and changes no key.' : '');
  if (typed === 'endpoint health') {
    if (passed > 0) return state('healthy', 'A healthy member reached a leader with a majority, so the cluster worked.');
    return state('healthy', silent.length > 0 ? 'To pass, a member must reach a leader that has a majority.' : '');
  }
  if (typed === 'move-leader')
    return ['failed', 'The leader did not change: move-leader must ask the leader.', `It asked ${list(all)}.`];
  const short = `${passed} of ${reports.length} answered`;
  if (passed === 0) return [short, `“${typed}” failed.`, detail()];
  function leading(): string {
    if (leaders.length > 0) return listWithVerb(leaders, 'said it led', 'each said they led');
    if (only === undefined) return knowsLeader ? 'none was the leader' : 'none knew a leader';
    return knowsLeader ? 'it was not the leader' : 'it knew no leader';
  }
  const finding = typed === 'endpoint status' ? leading() : hashes && HASHES[hashes];
  return [
    short,
    `${only ?? some} answered${finding ? `; ${finding}` : ''}.`,
    detail('A member answers this alone, even without a majority.'),
  ];
}

const HASHES = { match: 'their hashes matched', differ: 'their hashes differed', apart: 'they hashed different revisions' };

function describeMembers(result: ResultOfType<'members'>, member: string): ResultWording {
  const { request, voters, learners, changed, isLearner, awaitsStart } = result;
  const name = changed === undefined ? 'A member' : memberName(changed);
  const majority = `${Math.floor(voters / 2) + 1} of ${voters}`;
  const note = `${awaitsStart ? `${name} had not started yet. ` : ''}${learners > 0 && !isLearner ? 'A learner has no vote.' : ''}`;
  if (request === 'memberList') {
    const members = plural(voters + learners, 'member');
    const rule = voters === 1 ? 'A single voter is a majority by itself' : `A majority is ${majority}`;
    const legend = learners > 0 ? 'false means “not a learner”, and a learner has no vote.' : 'false means “not a learner”.';
    return [members, `${member} listed ${members}, running or not.`, `${rule}. In the list, ${legend}`];
  }
  if (result.isUnplaced) {
    const added = isLearner
      ? 'A learner was added, which has no vote.'
      : `A member was added, which made the majority ${majority}.`;
    return ['added', added, 'Its peer URL names no machine, so it can never start.'];
  }
  if (isLearner) return ['added', `${name} was added as a learner, which has no vote.`, `A majority is still ${majority}. ${note}`];
  const verb = request === 'memberAdd' ? 'added' : request === 'memberRemove' ? 'removed' : 'promoted';
  if (verb === 'promoted' && changed === undefined) return [verb, 'A learner was promoted.'];
  return [verb, `${name} was ${verb}, which made the majority ${majority}.`, note];
}
