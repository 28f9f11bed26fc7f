/** Messages that explain why a request gets no response, and say what helps. `isPast`: for the scrollback. */
import { durationText } from '../../base/index.ts';
import type {
  ActionDescription,
  Diagnosis,
  ElectionObstacle,
  MemberShortage,
  Obstacle,
  Starts,
  VoterShortage,
} from '../../view/index.ts';
import { actions } from './actions.ts';
import { nameFaults } from './actionTexts.ts';
import { list, listWithVerb } from './lists.ts';
import { describeRequest, wordRequest } from './requestStates.ts';

/** Further faults are only counted. */
const MAX_NAMED_FAULTS = 4;

function obstacle(member: string, fact: Obstacle, isPast: boolean, _request?: Diagnosis['request']): string {
  const tense = (now: string, past: string) => (isPast ? past : now);
  switch (fact.type) {
    case 'removed':
      return `${member} ${tense('has', 'had')} been removed from the cluster.`;
    case 'learner':
      return `${member} ${tense('is', 'was')} a learner, which refuses nearly all requests except serializable reads and endpoint status.`;
    case 'stopped':
      return `${member} ${tense('is', 'was')} not running.`;
    case 'paused':
      return `${member} ${tense('is', 'was')} paused.`;
    case 'fsync':
      return `${listWithVerb(fact.blocked, tense('is', 'was'), tense('are', 'were'))} blocked in fsync.`;
    case 'link':
      return fact.lost === 'to'
        ? `${member} ${tense('cannot', 'could not')} reach the leader, ${fact.leader}.`
        : `${member} ${tense('receives', 'received')} no messages from the leader, ${fact.leader}.`;
    case 'election': {
      const { cause, isChange } = fact;
      const verdict = cause.type !== 'tooFew' && cause.claims.length > 0 ? `No leader ${tense('can', 'could')} be elected. ` : '';
      return `${verdict}${electionObstacle(cause, isPast)}${isChange ? ' Promoting, adding or removing a member is a write, which needs a majority too.' : ''}`;
    }
    case 'quorum':
      return tooFewReached(member, fact, isPast);
  }
}

export function tooFewReached(member: string, shortage: MemberShortage, isPast: boolean, isSimple = false): string {
  const { side, have, includesItself, voters, needed, isHeard } = shortage;
  const [now, past] = isHeard
    ? ['can send, but gets responses from', 'could send, but got responses from']
    : ['reaches', 'reached'];
  const noun = isSimple ? 'voting members' : 'voters';
  const among = side === undefined ? `${voters} ${noun}` : `the ${voters} ${side} ${noun}`;
  const rule =
    side === undefined ? `${isSimple ? 'a majority' : 'quorum'} is ${needed}` : 'it needs a majority of both the old and the new';
  return `${member} ${isPast ? past : now} ${have} of ${among}${includesItself ? ', including itself' : ''}; ${rule}.`;
}

/** This is the short form of the obstacle `tooFew`. With `isPast` it is worded as an event, for the list of changes. */
export function noMajority(shortage: VoterShortage, isPast: boolean, isSimple: boolean, isStill = false): string {
  const { voters, side, hasLearner } = shortage;
  const noun = (hasLearner || side) && `${isSimple ? 'voting member' : 'voter'}${voters === 1 ? '' : 's'}`;
  const total = [voters, side, noun].filter(Boolean).join(' ');
  const event = isStill ? 'There was still no majority' : 'No majority was left';
  return `${isPast ? event : 'No majority'}: ${shortageCause(shortage, isPast, total)}.`;
}

/** `total` names all voters. It is omitted if the sentence has named them already. */
function shortageCause({ cause, names, have, needed, hasLearner }: VoterShortage, isPast: boolean, total?: string): string {
  const singular = isPast ? 'was' : 'is';
  const plural = isPast ? 'were' : 'are';
  const be = (count: number) => (count === 1 ? singular : plural);
  const paused = names.length === 0 ? '' : `, and ${names.length} ${be(names.length)} paused`;
  const ofThem = hasLearner ? ' of them' : '';
  switch (cause) {
    case 'processes': {
      const ofTotal = total ? ` of ${total}` : ofThem;
      if (have === 0) return `none${ofTotal} ${singular} running${paused}`;
      return `${total ? '' : 'only '}${have}${ofTotal} ${be(have)} running${paused}`;
    }
    case 'links': {
      const noneReaches = `no ${hasLearner ? 'voting ' : ''}member ${isPast ? 'reached' : 'reaches'}`;
      if (total) return `${noneReaches} ${needed} of ${total}${paused}`;
      return `${noneReaches} ${have === 1 ? 'another' : `more than ${have}`}${paused}`;
    }
    case 'stalledDisk':
      return `${names.length === 1 ? `${names[0]}’s disk` : `the disks of ${list(names)}`} ${be(names.length)} stalled`;
    case 'slowDisk':
      return `${isPast ? `${list(names)} waited` : listWithVerb(names, 'waits', 'wait')} for a slow disk`;
  }
}

