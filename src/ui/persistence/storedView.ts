/** Converts the view of a run to JSON and back. */
import { NOTHING_OPENED, type Opened } from '../core/arrangement/opened.ts';
import type { Selectable } from '../core/stores/selection.ts';
import type { RunView } from '../core/tabStore.ts';
import { VIEW_MODES } from '../core/views/drawnParts.ts';
import { MAXIMIZABLE_REGIONS, PANELS, PHONE_TABS, STORE_DETAILS, TIME_VIEWS, VIEWS } from '../core/views/viewIds.ts';
import {
  arrayOf,
  boolean,
  integer,
  mapValues,
  number,
  object,
  objectOf,
  oneOf,
  optional,
  type Parser,
  recordOf,
  string,
} from './parsers.ts';

/** Only the outline is checked, as with the run that the item refers to. */
const selectable = objectOf({ type: string }) as Parser<unknown> as Parser<Selectable>;

const BEFORE_WHY = {
  selected: optional(selectable),
  selectedBar: optional(objectOf({ key: string, modRevision: integer })),
  panels: arrayOf(oneOf(PANELS)),
  maximized: optional(oneOf(MAXIMIZABLE_REGIONS)),
};

const OPENED: Readonly<Record<string, Parser<unknown>>> = {
  ...BEFORE_WHY,
  viewMode: oneOf(VIEW_MODES),
  view: oneOf(VIEWS),
  storeDetails: optional(oneOf(STORE_DETAILS)),
  isConsoleOpen: boolean,
  phoneTab: oneOf(PHONE_TABS),
  phonePanel: oneOf(PANELS),
  showsCluster: boolean,
  beforeWhy: optional((json) => ({
    selected: undefined,
    selectedBar: undefined,
    maximized: undefined,
    ...objectOf(BEFORE_WHY)(json),
  })),
  panelMember: integer,
  storeMember: integer,
  revision: optional(integer),
  // A new page moves no focus.
  focusTarget: () => undefined,
} satisfies Record<keyof Opened, Parser<unknown>>;

/** An override that is undefined closes what an activity has opened. JSON would drop it, so it is stored as null. */
const serializeChanges = (changes: Partial<Opened>) => mapValues(changes, (value) => value ?? null);
const parseChanges: Parser<Partial<Opened>> = (json) =>
  mapValues(object(json), (value, name) => OPENED[name]?.(value ?? undefined));

export function serializeView(view: RunView): unknown {
  return { ...view, opened: { ...view.opened, overrides: mapValues(view.opened.overrides, serializeChanges) } };
}

const parseFields = objectOf({
  opened: objectOf({
    own: (json): Opened => ({ ...NOTHING_OPENED, ...parseChanges(json) }),
    overrides: recordOf(parseChanges),
    hasConsoleChoice: boolean,
    prefersClosedConsole: boolean,
    runId: string,
  }),
  settings: objectOf({ viewMode: oneOf(VIEW_MODES), timeView: optional(oneOf(TIME_VIEWS)) }),
  sequence: objectOf({
    hasDetails: boolean,
    range: optional(objectOf({ from: number, to: number })),
    follow: oneOf(['activity', 'playhead', 'off']),
    // An unknown kind hides nothing.
    filter: objectOf({ hidden: arrayOf(string as Parser<RunView['sequence']['filter']['hidden'][number]>) }),
    listFilter: objectOf({ member: integer, text: string }),
    historyKey: string,
  }),
  followedKey: string,
  speed: (json) => (json === 'auto' ? json : number(json)),
});

export function parseView(json: unknown): RunView {
  const view = parseFields(json);
  return { ...view, settings: { timeView: undefined, ...view.settings }, sequence: { range: undefined, ...view.sequence } };
}
