/**
 * The command table. Each row is a result of the palette, and an item of a menu in the top bar unless its home is elsewhere.
 * Lazy-loaded after the first paint. paletteEntries.ts adds the groups that have no menu.
 */

import { LANGUAGES } from '../../../i18n/index.ts';
import { reconfigAllowedAt } from '../../../view/index.ts';
import { CLUSTER_PRESETS, clusterKindOf, defaultScenario, PRESET_FIELDS } from '../../../workers/index.ts';
import { chooseFile } from '../../components/chooseFile.ts';
import { SLOW_LATENCY } from '../../core/actions/faultActions.ts';
import { canSlowAll } from '../../core/actions/offeredActions.ts';
import type { AppServices } from '../../core/appContext.tsx';
import type { Reveals } from '../../core/arrangement/disclose.ts';
import { CLUSTER_SIZES } from '../../core/format/clusterSizes.ts';
import { formatClock, formatSpeed } from '../../core/format/formatTime.ts';
import { thisCopy } from '../../core/hosting/thisCopy.ts';
import { isManual } from '../../core/run/drill.ts';
import { canAnnotate } from '../../core/stores/runs.ts';
import { RESIZABLE_REGIONS } from '../../core/stores/settings.ts';
import { MAXIMIZABLE_REGIONS, PANEL_KEYS } from '../../core/views/viewIds.ts';
import { hasEditorTools } from '../../learn/editor/loadEditorTools.ts';
import { distinctNames } from '../../session/branches/branchNames.ts';
import { describeSettings } from '../../session/comparison/describeSettings.ts';
import { hasInheritableLogs, inheritedKind, inheritedLogs } from '../../session/inheritedKind.ts';
import { openRecentRun, resetCluster } from '../../session/replaceRun.ts';
import { openUserFiles } from '../files/openUserFiles.ts';
import { clearScreen } from './clearScreen.ts';
import { type CommandGroup, type PageCommand, type PageCommandContext, revealingNothing } from './command.ts';

const THEMES = ['light', 'dark', 'black', 'system'] as const;
const SPEEDS = ['auto', 1 / 1000, 1 / 200, 1 / 50, 1 / 10, 1, 10] as const;

const cluster: CommandGroup = (context) => {
  const { app, messages } = context;
  const { actions } = app;
  const { chrome, stage } = messages;
  const text = messages.commands;
  const { run } = app.runs.getState();
  const { members } = run.scenario;
  const allowedAt = reconfigAllowedAt(run.frame(), { type: 'add' });
  const note = allowedAt === undefined ? undefined : stage.notBefore(formatClock(allowedAt));
  const { kind, givenLogs } = messages.clusterSettings;
  const hasLogs = hasInheritableLogs(app);
  const restart = (size: number, fields = inheritedKind(app)) =>
    resetCluster(app, size, { ...fields, ...inheritedLogs(app, size) });
  return [
    ...section(
      kind.title,
      CLUSTER_PRESETS.map((id) => ({
        id,
        text: kind.names[id],
        note: hasLogs ? givenLogs.kindNotes[id] : kind.notes[id],
        chosen: id === clusterKindOf(run.scenario),
        run: () => restart(members, PRESET_FIELDS[id]),
      })),
    ),
    ...section(text.newCluster, [
      submenu(
        'size',
        text.size,
        CLUSTER_SIZES.map((size) => ({
          id: String(size),
          text: chrome.scene(size),
          note: hasLogs && size !== members ? givenLogs.without : undefined,
          chosen: size === members,
          run: () => restart(size),
        })),
        'nothing',
      ),
      {
        id: 'reset',
        reveals: 'nothing',
        text: chrome.reset,
        note: hasLogs ? givenLogs.with : undefined,
        run: () => restart(members),
      },
      hasLogs && { id: 'resetWithoutLogs', reveals: 'nothing', text: givenLogs.reset, run: () => resetCluster(app, members) },
      {
        id: 'clusterSettings',
        text: messages.clusterSettings.open,
        note: describeSettings(messages, run.scenario, { ...defaultScenario(run.scenario.seed), members }) || undefined,
        run: () => app.overlay.getState().open('clusterSettings'),
      },
      !isManual(run) && { id: 'restore', reveals: 'nothing', text: messages.snapshotRestore.choose, run: () => openFile(app) },
    ]),
    ...section(text.thisCluster, [
      { id: 'addLearner', text: stage.addLearner, note, run: () => actions.addMember(true) },
      { id: 'addMember', text: stage.addMember, note, run: () => actions.addMember(false) },
      ...withHome(app.arrangement.getState().drawn.panels && chrome.faults, [
        !app.pageState.getState().challengeActions && { id: 'crashAll', text: chrome.crashAll, run: () => actions.crashAll() },
        slowNetwork(context),
        chaos(context),
      ]),
      workload(context),
      thisCopy().isSite && realClients(context),
    ]),
  ];
};

