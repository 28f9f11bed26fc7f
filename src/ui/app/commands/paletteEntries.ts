/**
 * Lists everything that the palette finds: the menus' commands and the groups that have no menu, with their texts in all languages.
 */
import type { Messages } from '../../../i18n/index.ts';
import { DRILLS, INTRO_ID, LESSONS, LESSONS_WITH_CHALLENGE, lessonsOf, SCENES } from '../../../lessons/index.ts';
import { UNSAFE_SWITCHES } from '../../../workers/index.ts';
import { glossarySections } from '../../components/glossary/glossary.ts';
import { focusConsole } from '../../core/actions/focusConsole.ts';
import type { AppServices } from '../../core/appContext.tsx';
import { playAgain, stepBack, stepForward, togglePlayback } from '../../core/keyboard/shortcutTable.ts';
import { type ContentLink, EXHIBITS, HELP_SECTIONS } from '../../core/stores/overlay.ts';
import { PANEL_KEYS, PANELS, STORE_DETAILS, VIEW_KEYS, VIEWS } from '../../core/views/viewIds.ts';
import { viewNamesOf } from '../../core/views/viewNames.ts';
import { actionsOf, myLessons, titleOf } from '../../learn/editor/myLessons.ts';
import { openLesson } from '../../learn/lessons/openLesson.ts';
import { pathChoice, pathInLearn } from '../../learn/lessons/storedPath.ts';
import { openRow } from '../../learn/tutorial/openRow.ts';
import { ROWS } from '../../learn/tutorial/rows/table.ts';
import { localize, plainText } from '../../regions/annotations/annotationHelpers.ts';
import { stripMarkup } from '../../regions/annotations/InlineMarkup.tsx';
import { beginOpenRequest, showPractice } from '../../session/openRequests.ts';
import { ALIASES } from './aliases.ts';
import { linkCommands, memberCommands, quickActionCommands } from './clusterCommands.ts';
import { type CommandGroup, commandsOf, type PageCommand, type PageCommandContext, revealingNothing } from './command.ts';
import { MENUS } from './commandTable.ts';
import { KEYWORDS } from './keywords.ts';
import { type SearchTexts, search } from './search.ts';

export interface PaletteEntry extends SearchTexts {
  /** Unique among all entries. */
  readonly key: string;
  /** In the page's language. */
  readonly command: PageCommand;
  /** The name of its menu or group. */
  readonly group: string;
}

const playback: CommandGroup = ({ app, messages }) => {
  const { chrome } = messages;
  const { run } = app.runs.getState();
  const { reasons } = messages.commands;
  const { playing, atLive, hasUserAction } = run.state();
  return [
    { id: 'play', text: playing ? chrome.pause : chrome.play, keys: chrome.space, run: () => togglePlayback(app) },
    app.pageState.getState().challengeActions === undefined && {
      id: 'again',
      text: chrome.again,
      keys: 'R',
      disabledReason: hasUserAction ? undefined : reasons.nothingToReplay,
      run: () => void playAgain(app),
    },
    { id: 'step', text: chrome.step, keys: '→', run: () => stepForward(app, { shiftKey: false }) },
    { id: 'stepBack', text: chrome.stepBack, keys: '←', run: () => stepBack(app) },
    { id: 'event', text: messages.commands.stepEvent, keys: 'Shift →', run: () => stepForward(app, { shiftKey: true }) },
    {
      id: 'live',
      text: chrome.backToLive,
      keys: 'L',
      disabledReason: atLive ? reasons.live : undefined,
      run: () => run.backToLive(),
    },
    {
      id: 'branch',
      text: messages.persistence.branchHere,
      disabledReason: atLive ? reasons.notRewound : undefined,
      run: async () => (await app.branches.getState().loadManager())?.startBranch(),
    },
    {
      id: 'undo',
      text: chrome.undo,
      keys: 'Ctrl Z',
      disabledReason: app.actions.canUndo() ? undefined : chrome.nothingToUndo,
      run: app.actions.undo,
    },
  ];
};

