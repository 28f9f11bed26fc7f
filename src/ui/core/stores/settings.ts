/** The user's settings, persisted in localStorage where the browser allows it. */
import { createStore, type StoreApi } from 'zustand/vanilla';
import type { Language } from '../../../i18n/index.ts';
import type { ViewMode } from '../views/drawnParts.ts';
import { isTimeView, type TimeView } from '../views/viewIds.ts';

/** 'black': the dark theme with a black stage, for projectors in dark rooms. */
export type ThemeChoice = 'light' | 'dark' | 'black' | 'system';
/** The hints shown on first use. Only 'cut' is still shown, but stored settings may contain the others. */
export type FirstRunHintId = 'cut' | 'split' | 'type';

/** The right column, the panels' own column in a wide window, and the open console. */
export const RESIZABLE_REGIONS = ['column', 'panels', 'console'] as const;
export type ResizableRegion = (typeof RESIZABLE_REGIONS)[number];
/** px, for the regions that the user has resized. */
type RegionSizes = Readonly<Partial<Record<ResizableRegion, number>>>;

export interface Settings {
  readonly theme: ThemeChoice;
  /** Presentation mode: everything is large enough to read from the back row. */
  readonly isPresentationMode: boolean;
  readonly showsMessageLabels: boolean;
  /** Letters, digits and punctuation act as shortcuts. Users of speech input or a screen reader may need them off (WCAG 2.1.4). */
  readonly hasSingleKeyShortcuts: boolean;
  /** The view that the user last chose with the switch. */
  readonly viewMode: ViewMode;
  /** `viewMode` has been set during this visit. */
  readonly hasChosenView: boolean;
  /** From `?view=`. The page starts in it, and it is not stored. */
  readonly linkedViewMode?: ViewMode | undefined;
  readonly language: Language;
  /** This visit's number, counting from 1. */
  readonly visits: number;
  /** The hints whose action the user has performed. */
  readonly completedHints: readonly FirstRunHintId[];
  readonly sizes: RegionSizes;
  /** The time view that the user left open. Whether the console is open is stored with the run. */
  readonly timeView: TimeView | undefined;
  setViewMode(viewMode: ViewMode): void;
  setTheme(theme: ThemeChoice): void;
  setPresentationMode(isPresentationMode: boolean): void;
  setShowsMessageLabels(showsMessageLabels: boolean): void;
  setSingleKeyShortcuts(hasSingleKeyShortcuts: boolean): void;
  setLanguage(language: Language): void;
  /** Hides a hint permanently. */
  completeHint(hint: FirstRunHintId): void;
  /** @param size px; undefined restores the default */
  resize(region: ResizableRegion, size: number | undefined): void;
  setTimeView(view: TimeView | undefined): void;
}

export type SettingsStore = StoreApi<Settings>;

/** `WEB_STORAGE.settings`. It is passed in because `persistence` imports `core`. */
interface SettingsStorage {
  read(): unknown;
  write(settings: StoredSettings): void;
}

interface StoredSettings {
  readonly theme: ThemeChoice;
  /** Presentation mode. */
  readonly hall: boolean;
  readonly language: Language;
  readonly visits: number;
  /** The first-run hints that are done. */
  readonly chipsDone: readonly FirstRunHintId[];
  readonly sizes: RegionSizes;
  /** The time view that is open. */
  readonly dockView?: TimeView;
  /** Omitted: detailed. */
  readonly view?: 'simple';
  /** Omitted while they are shown. */
  readonly messageLabels?: boolean;
  /** Omitted while they are on. */
  readonly singleKeyShortcuts?: boolean;
}

/**
 * Loads the settings, counts this visit, and saves every change. Without `storage` nothing is persisted.
 * @param fixed overrides the stored settings
 * @param language the default if the user has never chosen one
 */