const teach: CommandGroup = ({ app, messages }) => {
  const { catalog, chrome, lessonEditor, persistence } = messages;
  const text = messages.commands;
  const { open } = app.overlay.getState();
  const { drawn, isProjected } = app.arrangement.getState();
  return [
    !isPhone(app) &&
      !isInAssignment(app) && { id: 'class', reveals: 'nothing', text: chrome.classMode, run: () => open('startClass') },
    canAnnotate(app.runs.getState()) && { id: 'mark', text: persistence.addAnnotation, keys: 'M', run: app.actions.editAnnotation },
    !isInAssignment(app) && {
      id: 'goal',
      text: app.runs.getState().run.state().annotations.challenge === undefined ? text.setGoal : text.editGoal,
      note: text.goalNote,
      run: () => open('goal'),
    },
    !isInAssignment(app) && { id: 'logEditor', text: text.logEditor, note: text.logEditorNote, run: () => open('logEditor') },
    !isPhone(app) &&
      !isInAssignment(app) &&
      hasEditorTools() && {
        id: 'writeLesson',
        text: lessonEditor.title,
        note: lessonEditor.menuNote,
        run: () => openLessonEditor(app),
      },
    { id: 'assignments', reveals: 'nothing', text: text.assignments, note: text.assignmentsNote, run: () => open('assignments') },
    {
      id: 'grade',
      reveals: 'nothing',
      text: text.grade,
      run: async () => (await import('../../learn/assignments/grading/openGrading.ts')).openGrading(app),
    },
    ...withHome(drawn.panels && !isProjected && !isPhone(app) ? chrome.more : undefined, [
      {
        id: 'rules',
        text: text.rulesPanel,
        keys: PANEL_KEYS.rules,
        run() {
          app.pageState.setState({ showsAllRules: true });
          app.arrangement.dispatch({ type: 'showPanel', panel: 'rules' });
        },
      },
    ]),
    ...withHome(messages.topbar.learn, [
      { id: 'myLessons', reveals: 'nothing', text: catalog.mine.title, run: () => open('catalog', { initialTab: 'mine' }) },
    ]),
  ];
};

const runs: CommandGroup = ({ app, messages }) => {
  const { persistence } = messages;
  const text = messages.commands;
  const { open } = app.overlay.getState();
  const { run } = app.runs.getState();
  const { tree, loadManager } = app.branches.getState();
  const { previous } = app.recent.getState();
  const names = distinctNames(messages, tree?.branches ?? []);
  const presentName = names.get(tree?.present ?? 0) ?? '';
  return [
    { id: 'save', reveals: 'nothing', text: text.save, run: () => open('savedRuns') },
    { id: 'open', reveals: 'nothing', text: text.open, note: text.openNote, run: () => open('openRun') },
    submenu('compare', text.compare, [
      { id: 'compareSaved', text: text.compareSaved, note: text.compareSavedNote, run: () => open('openRun') },
      ...[...names].map(
        ([id, name]) =>
          id !== tree?.present && {
            id: `compareBranch${id}`,
            text: text.compareBranch(name),
            run: async () => (await loadManager())?.compare(id, [presentName, name]),
          },
      ),
      {
        id: 'comparePreVote',
        text: persistence.comparePreVote,
        run: async () =>
          (await import('../../session/comparison/compareSettings.ts')).compareSettings(app, {
            ...run.scenario,
            preVote: !run.scenario.preVote,
          }),
      },
    ]),
    ...withHome(persistence.share, [{ id: 'image', text: persistence.exportImage, run: () => open('imageExport') }]),
    ...withHome(text.groups.page, [
      previous !== undefined && {
        id: 'backToMyRun',
        reveals: 'nothing',
        text: persistence.backToMyRun.long,
        run: () => openRecentRun(app, previous.key),
      },
    ]),
  ];
};

