/** Which modules are loaded together, and so share a chunk (`chunkGroupsPlugin.ts`). */
import type { Tier } from './chunkGroupsPlugin.ts';

const ui = (...files: readonly string[]) => files.map((file) => `src/ui/${file}`);

export const PAGE_CHUNKS: readonly Tier[] = [
  { groups: { page: ['index.html'] } },
  { shared: 'page', groups: { en: ['src/i18n/en/index.ts'], zh: ['src/i18n/zh/index.ts'] } },
  // Loaded after the first paint, or for a link.
  {
    shared: 'common',
    groups: {
      autosave: ui(
        'app/restoreTab.ts',
        'app/offline/registerServiceWorker.ts',
        'session/branches/branchManager.ts',
        'session/importRun.ts',
        'session/recentRuns/manager.ts',
      ),
      console: [...ui('regions/console/ConsolePane.tsx'), 'src/console/index.ts'],
      popups: ui(
        'app/commands/menuItems.ts',
        'components/glossary/termFinder.ts',
        'components/popups/popups.ts',
        'core/lazy/motionFeatures.ts',
        'regions/stage/canvas/startPainter.ts',
        'regions/stage/flightLabels/FlightLabels.tsx',
        'regions/stage/menus/StageMenus.tsx',
        // Fetching it on demand would take longer than drawing it.
        'regions/timeline/chart/TimelineView.tsx',
      ),
      lessons: [
        ...ui(
          'learn/challenge/ChallengeBar.tsx',
          'learn/challenge/ChallengeTitle.ts',
          'learn/lessons/lessonChunk.ts',
          'learn/openContent.ts',
          'learn/scenes/SceneTaskBar.tsx',
          'regions/annotations/Annotations.tsx',
          'regions/annotations/BackToNotesBanner.tsx',
          'regions/timeline/AnnotationRow.tsx',
        ),
        'src/lessons/load.ts',
        'src/runs/index.ts',
      ],
    },
  },
  // Loaded on a click.
  {
    shared: 'inspection',
    groups: {
      inspector: ui('regions/panels/inspector/InspectorPanel.tsx'),
      panels: ui('regions/panels/invariants/InvariantsPanel.tsx', 'regions/panels/serverLog/ServerLogPanel.tsx'),
      store: ui('regions/store/StoreRegion.tsx'),
      rules: ui('regions/panels/rules/RulesPanel.tsx'),
      diagram: ui('regions/events/EventList.tsx', 'regions/sequence/SequenceDiagram.tsx'),
    },
  },
];

export const WORKER_ENTRY = 'src/workers/entry.ts';

export const WORKER_CHUNKS: readonly Tier[] = [
  { groups: { entry: [WORKER_ENTRY] } },
  {
    shared: 'engine',
    groups: {
      bus: ['src/workers/bus/bus.ts'],
      member: ['src/workers/member/member.ts'],
      historian: ['src/workers/historian/historian.ts'],
    },
  },
];