/** Says why no leader is elected, in the terms that the introduction teaches. */
export function electionObstacle(fact: ElectionObstacle, isPast: boolean): string {
  const verb = (count: number, one: string, many: string, past: string) => (isPast ? past : count === 1 ? one : many);
  const be = (count: number) => verb(count, 'is', 'are', count === 1 ? 'was' : 'were');
  const tooOld = ({ length }: readonly string[]) => `${length === 1 ? 'log' : 'logs'} ${be(length)} too old`;
  switch (fact.type) {
    case 'tooFew': {
      const { needed, voters, side, hasLearner } = fact;
      // An unsafe switch makes half of the voters a quorum.
      const rule = 2 * needed > voters ? 'A majority is' : 'A decision needs';
      const majority = side === undefined ? rule : `The ${side} members need a majority too,`;
      const among = hasLearner ? `the ${voters} that can vote` : voters;
      return `${majority} ${needed} of ${among}, but ${shortageCause(fact, isPast)}.${hasLearner ? ' A learner has no vote.' : ''}`;
    }
    case 'unpromoted': {
      const { names, oldLogs } = fact;
      const who = names.length === 1 ? 'it' : 'they';
      const unaware = `${list(names)} ${verb(names.length, 'has', 'have', 'had')} not heard that ${who} can vote`;
      return oldLogs.length === 0
        ? `${unaware}, so ${who} ${isPast ? 'could not' : 'cannot'} start an election.`
        : `${unaware}, and ${list(oldLogs.map((name) => `${name}’s`))} ${tooOld(oldLogs)}.`;
    }
    case 'oldLogs': {
      const { names } = fact;
      const reach = verb(names.length, 'reaches', 'reach', 'reached');
      return `Only ${list(names)} ${reach} a majority, and ${names.length === 1 ? 'its' : 'their'} ${tooOld(names)}.`;
    }
    case 'slow': {
      const timer = `${isPast ? 'ran' : 'runs'} out after ${durationText(fact.minTimeout)} to ${durationText(fact.maxTimeout)}`;
      return `A vote’s round trip ${isPast ? 'took' : 'takes'} ${durationText(fact.roundTrip)}, and an election timer ${timer}.`;
    }
  }
}

function starts({ verb, members, count }: Starts): string {
  const any = `any ${['one', 'two', 'three', 'four'][count - 1] ?? count} of ${list(members)}`;
  const targets = count === members.length ? list(members) : members.length === 2 ? list(members, 'or') : any;
  return `${verb === 'either' ? 'start or resume' : verb} ${targets}`;
}

/**
 * @param active the fault's text in the list of active faults
 * @param _all the faults of the remedy, for a language that names several in one step
 */
function repair(
  fault: ActionDescription['is'],
  names: readonly string[],
  active: string,
  _all: readonly ActionDescription[],
): string {
  switch (fault) {
    case 'diskSlow':
    case 'diskStall':
      return `repair ${names[0]}’s disk`;
    case 'split':
      return 'heal the partition';
    case 'isolate':
      return `heal ${names[0]}’s links`;
    case 'cut':
      return names.length === 0 ? 'heal the cut links' : `heal the link ${names.join('–')}`;
    default:
      return `undo “${active}”`;
  }
}

export const diagnoses = {
  /** Separator between two sentences. */
  sentenceSeparator: ' ',
  /** Separator between two names. */
  listSeparator: ', ',
  request: describeRequest,
  wordRequest,
  obstacle,
  noMajority,
  faults: ({ faults }: Diagnosis, isPast: boolean): string => {
    const { named, more } = nameFaults(actions, faults, MAX_NAMED_FAULTS);
    return `Active faults${isPast ? ' at that point' : ''}: ${named.join('; ')}${more > 0 ? `; and ${more} more` : ''}.`;
  },
  /** Orders the parts of a diagnosis. */
  order: (cause: string, advice: string, outcome: string): readonly string[] => [cause, advice, outcome],
  repair,
  starts,
  /** Without `isMinimal`, the repairs are enough, but not all of them may be needed. */
  allSteps: (repairs: readonly string[], isMinimal: boolean, ask: string | undefined) =>
    `${[...repairs, ...(ask === undefined ? [] : [`connect to ${ask}`])].join(' and ')}${isMinimal ? '' : ' (fewer repairs may be enough)'}`,
  advice: (options: readonly string[], isPast: boolean) => {
    const text = options.join(', or ');
    return isPast ? `To retry, ${text}.` : `${text.slice(0, 1).toUpperCase()}${text.slice(1)}.`;
  },
  rejoined: (member: string) => `${member} has rejoined the cluster since. Retry.`,
  retry: (member: string, isAtOnce: boolean, isPast: boolean): string => {
    if (!isPast) return isAtOnce ? 'Send it again.' : 'Send it again; it may take several attempts.';
    return isAtOnce
      ? `By the time the command ended, ${member} had a leader and a quorum. Retry.`
      : `By the time the command ended, ${member} could reach a quorum. Retry; it may take several attempts.`;
  },
  afterRead: 'A linearizable read depends on the leader and a quorum; get --consistency=s reads the member’s local store.',
};