const view: CommandGroup = (context) => {
  const { app, messages } = context;
  const { chrome } = messages;
  const { theme, language, setTheme, setLanguage } = app.settings.getState();
  const { showsMessageLabels, setShowsMessageLabels } = app.settings.getState();
  const { hasSingleKeyShortcuts, setSingleKeyShortcuts } = app.settings.getState();
  const { isPresentationMode, setPresentationMode } = app.settings.getState();
  const { showsProgress } = app.pageState.getState();
  const shown = app.arrangement.getState();
  return [
    {
      id: 'clearScreen',
      reveals: 'nothing',
      text: messages.commands.clearScreen,
      note: messages.commands.clearScreenNote,
      run: () => clearScreen(app),
    },
    !isPhone(app) && {
      id: 'presentationMode',
      reveals: 'nothing',
      text: chrome.presentationMode,
      note: chrome.presentationModeNote,
      chosen: isPresentationMode,
      isToggle: true,
      run: () => setPresentationMode(!isPresentationMode),
    },
    {
      id: 'messageLabels',
      text: messages.commands.messageLabels,
      note: shown.labelsMessages ? undefined : messages.commands.onlyDetailed,
      chosen: showsMessageLabels,
      isToggle: true,
      run: () => setShowsMessageLabels(!showsMessageLabels),
    },
    {
      id: 'progress',
      text: messages.log.progress,
      chosen: showsProgress,
      isToggle: true,
      run: () => app.pageState.setState({ showsProgress: !showsProgress }),
    },
    {
      id: 'singleKeyShortcuts',
      reveals: 'nothing',
      home: isPhone(app) ? messages.help.keys : undefined,
      text: messages.help.singleKeys,
      chosen: hasSingleKeyShortcuts,
      isToggle: true,
      run: () => setSingleKeyShortcuts(!hasSingleKeyShortcuts),
    },
    submenu(
      'theme',
      chrome.theme,
      THEMES.map((id) => ({ id, text: chrome.themes[id], chosen: id === theme, run: () => setTheme(id) })),
      'nothing',
    ),
    ...withHome(messages.commands.groups.page, [
      submenu(
        'language',
        chrome.language,
        LANGUAGES.map(({ language: id, name }) => ({ id, text: name, chosen: id === language, run: () => setLanguage(id) })),
        'nothing',
      ),
    ]),
    ...section(messages.commands.layout, isPhone(app) ? [] : layout(context)),
  ];
};

const layout: CommandGroup = ({ app, messages }) => {
  const text = messages.commands;
  const { dispatch, getState } = app.arrangement;
  const shown = getState();
  const split = app.pageState.getState().prompt?.split;
  const hasView = shown.desktop.panels !== 'instead' && (shown.view !== 'log' || shown.drawn.log);
  const isPresent = { stage: true, view: hasView, console: true, quorum: shown.hasChanges, panel: shown.panels.length > 0 };
  return [
    ...withHome(messages.workbench.tabs.console, [
      split !== undefined && { id: 'split', text: messages.console.split, chosen: split.isOn(), isToggle: true, run: split.toggle },
    ]),
    ...withHome(shown.drawn.panels && messages.workbench.tabs.console, [
      split !== undefined && { id: 'goCode', text: messages.console.goTitle, run: () => app.overlay.getState().open('goCode') },
    ]),
    {
      id: 'maximize',
      text: text.maximize,
      keys: 'F',
      submenu: MAXIMIZABLE_REGIONS.filter((region) => isPresent[region]).map((region) => ({
        id: `maximize-${region}`,
        text: messages.workbench.maximize[region],
        chosen: region === shown.maximized,
        isToggle: true,
        run: () => dispatch({ type: 'toggleMaximized', region }),
      })),
    },
    shown.maximized !== undefined && {
      id: 'unmaximize',
      text: messages.workbench.restore,
      keys: 'Esc',
      run: () => dispatch({ type: 'set', maximized: undefined }),
    },
    { id: 'resetLayout', text: text.resetLayout, run: () => resetLayout(app) },
  ];
};