/** The views, the console, the Store's details and the panels. The command table has the Rules panel. */
const views: CommandGroup = ({ app, messages }) => [
  ...VIEWS.map((id) => ({
    id,
    text: viewNamesOf(messages)[id],
    keys: VIEW_KEYS[id],
    run: () => app.arrangement.dispatch({ type: 'showRegion', region: id }),
  })),
  { id: 'console', text: messages.workbench.tabs.console, keys: '/', run: () => focusConsole(app) },
  ...STORE_DETAILS.map((id, at) => ({
    id,
    text: messages.storeDetails.names[id],
    note: messages.workbench.store,
    keys: String(at + 1),
    run: () => {
      app.arrangement.dispatch({ type: 'set', storeDetails: id, focusTarget: 'details' });
      app.arrangement.dispatch({ type: 'showRegion', region: 'store' });
    },
  })),
  ...PANELS.filter((id) => id !== 'rules').map((id) => ({
    id,
    text: messages.panels.names[id],
    ...(id === 'inspector' && { note: messages.panels.why }),
    keys: PANEL_KEYS[id],
    run: () => app.arrangement.dispatch({ type: 'showPanel', panel: id }),
  })),
];

async function open(app: AppServices, kind: ContentLink['kind'], id: string): Promise<void> {
  const signal = beginOpenRequest(app);
  await (await import('../../learn/openContent.ts')).openContent(app, { kind, id }, signal);
}

const learn: CommandGroup = ({ app, language, messages }) => [
  { id: 'catalog', text: messages.commands.catalog, run: () => app.overlay.getState().open('catalog') },
  {
    id: 'tutorial',
    text: messages.tutorial.title,
    note: messages.catalog.article.about,
    run: () => app.overlay.getState().open('catalog', { initialTab: 'article' }),
  },
  {
    id: 'practice',
    text: messages.commands.practice,
    note: messages.commands.practiceNote,
    run: () => showPractice(app),
  },
  {
    id: 'lab',
    ...messages.topbar.labCommand,
    run: () => app.overlay.getState().open('lab'),
  },
  ...SCENES.map((scene) => ({
    id: scene.id,
    section: `${messages.catalog.practice.name} › ${messages.catalog.scenes.title}`,
    text: scene.title[language],
    note: plainText(language, scene.text),
    run: () => open(app, 'scene', scene.id),
  })),
];

/** As in Learn, opening a lesson of the path chooses that path. */
const lessons: CommandGroup = ({ app, language }) => {
  const path = pathInLearn();
  return LESSONS.map(({ id, title }) => ({
    id,
    text: title[language],
    run() {
      if (path !== undefined && id !== INTRO_ID && lessonsOf(path).some((lesson) => lesson.id === id)) pathChoice.write(path);
      return openLesson(app, id);
    },
  }));
};

const mine: CommandGroup = ({ app, language, messages }) =>
  myLessons().flatMap((row) => {
    const texts = messages.catalog.mine;
    const title = titleOf(row, messages, language);
    return actionsOf(app, row).map(({ id, run }) => ({
      id: `${row.key}/${id}`,
      text: id === 'play' ? title : texts.action(texts[id], title),
      section: texts.kinds[row.kind],
      run,
    }));
  });

const drills: CommandGroup = ({ app, language }) =>
  DRILLS.map(({ id, title }) => ({ id, text: title[language], run: () => open(app, 'drill', id) }));

async function openLessonChallenge(app: AppServices, id: string): Promise<void> {
  const signal = beginOpenRequest(app);
  await (await import('../../learn/challenge/openChallenge.ts')).openBuiltInChallenge(app, { kind: 'lesson', id }, signal);
}

const challenges: CommandGroup = ({ app, language }) =>
  LESSONS_WITH_CHALLENGE.map(({ id, title }) => ({ id, text: title[language], run: () => openLessonChallenge(app, id) }));

const labRuns: CommandGroup = ({ app, messages }) => [
  { id: 'mystery', text: messages.mystery.title, run: () => open(app, 'lab', 'mystery') },
  ...UNSAFE_SWITCHES.map((id) => ({ id, text: messages.lab.switches[id].title, note: id, run: () => open(app, 'lab', id) })),
];

const tutorial: CommandGroup = ({ app, language }) =>
  ROWS.map((row, i) => ({
    id: String(row.ids[0]),
    text: `${i + 1}. ${localize(language, row.claim)}`,
    note: stripMarkup(localize(language, row.task)),
    run: () => openRow(app, row),
  }));

const exhibits: CommandGroup = ({ app, messages }) =>
  EXHIBITS.map((exhibit) => ({
    id: exhibit,
    text: messages.exhibits[exhibit].title,
    note: messages.exhibits[exhibit].summary,
    run: () => app.overlay.getState().open('exhibit', { exhibit }),
  }));

