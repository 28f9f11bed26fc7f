/** Simulates a run again without the event log, and reads each member's own fields around every step of its Raft. */
import { type Message, raftFirstIndex, raftLastIndex, raftTermAt, storageLastIndex } from '../../../src/engine/raft/index.ts';
import { advanceInline, createInlineRun, type History, type Host, type Kernel, ordinalOf } from '../../../src/sim/index.ts';

export type Fields = ReturnType<typeof fieldsOf>;

export interface ObservedStep {
  readonly from: number;
  readonly message: Message;
  readonly before: Fields;
  readonly after: Fields;
  /** The messages that it queued for other members. */
  readonly sent: readonly (Omit<Message, 'to'> & { readonly to: number })[];
}

/** What one member did in one instant. */
export interface Instant {
  readonly member: number;
  readonly at: number;
  readonly steps: ObservedStep[];
  /** Its fields before and after each input and each apply, and after a boot. */
  readonly states: Fields[];
  readonly applies: { readonly index: number; readonly commit: number }[];
  readonly senders: number[];
}

function fieldsOf(host: Host) {
  const { raft, appliedIndex, disk } = host.member;
  const ordinals = (ids: readonly Message['to'][]) => ids.map((id) => ordinalOf(host, id)).sort((a, b) => a - b);
  const lastIndex = raftLastIndex(raft);
  const { config, progress, votes } = raft.tracker;
  return {
    role: raft.role,
    term: raft.term,
    vote: ordinalOf(host, raft.vote),
    lead: ordinalOf(host, raft.lead),
    commit: raft.log.committed,
    applied: appliedIndex,
    firstIndex: raftFirstIndex(raft),
    last: { term: raftTermAt(raft, lastIndex) ?? 0, index: lastIndex },
    terms: Array.from({ length: lastIndex + 1 }, (_, index) => raftTermAt(raft, index)),
    stored: {
      term: raft.storage.hardState.term,
      vote: ordinalOf(host, raft.storage.hardState.vote),
      lastIndex: storageLastIndex(raft.storage),
    },
    writing: disk.writing.flatMap(({ ready }) => ready?.entries.map(({ index }) => index) ?? []),
    peers: new Map(progress.map(({ id, matchIndex, nextIndex }) => [ordinalOf(host, id), { matchIndex, nextIndex }])),
    active: ordinals(progress.filter((peer) => peer.recentActive).map(({ id }) => id)),
    granted: ordinals([...votes.keys()].filter((id) => votes.get(id))),
    rejected: ordinals([...votes.keys()].filter((id) => !votes.get(id))),
    voters: ordinals(config.voters),
    votersOutgoing: ordinals(config.votersOutgoing),
    timeoutTicks: raft.randomizedElectionTimeout,
    confirmedReads: raft.reads.confirmed,
  };
}

export function observeMembers(history: History): Map<string, Instant> {
  const { scenario, journal, now } = history.run.kernel;
  const run = createInlineRun(scenario, { journal });
  const instants = new Map<string, Instant>();

  function observe(host: Host, at: number): Instant {
    const member = host.config.ordinal;
    const instant = instants.get(`${member} ${at}`) ?? { member, at, steps: [], states: [], applies: [], senders: [] };
    instants.set(`${member} ${at}`, instant);
    const { raft } = host.member;
    const queued = () => [...raft.messages, ...raft.messagesAfterAppend];
    const open: { before: Fields; old: Message[] }[] = [];
    instant.states.push(fieldsOf(host));
    raft.observer = {
      beforeStep: () => void open.push({ before: fieldsOf(host), old: queued() }),
      afterStep(message) {
        const { before, old } = open.pop() ?? { before: fieldsOf(host), old: [] };
        const sent = queued().flatMap((reply) =>
          old.includes(reply) || reply.to === raft.id ? [] : { ...reply, to: ordinalOf(host, reply.to) },
        );
        instant.steps.push({ from: ordinalOf(host, message.from), message, before, after: fieldsOf(host), sent });
      },
    };
    host.member.observer = (step) => {
      if (step.type === 'applying') instant.applies.push({ index: step.entry.index, commit: raft.log.committed });
      instant.states.push(fieldsOf(host));
    };
    return instant;
  }

  let current: Instant | undefined;
  const observer: Partial<Kernel['observer']> = {
    onBoot: (host, at) => void observe(host, at),
    beforeInput(host, input, at, delivery) {
      current = observe(host, at);
      if (input.type === 'message' && delivery !== undefined && 'from' in delivery) current.senders.push(Number(delivery.from));
    },
    afterInput: (host) => void current?.states.push(fieldsOf(host)),
  };
  // The proxy supplies the other methods.
  run.kernel.observer = new Proxy(observer, {
    get: (target, name) => Reflect.get(target, name) ?? (() => {}),
  }) as Kernel['observer'];
  advanceInline(run, now);
  return instants;
}