const speed: CommandGroup = ({ app, messages: { chrome } }) => {
  const { run } = app.runs.getState();
  return SPEEDS.map((choice) => ({
    id: choice === 'auto' ? choice : formatSpeed(choice),
    text: choice === 'auto' ? chrome.autoLong : chrome.speed(formatSpeed(choice)),
    note: choice === 'auto' && run.state().speed === 'auto' ? chrome.speedNow(formatSpeed(run.state().factor)) : undefined,
    chosen: choice === run.state().speed,
    run: () => run.setSpeed(choice),
  }));
};

/** Buttons of the top bar, for the search. */
const page: CommandGroup = ({ app, messages }) => [
  { id: 'send', reveals: 'nothing', text: messages.persistence.share, run: () => app.overlay.getState().open('share') },
  { id: 'help', reveals: 'nothing', text: messages.chrome.help, run: () => app.overlay.getState().open('help') },
];

export const MENUS = { cluster, teach, runs, view, speed: revealingNothing(speed), page };

function section(name: string, rows: ReturnType<CommandGroup>): ReturnType<CommandGroup> {
  return rows.map((row) => row && { ...row, section: name });
}

/** @param home undefined while the page does not show it, as in the Simple view. The rows then stay in this menu. */
function withHome(home: string | undefined, rows: ReturnType<CommandGroup>): ReturnType<CommandGroup> {
  return rows.map((row) => row && { ...row, home });
}

/** An empty submenu is left out. */
function submenu(id: string, text: string, rows: ReturnType<CommandGroup>, reveals: Reveals = 'internals'): PageCommand | false {
  const commands = rows.filter((row) => row !== false);
  return commands.length > 0 && { id, text, reveals, submenu: commands };
}

function openLessonEditor({ overlay, runs }: AppServices): void {
  const { activity } = runs.getState();
  overlay.getState().open('lessonEditor', { lessonId: activity.type === 'lesson' ? activity.position?.id : undefined });
}

function isInAssignment({ runs }: AppServices): boolean {
  return runs.getState().isInAssignment;
}

function isPhone({ arrangement }: AppServices): boolean {
  return arrangement.getState().isPhone;
}

/** The file's content decides how it opens. */
function openFile(app: AppServices): void {
  chooseFile((file) => void openUserFiles(app, [file]));
}

function slowNetwork({ app, messages }: PageCommandContext): PageCommand | false {
  const text = messages.chrome.slowAll(SLOW_LATENCY / 1_000);
  const { challengeActions } = app.pageState.getState();
  return canSlowAll(app.runs.getState().run.frame(), challengeActions) && { id: 'slowAll', text, run: () => app.actions.slowAll() };
}

function chaos({ app, messages }: PageCommandContext): PageCommand {
  const { command, commandNote } = messages.chaos;
  return { id: 'chaos', text: command, note: commandNote, run: () => app.overlay.getState().open('chaos') };
}

function workload({ app, messages }: PageCommandContext): PageCommand {
  const { command, commandNote } = messages.workload;
  return { id: 'workload', text: command, note: commandNote, run: () => app.overlay.getState().open('workload') };
}

/** A hosted page has no local server to open ports, so there the item explains what is needed. */
function realClients({ app, messages }: PageCommandContext): PageCommand {
  const { open, openNote } = messages.externalClients;
  const { needsLocalServer } = messages.commands;
  const { portBridge } = app.pageState.getState();
  const item = { id: 'outside', text: open, chosen: portBridge !== undefined, isToggle: true };
  if (!thisCopy().mayHaveLocalServer) return { ...item, note: needsLocalServer, run: () => app.actions.refuse(needsLocalServer) };
  const connect = async () => (await import('../../features/externalClients/portBridge.ts')).openPortBridge(app);
  return { ...item, note: openNote, run: portBridge?.close ?? connect };
}

function resetLayout({ arrangement, settings }: AppServices): void {
  for (const region of RESIZABLE_REGIONS) settings.getState().resize(region, undefined);
  arrangement.dispatch({ type: 'closeAll' });
}