const help: CommandGroup = ({ app, messages }) =>
  HELP_SECTIONS.map((section) => ({
    id: section,
    text: messages.help[section],
    run: () => app.overlay.getState().open('help', { section }),
  }));

const glossary: CommandGroup = ({ language }) =>
  glossarySections(language)
    .flatMap(({ terms }) => terms)
    .map(({ title, definition }, i) => ({ id: String(i), text: title, note: definition }));

/** With their names, in the order of an empty search, which also decides between equally good matches. */
function groupsOf(messages: Messages): Readonly<Record<string, readonly [name: string, rows: CommandGroup]>> {
  const { topbar, chrome } = messages;
  const { groups } = messages.commands;
  return {
    learn: [topbar.learn, revealingNothing(learn)],
    quickActions: [groups.quickActions, quickActionCommands],
    page: [groups.page, MENUS.page],
    help: [chrome.help, revealingNothing(help)],
    teach: [topbar.teach, MENUS.teach],
    view: [topbar.view, MENUS.view],
    runs: [topbar.runs, MENUS.runs],
    cluster: [topbar.cluster, MENUS.cluster],
    views: [topbar.view, views],
    playback: [groups.playback, revealingNothing(playback)],
    speed: [chrome.speedMenu, MENUS.speed],
    mine: [messages.catalog.mine.title, revealingNothing(mine)],
    lessons: [groups.lessons, revealingNothing(lessons)],
    members: [groups.members, memberCommands],
    drills: [groups.drills, revealingNothing(drills)],
    exhibits: [groups.exhibits, revealingNothing(exhibits)],
    glossary: [groups.glossary, revealingNothing(glossary)],
    links: [groups.links, linkCommands],
    tutorial: [groups.tutorial, revealingNothing(tutorial)],
    challenges: [messages.catalog.challenges.label, revealingNothing(challenges)],
    labRuns: [messages.catalog.labRuns.label, revealingNothing(labRuns)],
  };
}

/**
 * @param page the context in the page's language
 * @param others the same in the other languages
 */
export function paletteEntries(page: PageCommandContext, others: readonly PageCommandContext[]): readonly PaletteEntry[] {
  const shown = rowsOf(page);
  const translations = [shown, ...others.map(rowsOf)];
  return [...shown].map(([key, { command, group }]) => {
    const rows = translations.flatMap((translation) => translation.get(key) ?? []);
    return {
      key,
      command,
      group,
      titles: rows.map((row) => row.command.text),
      aliases: ALIASES[kindOf(key)]?.split(', ') ?? [],
      categories: [
        KEYWORDS[key] ?? '',
        key.startsWith('lessons/') ? command.id : '',
        ...rows.flatMap((row) => [row.group, row.command.section ?? '']),
      ],
      notes: rows.map((row) => row.command.note ?? ''),
    };
  });
}

/**
 * The entries that match, best first. A disabled command is not repeated for each member or link: only the first is kept, and none
 * if the same command is enabled for another.
 */
export function paletteResults(entries: readonly PaletteEntry[], query: string): readonly PaletteEntry[] {
  const found = search(entries, query);
  const isEnabled = ({ command }: PaletteEntry) => command.disabledReason === undefined;
  return found.filter((entry) => {
    if (isEnabled(entry)) return true;
    const alike = found.filter((other) => kindOf(other.key) === kindOf(entry.key));
    return alike[0] === entry && !alike.some(isEnabled);
  });
}

/** The same for a command of any member or link. */
function kindOf(key: string): string {
  return key.replace(/-n\d+/g, '');
}

/** Replaces a submenu with its rows, which its label also finds. */
function withoutSubmenus(command: PageCommand): readonly PageCommand[] {
  const section = `${command.section ?? ''} ${command.text}`.trim();
  return command.submenu?.flatMap((row) => withoutSubmenus({ section, ...row })) ?? [command];
}

function rowsOf(context: PageCommandContext): ReadonlyMap<string, Pick<PaletteEntry, 'command' | 'group'>> {
  const rows = Object.entries(groupsOf(context.messages)).flatMap(([groupId, [group, definition]]) =>
    commandsOf(definition, context)
      .flatMap(withoutSubmenus)
      .map((command) => [`${groupId}/${command.id}`, { command, group }] as const),
  );
  return new Map(rows);
}