export function createSettings(
  storage: SettingsStorage | undefined,
  fixed: Partial<StoredSettings> = {},
  language: Language = 'en',
): SettingsStore {
  const stored = { language, ...parseSettings(storage?.read()), ...fixed };
  const store = createStore<Settings>()((set, get) => ({
    theme: stored.theme ?? 'system',
    isPresentationMode: stored.hall ?? false,
    showsMessageLabels: stored.messageLabels ?? true,
    hasSingleKeyShortcuts: stored.singleKeyShortcuts ?? true,
    viewMode: stored.view ?? 'detailed',
    hasChosenView: false,
    language: stored.language,
    visits: (stored.visits ?? 0) + 1,
    completedHints: stored.chipsDone ?? [],
    sizes: stored.sizes ?? {},
    timeView: stored.dockView,
    setTimeView: (timeView) => set({ timeView }),
    setViewMode: (viewMode) => set({ viewMode, linkedViewMode: undefined, hasChosenView: true }),
    setTheme: (theme) => set({ theme }),
    setPresentationMode: (isPresentationMode) => set({ isPresentationMode }),
    setShowsMessageLabels: (showsMessageLabels) => set({ showsMessageLabels }),
    setSingleKeyShortcuts: (hasSingleKeyShortcuts) => set({ hasSingleKeyShortcuts }),
    setLanguage: (language) => set({ language }),
    completeHint: (hint) => {
      if (!get().completedHints.includes(hint)) set({ completedHints: [...get().completedHints, hint] });
    },
    resize: (region, size) => {
      const { [region]: _, ...others } = get().sizes;
      set({ sizes: size === undefined ? others : { ...others, [region]: size } });
    },
  }));
  const save = (settings: Settings) =>
    storage?.write({
      theme: settings.theme,
      hall: settings.isPresentationMode,
      language: settings.language,
      visits: settings.visits,
      chipsDone: settings.completedHints,
      sizes: settings.sizes,
      ...(settings.viewMode === 'simple' && { view: settings.viewMode }),
      ...(settings.timeView && { dockView: settings.timeView }),
      ...(!settings.showsMessageLabels && { messageLabels: false }),
      ...(!settings.hasSingleKeyShortcuts && { singleKeyShortcuts: false }),
    });
  save(store.getState());
  store.subscribe(save);
  return store;
}

/** The stored settings, without invalid fields. */
export function parseSettings(value: unknown): Partial<StoredSettings> {
  if (typeof value !== 'object' || value === null) return {};
  // The line above has checked that the value is an object.
  const fields = value as Record<string, unknown>;
  const { theme, hall, language, visits, chipsDone, sizes, dockView, messageLabels, singleKeyShortcuts, view } = fields;
  return {
    ...(theme === 'light' || theme === 'dark' || theme === 'black' || theme === 'system' ? { theme } : {}),
    ...(view === 'simple' ? { view } : {}),
    ...(typeof hall === 'boolean' ? { hall } : {}),
    ...(typeof messageLabels === 'boolean' ? { messageLabels } : {}),
    ...(typeof singleKeyShortcuts === 'boolean' ? { singleKeyShortcuts } : {}),
    ...(language === 'en' || language === 'zh' ? { language } : {}),
    ...(typeof visits === 'number' && Number.isSafeInteger(visits) && visits >= 0 ? { visits } : {}),
    ...(Array.isArray(chipsDone) ? { chipsDone: chipsDone.filter(isHintId) } : {}),
    ...(typeof sizes === 'object' && sizes !== null ? { sizes: readSizes(sizes) } : {}),
    ...(isTimeView(dockView) ? { dockView } : {}),
  };
}

function readSizes(stored: object): RegionSizes {
  const isSize = ([region, size]: readonly [string, unknown]) =>
    RESIZABLE_REGIONS.some((known) => known === region) && Number.isSafeInteger(size) && (size as number) > 0;
  return Object.fromEntries(Object.entries(stored).filter(isSize));
}

function isHintId(value: unknown): value is FirstRunHintId {
  return value === 'cut' || value === 'split' || value === 'type';
}

/** The language of a user who has not chosen one. */
export function browserLanguage(): Language {
  return navigator.language.toLowerCase().startsWith('zh') ? 'zh' : 'en';
}
