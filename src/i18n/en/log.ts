/** Messages of the replicated log and the quorum status cards. */

const SMALL = ['no', 'one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine'];

/** Spells out numbers below ten. */
const count = (value: number) => SMALL[value] ?? String(value);
const capitalize = (text: string) => text.slice(0, 1).toUpperCase() + text.slice(1);
/** n1, n2 and n3 */
const list = (names: readonly string[]) =>
  names.length < 2 ? names.join('') : `${names.slice(0, -1).join(', ')} and ${names.at(-1)}`;
const either = (names: readonly string[]) =>
  names.length < 2 ? names.join('') : `${names.slice(0, -1).join(', ')} or ${names.at(-1)}`;
const range = (from: number, to: number) => (from === to ? String(from) : `${from} to ${to}`);
const verb = (names: readonly string[], one: string, many: string) => (names.length === 1 ? one : many);

export const log = {
  title: 'Raft log',
  indexLabel: 'Index',
  termLabel: 'term',
  cellNumber: 'cell number = term',
  zoomIn: 'Zoom in: show keys and values',
  zoomOut: 'Zoom out: show more entries',
  member: 'Member',
  beyond: (more: number) => `+${more} more`,
  committedTo: (index: number) => `committed to ${index}`,
  nothingCommitted: 'nothing committed',
  index: (index: number) => `Index ${index}`,
  wall: (a: string, b: string) => `Partition between ${a} and ${b}`,
  scroll: 'Scroll through the log',
  scrollValue: (from: number, to: number, newest: number) => `entries ${from} to ${to} of ${newest}`,
  latest: 'Latest',
  /** Second line of a cell that has no key; at most 7 characters. */
  short: { noop: 'no-op', txn: 'txn', lease: 'lease', conf: 'config', compact: 'compact', other: '' },
  /** Cell labels for etcd's internal entries, by entry kind. */
  own: { memberAttributes: 'attrs', clusterVersion: 'version' },
  roles: {
    leader: 'leader',
    stale: 'stale leader',
    follower: 'follower',
    candidate: 'candidate',
    preCandidate: 'pre-cand.',
    stopped: 'crashed',
  },
  crown: { solid: 'leader', hollow: 'stale leader' },
  entry: {
    noop: (term: number) => `no-op entry from the new leader of term ${term}`,
    put: (key: string, value: string) => `put ${key} = ${value}`,
    delete: (key: string) => `delete ${key}`,
    txn: 'transaction',
    lease: 'lease',
    conf: 'membership change',
    compact: 'compaction',
    other: 'entry',
    memberAttributes: (name: string) => `member attributes: ${name}’s name and client URLs`,
    clusterVersion: (version: string) => `cluster version ${version}`,
  },
  place: (term: number, index: number) => `term ${term} · index ${index}`,
  fill: {
    memory: (name: string) => `in memory on ${name}, not yet persisted`,
    disk: (name: string) => `persisted on ${name}`,
    committed: (name: string) => `committed on ${name}`,
    applied: (name: string) => `applied on ${name}`,
  },
  madeRevision: (revision: number) => `revision ${revision}`,
  changedNothing: 'no key changed',
  example: 'example data written by the page',
  replacedBy: (term: number) => `will be overwritten by the committed entry of term ${term}`,
  absent: (name: string, index: number) => `${name} has no entry ${index} yet`,
  compacted: (name: string, index: number, to: number) =>
    `${name} has compacted its log up to index ${to}: entry ${index} is covered by a snapshot`,
  standing: { learner: 'learner', joining: 'not started', removed: 'removed' },
  catchingUp: 'catching up',

  needed: {
    region: 'What is needed now',
    disks: (needed: number) => (needed === 1 ? 'needs its own disk' : `needs ${count(needed)} disks`),
    votes: (needed: number) => (needed === 1 ? 'one vote elects' : `${count(needed)} votes elect`),
    dots: (have: number, needed: number) => `${have} of the ${needed} needed`,
    mark: (needed: number) => `${needed} needed`,
    disk: {
      ownDisk: 'own disk',
      counted: 'counted',
      landsNext: 'lands next',
      ackSent: 'ack sent',
      onDisk: 'on disk',
      ackLost: 'ack lost',
      inMemory: 'writing',
      appendSent: 'on its way',
      waiting: 'waiting',
      unreachable: 'cut off',
      stopped: 'stopped',
      joining: 'not started',
    },
    ballot: {
      itself: 'itself',
      granted: 'granted',
      grantSent: 'yes sent',
      refusalSent: 'no sent',
      asked: 'asked',
      writing: 'writing',
      unasked: 'not asked yet',
      waiting: 'no answer',
      refused: 'refused',
      ignored: 'ignored it',
      unreachable: 'cut off',
      stopped: 'stopped',
      joining: 'not started',
    },
    knows: {
      applied: 'applied',
      committed: 'knows',
      behind: 'not yet',
      unreachable: 'cut off',
      stopped: 'stopped',
      joining: 'not started',
    },

    commit: (index: number) => `Next commit: ${index}`,
    nextAck: 'The next ack decides.',
    /** `asked` is the member that responds to the client, or '' if there is none. */
    nextAckWhy: (leader: string, from: string, index: number, asked: string) => {
      const then = asked === '' ? '' : asked === leader ? ' and answers' : `, and ${asked} answers once it has applied it, too`;
      return `With ${from}’s, ${index} is committed; ${leader} applies it${then}.`;
    },
    onlyLanded: (leader: string, onDisk: number, all: number, index: number) =>
      `${onDisk === all ? `All ${count(all)}` : capitalize(count(onDisk))} have ${index} on disk, but ${leader} counts only acks that have landed.`,
    ownDisk: (leader: string) => `${leader}’s own disk decides.`,
    ownDiskWhy: (leader: string) =>
      `A leader’s disk counts like any other: ${leader} may send an entry before it has written it, but not count itself.`,
    ownDiskAlone: 'A write is safe once it is on disk: memory is lost in a crash.',
    /** `onDisk` is the number of members that have persisted the entry. */
    moreDisks: (more: number, onDisk: number) =>
      onDisk === 0
        ? `${capitalize(count(more))} ${more === 1 ? 'disk' : 'disks'} must have it.`
        : `${capitalize(count(more))} more ${more === 1 ? 'disk' : 'disks'} must have it.`,
    moreAcks: (more: number) => (more === 1 ? 'One more ack decides.' : `${capitalize(count(more))} more acks decide.`),
    sentWhy: (leader: string, names: readonly string[]) =>
      `${leader} has sent it to ${list(names)}. Each writes it to disk before it says yes.`,
    writingWhy: (names: readonly string[]) =>
      `${list(names)} ${verb(names, 'writes', 'write')} it first: a yes must be true after a crash, too.`,
    flyingWhy: (names: readonly string[]) =>
      `${list(names)} ${verb(names, 'has', 'have')} it on disk and said so: ${verb(names, 'the ack is on its', 'the acks are on their')} way.`,
    waitingWhy: (leader: string) => `${leader} sends it again with its next message.`,
    tooFew: 'Too few members can be reached.',
    tooFewWhy: (leader: string, needed: number) => `${leader} needs ${count(needed)} disks, its own among them.`,
    carries: (from: number, to: number, term: number) =>
      from === to
        ? `Entry ${from} of an earlier term cannot commit by counting; with term ${term}’s own entry it does.`
        : `Entries ${range(from, to)} of earlier terms cannot commit by counting; with term ${term}’s own entry they do.`,

    term: (term: number, name: string) => `Term ${term}: ${name}`,
    rehearsal: (name: string) => `${name} asks first`,
    moreVotes: (more: number, name: string) =>
      more <= 0 ? `${name} has the votes.` : `${capitalize(count(more))} more ${more === 1 ? 'vote' : 'votes'} and ${name} leads.`,
    votesWhy: 'Each member has one vote a term, and refuses whose log is behind its own.',
    moreYes: (more: number, name: string) =>
      more <= 0
        ? `${name} may campaign.`
        : `${capitalize(count(more))} more ${more === 1 ? 'yes' : 'yeses'} and ${name} campaigns.`,
    yesWhy: (term: number) => `A rehearsal (PreVote): would you vote for me in term ${term}? Nobody’s term changes yet.`,
    cannotWin: (name: string, term: number) => `${name} cannot win term ${term} any more.`,
    /** A failed pre-vote. The member may try again. */
    tooFewYeses: (name: string) => `${name} does not get the yeses it needs.`,
    asksAgain: 'It may ask again when its timer has run out once more.',
    cannotWinWhy: 'The votes it lacks are given or out of reach. The next timer to run out opens a new term.',
    rivals: (names: readonly string[]) => `${list(names)} ${verb(names, 'campaigns', 'campaign')}, too.`,
    alsoAsk: (names: readonly string[]) => `${list(names)} ${verb(names, 'asks', 'ask')}, too.`,

    tie: (term: number) => `Term ${term}: a split vote`,
    tieBold: 'Nobody is ahead.',
    tieOver: (term: number) => `Nobody won term ${term}.`,
    tieWhy: (needed: number, best: number) =>
      `${capitalize(count(needed))} votes elect, and nobody has more than ${count(best)}. Each member has one vote a term.`,
    tieNext: (name: string) => `${name}’s timer runs out next, and it asks the others.`,
    votedFor: {
      itself: 'itself',
      other: (name: string) => `for ${name}`,
      none: 'no vote',
      stopped: 'stopped',
      joining: 'not started',
    },

    silence: 'No leader',
    /** A leader still exists but has no quorum. */
    silenceStale: (leader: string) => `${leader} cannot commit`,
    silenceBold: (name: string) => `${name}’s timer runs out first.`,
    silenceWhy: 'Each drew at random how long it waits for a leader. Whose time is up first asks the others for their votes.',

    deafBold: 'It hears too few members.',
    deafWhy: 'They hear it and wait. When a quorum has been silent for an election timeout, it resigns, and they elect a leader.',

    noQuorum: 'No quorum',
    nothingCommits: 'Nothing can commit.',
    stoppedWhy: (needed: number, have: number, stopped: readonly string[]) =>
      `${capitalize(count(needed))} must run and ${have === 1 ? 'one does' : `${count(have)} do`}. Start ${either(stopped)}.`,
    stoppedMoreWhy: (needed: number, have: number, more: number) =>
      `${capitalize(count(needed))} must run and ${have === 0 ? 'none does' : have === 1 ? 'one does' : `${count(have)} do`}. Start ${count(more)} more.`,
    splitWhy: (needed: number, have: number) =>
      `${capitalize(count(needed))} must reach each other, and at most ${count(have)} ${have === 1 ? 'does' : 'do'}. Heal what is cut.`,
    callWaits: (call: string, asked: string, ends: boolean) =>
      `${call} was sent to ${asked}, and waits until ${asked} is part of a quorum${ends ? ' or its time is up' : ''}.`,

    twice: (index: number) => `Index ${index}, twice`,
    twiceNote: 'one place, two entries',
    claim: (what: string, term: number) => `${what}, term ${term}:`,
    claimCommitted: 'committed.',
    claimDisks: (disks: number) => (disks === 0 ? 'in memory.' : disks === 1 ? 'on one disk.' : `on ${count(disks)} disks.`),
    fateIsland: (island: string) => `Island ${island} has too few members to commit it.`,
    fateNext: 'It goes as soon as the committed entry reaches its holders.',
    fateOpen: 'It may still win: that depends on who leads next.',
    fateLost: 'Who holds it cannot be elected any more: too many logs are newer.',
    fateLeads: (leader: string) => `${leader} leads and has it, so it wins unless ${leader} is lost before it commits.`,
    /** For an entry of the leader's own term: any member that can be elected has it. */
    fateSafe: 'A majority has it on disk, so it wins: the leader only has to hear so.',
    fateYields: (leader: string) => `${leader} leads and has another here: it goes wherever that one arrives.`,
    fateSleeping: (names: readonly string[]) =>
      `It goes when ${list(names)} ${verb(names, 'starts and hears', 'start and hear')} the leader.`,
    winsSplit: (names: readonly string[]) =>
      `Once ${list(names)} ${verb(names, 'hears', 'hear')} the leader again, it takes that place there.`,
    winsNext: (names: readonly string[]) => `It takes that place on ${list(names)}.`,
    winsSleeping: (names: readonly string[]) => `It takes that place when ${list(names)} ${verb(names, 'starts', 'start')}.`,

    stuck: (call: string) => `${call} waits`,
    stuckBold: (name: string) => `${name} cannot commit it.`,
    doomed: 'Its entry can commit no more.',
    stuckUnaware: (index: number, name: string) => `Entry ${index} is committed, but ${name} does not know it yet.`,
    stuckRead: (name: string) => `${name} cannot answer.`,

    overwrittenBold: (index: number) => `Its entry ${index} is gone for good.`,
    overwrittenWhy: (term: number, by: number) =>
      `Written in term ${term}, replaced by the committed entry of term ${by}. Nobody will answer; the client only learns that its time is up.`,

    readNote: 'nothing is written',
    readAsks: (member: string, leader: string) => `${member} asks ${leader} how far it must be.`,
    readAsksWhy: 'A follower may be behind; only the leader knows the newest commit.',
    readConfirms: (leader: string) => `${leader} makes sure that it still leads.`,
    readConfirmsWhy: (others: number) =>
      `Its heartbeats carry the question: with ${count(others)} ${others === 1 ? 'yes' : 'yeses'} a quorum has confirmed it, and the answer cannot be old.`,
    readAnswers: (member: string, leader: string) => `${member} reads once it has applied what ${leader} names.`,
    readAnswersWhy: 'So the answer is no older than any write that was answered before.',

    catching: (name: string) => `${name} catches up`,
    catchingNote: (has: number, target: number) => `${has} of ${target}`,
    catchingBold: (leader: string, from: number, to: number) => `${leader} sends ${range(from, to)}.`,
    catchingWhy: 'Each append names the entry before it; a follower takes it only if that one matches.',
    snapshotNote: (index: number) => `snapshot at ${index}`,
    snapshotBold: 'Nobody holds what it lacks any more.',
    snapshotWhy: (leader: string, begins: number, index: number) =>
      `${leader}’s log begins at ${begins}. Its snapshot at ${index} stands in for all that came before.`,
    learnerWhy: 'A learner gets everything and counts for nothing until it is promoted.',

    transfer: (name: string) => `${name} is to take over`,
    transferNote: (term: number) => `term ${term} next`,
    transferBold: (leader: string, to: string) => `${leader} tells ${to} to campaign now.`,
    transferWhy: 'It sent the order only when their logs were equal, and takes no proposal meanwhile.',

    joint: 'Two configurations',
    jointBold: 'Both majorities must agree.',
    jointWhy: 'So at no time can the old and the new voters decide without each other.',
    side: { old: 'old', new: 'new' },
    learner: 'learner',

    probingBold: (leader: string) => `${leader} looks for the last entry that both have.`,
    probingWhy: 'A follower refuses an append whose previous entry it does not have, and says where to try next.',
    alsoLate: (others: number) => (others === 1 ? 'One more is behind.' : `${capitalize(count(others))} more are behind.`),

    spread: (index: number) => `${index} is committed`,
    spreadNote: 'for ever',
    spreadBold: 'Now the others learn it.',
    spreadWhy: (leader: string) => `${leader} tells them with its next message; each applies it when it hears so.`,

    calm: (index: number) => `All agree up to ${index}`,
    calmEmpty: 'Nothing written yet',
    calmSome: (running: number, members: number) => `${capitalize(count(running))} of ${count(members)} agree`,
    calmNote: 'next: a heartbeat',
    /** `hasLearners`: some of the members on the stage do not vote. */
    calmSpare: (spare: number, hasLearners: boolean) => {
      const voters = hasLearners ? (spare === 1 ? ' voter' : ' voters') : '';
      return spare === 0 ? 'None may fail now.' : `Any ${count(spare)}${voters} may fail.`;
    },
    calmWhy: (leader: string, members: number) =>
      members === 1
        ? `${leader} is a quorum by itself: its own disk decides.`
        : `A quorum would remain. Every 100 ms ${leader} says that it still leads.`,
    /** `vital` lists the members without which there is no quorum. */
    calmNoneWhy: (leader: string, vital: readonly string[]) =>
      `Without ${either(vital)} nobody reaches a quorum. Every 100 ms ${leader} says that it still leads.`,

    starting: 'Starting',
    startingBold: 'The members boot.',
    startingWhy: 'They read their disks and wait for a leader to call.',

    /** A client request, as it would be typed. */
    call: {
      put: (key: string, value: string) => `put ${key} ${value}`,
      get: (key: string) => `get ${key}`,
      delete: (key: string) => `del ${key}`,
      other: 'A call',
    },
    /** Describes an entry inside a sentence. */
    put: (key: string, value: string) => `${key} ${value}`,
  },

  legend: {
    region: 'Legend',
    colour: 'Colour',
    colourIs: 'term',
    shape: 'Shape',
    shapeIs: 'role',
    red: 'Red',
    redIs: 'fault',
    fill: 'Fill',
    memory: 'memory',
    disk: 'disk',
    committed: 'committed',
    applied: 'applied',
  },
};
