/** Lists the fields of a causal event for the inspector. Messages have their own view (`messageDetails.ts`). */
import { formatHex, keyText } from '../../base/index.ts';
import type { CausalEvent, Configuration, EventOf, RoleState, Tally } from '../../sim/index.ts';
import { entriesValue, type FieldValue, membersValue, numberValue, ROLE_OF, termValue, textValue } from './fieldValue.ts';

/** The key of a field's label in `i18n`. */
export type EventFieldName =
  | 'request'
  | 'role'
  | 'term'
  | 'vote'
  | 'leader'
  | 'candidate'
  | 'peer'
  | 'granted'
  | 'rejected'
  | 'active'
  | 'voters'
  | 'votersOutgoing'
  | 'learners'
  | 'quorum'
  | 'timeout'
  | 'timerReset'
  | 'took'
  | 'entries'
  | 'overwrittenBy'
  | 'index'
  | 'lastIndex'
  | 'commit'
  | 'revision'
  | 'keys'
  | 'lease'
  | 'ttl'
  | 'attempt'
  | 'error';

export interface EventField {
  readonly name: EventFieldName;
  readonly value: FieldValue;
  /** The value before the event, if the event changed it. */
  readonly before?: FieldValue;
}

const MAX_KEYS = 8;

export function eventFields(event: CausalEvent): readonly EventField[] {
  const calls = 'calls' in event ? event.calls : 'call' in event && event.call !== 0 ? [event.call] : [];
  return [...calls.slice(0, 1).map((value) => field('request', { type: 'call', value })), ...ownFields(event)];
}

function ownFields(event: CausalEvent): readonly EventField[] {
  switch (event.kind) {
    case 'boot':
    case 'stop':
    case 'arrival':
      if (event.state === undefined) return [];
      return [
        ...roleFields(event.state, event.state),
        count('lastIndex', event.state.lastIndex),
        count('commit', event.state.commit),
      ];
    case 'timer':
      return timerFields(event);
    case 'notice':
      return [field('peer', membersValue(event.peer))];
    case 'role':
      return [...roleFields(event.before, event.after), ...tallyFields(event.tally, event.config)];
    case 'vote':
      return [field('candidate', membersValue(event.candidate)), field('term', termValue(event.term))];
    case 'append':
      return [field('entries', entriesValue(event.entries))];
    case 'truncate':
      return [
        field('entries', entriesValue(event.removed)),
        field('overwrittenBy', entriesValue([event.by])),
        field('leader', membersValue(event.leader)),
      ];
    case 'fsync':
      return fsyncFields(event);
    case 'commit':
      return [{ ...count('commit', event.index), before: numberValue(event.previous) }, field('entries', entriesValue([event]))];
    case 'apply':
      return applyFields(event);
    case 'snapshot':
      return [count('index', event.index), field('term', termValue(event.term))];
    case 'compact':
    case 'readConfirmed':
      return [count('index', event.index)];
    case 'config':
      return [count('index', event.index), ...configFields(event.config)];
    case 'leaseExpiry':
      return [field('lease', textValue(formatHex(event.lease))), count('ttl', event.ttl), ...keyFields(event.keys)];
    case 'request':
      return [count('attempt', event.attempt)];
    case 'proposal':
      return [field('leader', membersValue(event.lead))];
    case 'failure':
      return [count('attempt', event.attempt), field('error', textValue(event.error.code))];
    case 'response':
      return event.error === undefined ? [] : [field('error', textValue(event.error.code))];
    default:
      return [];
  }
}

function roleFields(before: RoleState, after: RoleState): readonly EventField[] {
  const changed = <Key extends keyof RoleState>(name: EventFieldName, key: Key, format: (value: RoleState[Key]) => FieldValue) => ({
    ...field(name, format(after[key])),
    ...(before[key] !== after[key] && { before: format(before[key]) }),
  });
  return [
    changed('role', 'role', (role) => ({ type: 'role', value: ROLE_OF[role] })),
    changed('term', 'term', termValue),
    changed('vote', 'vote', membersValue),
    changed('leader', 'lead', membersValue),
  ];
}

function tallyFields({ granted, rejected }: Tally, { quorum }: Configuration): readonly EventField[] {
  if (granted.length + rejected.length === 0) return [];
  return [field('granted', membersValue(...granted)), field('rejected', membersValue(...rejected)), count('quorum', quorum)];
}

function timerFields(event: EventOf<'timer'>): readonly EventField[] {
  if (event.timer === 'checkQuorum') return [field('active', membersValue(...event.active)), count('quorum', event.config.quorum)];
  if (event.timer !== 'election' || event.isForced) return [];
  return [
    field('timeout', { type: 'duration', value: event.timeout }),
    field('timerReset', { type: 'time', value: event.resetBy.at }),
  ];
}

function fsyncFields({ at, startedAt, entries, ballot }: EventOf<'fsync'>): readonly EventField[] {
  const positions = entries.flatMap(({ term, index, last }) =>
    Array.from({ length: last - index + 1 }, (_, i) => ({ term, index: index + i })),
  );
  return [
    field('took', { type: 'duration', value: at - startedAt }),
    ...(positions.length === 0 ? [] : [field('entries', entriesValue(positions))]),
    ...(ballot === undefined ? [] : [field('term', termValue(ballot.term)), field('vote', membersValue(ballot.vote))]),
  ];
}

function applyFields({ index, entry, revision, changes, error }: EventOf<'apply'>): readonly EventField[] {
  return [
    entry === undefined ? count('index', index) : field('entries', entriesValue([entry])),
    ...(changes.length === 0 ? [] : [field('revision', { type: 'revision', value: revision })]),
    ...keyFields(changes.map(({ key }) => key)),
    ...(error === undefined ? [] : [field('error', textValue(error))]),
  ];
}

function configFields({ voters, votersOutgoing, learners, quorum }: Configuration): readonly EventField[] {
  return [
    field('voters', membersValue(...voters)),
    ...(votersOutgoing.length === 0 ? [] : [field('votersOutgoing', membersValue(...votersOutgoing))]),
    field('learners', membersValue(...learners)),
    count('quorum', quorum),
  ];
}

function keyFields(keys: readonly string[]): readonly EventField[] {
  const shown = [...keys.slice(0, MAX_KEYS).map(keyText), ...(keys.length > MAX_KEYS ? ['…'] : [])];
  return keys.length === 0 ? [] : [field('keys', textValue(shown.join(', ')))];
}

function field(name: EventFieldName, value: FieldValue): EventField {
  return { name, value };
}

function count(name: EventFieldName, value: number): EventField {
  return field(name, numberValue(value));
}
