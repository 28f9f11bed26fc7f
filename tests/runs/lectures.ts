/** Seeded generators of typical classroom runs, for measuring link sizes. Actions fall on arbitrary microseconds. */
import { below, createPrng, type Prng, utf8Encode, ZERO_ID } from '../../src/base/index.ts';
import type { ApiRequest } from '../../src/engine/server/index.ts';
import type { SavedConsoleTab, SavedRun } from '../../src/runs/index.ts';
import { type Action, callText, freshScenario, type JournalEntry, SECOND } from '../../src/sim/index.ts';

/** A state prepared for a lecture: three puts, a partition and a crashed member. */
export function preparedState(seed: number): SavedRun {
  const lecture = createLecture(seed);
  lecture.type(0, putOf('name', 'etcd'));
  lecture.type(0, putOf('stock', '5'));
  lecture.type(1, putOf('stock', '4'));
  lecture.act({ type: 'crash', member: 4 });
  lecture.act(wall(lecture.prng, 1));
  return lecture.save('What a majority is for');
}

/** Ten minutes of typed commands, with an occasional fault and repair. */
export function longDemo(seed: number, actionCount: number): SavedRun {
  const lecture = createLecture(seed);
  const { prng } = lecture;
  const keys = ['/app/db', '/app/cache', 'counter', 'lock', 'users/alice', 'users/bob', 'flag'];
  const values = ['10.0.0.5:5432', 'on', 'off', '17', '18', 'hello world', '{"role":"admin"}', 'Zürich', '你好'];
  const pick = (from: readonly string[]) => from[below(prng, from.length)] ?? '';
  for (let i = 0; i < actionCount; i++) {
    const tab = below(prng, 2);
    const member = 1 + below(prng, 5);
    const kind = below(prng, 20);
    if (kind < 9) lecture.type(tab, putOf(pick(keys), pick(values)));
    else if (kind < 12) lecture.type(tab, { ...getOf(pick(keys)), serializable: below(prng, 3) === 0 });
    else if (kind < 13) lecture.type(tab, { type: 'deleteRange', key: utf8Encode(pick(keys)), rangeEnd: '', prevKv: false });
    else if (kind < 14) lecture.type(tab, { ...getOf('/app/'), rangeEnd: '/app0' });
    else if (kind < 15) lecture.act({ type: 'crash', member });
    else if (kind < 17) lecture.act({ type: 'restart', member });
    else if (kind < 18) lecture.act({ type: 'cut', cause: 'hand', links: [[member, (member % 5) + 1]] });
    else if (kind < 19) lecture.act(wall(prng, i));
    else lecture.act({ type: 'heal', cause: 'all', links: everyLink(5) });
  }
  return lecture.save('');
}

interface Lecture {
  readonly prng: Prng;
  /** In one of the two consoles. */
  type(tab: number, request: ApiRequest): void;
  act(action: Action): void;
  save(title: string): SavedRun;
}

/** The page's initial state: the example keys are written, and the consoles are clients 2 and 3. */
function createLecture(seed: number): Lecture {
  const prng = createPrng(seed, 'lecture');
  const journal: JournalEntry[] = [];
  const history: string[][] = [[], []];
  let at = 3 * SECOND;
  let call = 0;
  const act = (action: Action) => {
    journal.push({ at, order: journal.length, action });
    at += SECOND + below(prng, 10 * SECOND);
  };
  const ask = (client: number, member: number, request: ApiRequest) =>
    act({
      type: 'call',
      client,
      call: ++call,
      endpoints: [member],
      request,
      timeout: 5 * SECOND,
      requireLeader: false,
      text: callText(request),
    });
  ask(1, 1, putOf('name', 'etcd'));
  ask(1, 1, putOf('color', 'red'));
  return {
    prng,
    act,
    type(tab, request) {
      history[tab]?.push(callText(request));
      ask(tab + 2, tab + 1, request);
    },
    save(title) {
      const tabs = history.map((lines, i): SavedConsoleTab => ({ client: i + 2, member: i + 1, history: lines, lines: [] }));
      return {
        title,
        scenario: { ...freshScenario(5, 1 + below(prng, 1_000)), boot: 'etcd', quotaBytes: 0 },
        journal,
        end: at,
        place: { at, isPlaying: false },
        consoles: { tabs, front: 1 },
        marks: [],
        digests: [],
      };
    },
  };
}

export function putOf(key: string, value: string): Extract<ApiRequest, { type: 'put' }> {
  const rest = { lease: ZERO_ID, prevKv: false, ignoreValue: false, ignoreLease: false };
  return { type: 'put', key: utf8Encode(key), value: utf8Encode(value), ...rest };
}

function getOf(key: string): Extract<ApiRequest, { type: 'range' }> {
  const bounds = { minModRevision: 0, maxModRevision: 0, minCreateRevision: 0, maxCreateRevision: 0 };
  const order = { sortOrder: 'none', sortTarget: 'key' } as const;
  const flags = { serializable: false, keysOnly: false, countOnly: false };
  return { type: 'range', key: utf8Encode(key), rangeEnd: '', limit: 0, revision: 0, ...order, ...flags, ...bounds };
}

/** n1 and n2 on one side, as the page draws it. */
function wall(prng: Prng, id: number): Action {
  const edge = () => below(prng, 10_000) / 10_000;
  const links = [1, 2].flatMap((a) => [3, 4, 5].flatMap((b) => [[a, b] as const, [b, a] as const]));
  return { type: 'cut', cause: `wall:${id}`, links, wall: { x1: edge(), y1: 0, x2: edge(), y2: 1 } };
}

function everyLink(members: number): readonly (readonly [number, number])[] {
  const ordinals = Array.from({ length: members }, (_, i) => i + 1);
  return ordinals.flatMap((from) => ordinals.filter((to) => to !== from).map((to) => [from, to] as const));
}
