/** Messages that explain why a member does not respond, and suggest a remedy. */

/** Suggests sending the request to another member. */
function orAsk(name: string | undefined, before = ', or '): string {
  return name === undefined ? '' : `${before}ask ${name}`;
}

/** Uses the past tense, because text in the scrollback must stay true after the cluster changes. */
function helped(ways: readonly string[], ask: string | undefined): string {
  const all = [...ways, ...(ask === undefined ? [] : [`ask ${ask}`])];
  return all.length === 0 ? '' : ` It would have helped to ${all.join(', or to ')}.`;
}

/** A partition cuts many links at once and is healed as a whole. */
function healing(isSplit: boolean): string {
  return isSplit ? 'heal the split' : 'heal that link';
}

/** Lists the actions that would restore a quorum. */
function remedies(stopped: readonly string[], cut: readonly string[], missing: number, isSplit: boolean): readonly string[] {
  if (isSplit) return [...(stopped.length === 0 || missing > 1 ? [] : [`start ${stopped.join(' or ')}`]), healing(true)];
  if (missing > 1) return [`bring back ${missing} of ${[...stopped, ...cut].sort().join(', ')}`];
  return [
    ...(stopped.length === 0 ? [] : [`start ${stopped.join(' or ')}`]),
    ...(cut.length === 0 ? [] : [`heal the link to ${cut.join(' or ')}`]),
  ];
}

export const diagnoses = {
  /** Separator between two sentences. */
  gap: ' ',
  /** Why a member did not respond. `ask` names a member that would. */
  trouble: {
    nowhere: (address: string, members: readonly string[]) =>
      `Nobody listens at ${address}. The members are at ${members.join(', ')}.`,
    https: (address: string) => `The members speak no TLS: write ${address.replaceAll('https://', 'http://')}`,
    removed: (name: string, ask: string | undefined) => `${name} had been removed from the cluster.${helped([], ask)}`,
    stopped: (name: string, ask: string | undefined) => `No process ran at ${name}.${helped(['start it'], ask)}`,
    linkTo: (name: string, leader: string, ask: string | undefined, isSplit: boolean) =>
      `${name} did not reach the leader, ${leader}.${helped([healing(isSplit)], ask)}`,
    linkFrom: (name: string, leader: string, ask: string | undefined, isSplit: boolean) =>
      `${name} did not hear the leader, ${leader}.${helped([healing(isSplit)], ask)}`,
    quorum: (name: string, reached: number, voters: number, needed: number) =>
      `${name} reached ${reached} of ${voters} voters, itself included, and a quorum is ${needed}.`,
    /** Used instead of `quorum` if the member's own messages did reach a quorum. */
    answers: (name: string, answering: number, voters: number, needed: number) =>
      `${name} was heard, but had answers from ${answering} of ${voters} voters, itself included, and a quorum is ${needed}.`,
    /** Follows `quorum` or `answers`. */
    remedy: (stopped: readonly string[], cut: readonly string[], ask: string | undefined, missing: number, isSplit: boolean) =>
      helped(remedies(stopped, cut, missing, isSplit), ask).trim(),
    election: (name: string) => `No leader could commit at that moment, but ${name} reached a quorum. Ask again.`,
    over: (name: string) => `${name} had a leader and a quorum again by then; the request was lost before that. Ask again.`,
    short: (name: string, seconds: string) =>
      `${name} had a leader and a quorum, but ${seconds} s are little: --command-timeout=5s gives it more.`,
  },
  /** Present-tense variants of `trouble`, for a fault that still lasts. */
  now: {
    stopped: (name: string, ask: string | undefined) => `No process runs at ${name}: start it${orAsk(ask)}.`,
    linkTo: (name: string, leader: string, ask: string | undefined, isSplit: boolean) =>
      `${name} does not reach the leader, ${leader}: ${healing(isSplit)}${orAsk(ask)}.`,
    linkFrom: (name: string, leader: string, ask: string | undefined, isSplit: boolean) =>
      `${name} does not hear the leader, ${leader}: ${healing(isSplit)}${orAsk(ask)}.`,
    quorum: (name: string, reached: number, voters: number, needed: number) =>
      `${name} reaches ${reached} of ${voters} voters, itself included, and a quorum is ${needed}.`,
    answers: (name: string, answering: number, voters: number, needed: number) =>
      `${name} is heard, but has answers from ${answering} of ${voters} voters, itself included, and a quorum is ${needed}.`,
    remedy: (stopped: readonly string[], cut: readonly string[], ask: string | undefined, missing: number, isSplit: boolean) => {
      const text = [...remedies(stopped, cut, missing, isSplit), ...(ask === undefined ? [] : [`ask ${ask}`])].join(', or ');
      return text === '' ? '' : `${text.slice(0, 1).toUpperCase()}${text.slice(1)}.`;
    },
    afterWrite: 'The write may still be lost or survive.',
  },
  afterRead: 'A read waits until a quorum confirms the leader; --consistency=s reads the member’s own store.',
};
