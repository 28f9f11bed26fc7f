/** The `Messages` type that every language implements, derived from the English messages. */

import type { annotations } from './annotations.ts';
import type { branches } from './branches.ts';
import type { chaos } from './chaos.ts';
import type { classroom } from './classroom.ts';
import type { clientHistory } from './clientHistory.ts';
import type { clusterSettings } from './clusterSettings.ts';
import type { commands } from './commands.ts';
import type { compare } from './compare.ts';
import type { consoleHints } from './consoleHints.ts';
import type { contentLinks } from './contentLinks.ts';
import type { counterexampleSearch } from './counterexampleSearch.ts';
import type { etcdctlHelp } from './etcdctlHelp.ts';
import type { events } from './events.ts';
import type { externalClients } from './externalClients.ts';
import type { externalClientsBar } from './externalClientsBar.ts';
import type { faultList } from './faultList.ts';
import type { goCode } from './goCode.ts';
import type { help } from './help.ts';
import type { imageExport } from './imageExport.ts';
import type { en } from './index.ts';
import type { inspector } from './inspector.ts';
import type { lab } from './lab.ts';
import type { legend } from './legend.ts';
import type { lessons } from './lessons.ts';
import type { live } from './live.ts';
import type { progress } from './progress.ts';
import type { recovery } from './recovery.ts';
import type { requestInspector } from './requestInspector.ts';
import type { runReadErrors } from './runReadErrors.ts';
import type { savedRuns } from './savedRuns.ts';
import type { sequence } from './sequence.ts';
import type { share } from './share.ts';
import type { storeHistory } from './storeHistory.ts';
import type { tutorial } from './tutorial.ts';
import type { why } from './why.ts';
import type { workload } from './workload.ts';

/** Messages of lazy-loaded features. The English ones are absent from `en`: each is bundled with its feature, not with the page. */
export interface LazyMessages {
  readonly consoleHints: typeof consoleHints;
  readonly clientHistory: typeof clientHistory;
  readonly clusterSettings: typeof clusterSettings;
  readonly commands: typeof commands;
  readonly contentLinks: typeof contentLinks;
  readonly compare: typeof compare;
  readonly branches: typeof branches;
  readonly classroom: typeof classroom;
  readonly etcdctlHelp: typeof etcdctlHelp;
  readonly events: typeof events;
  readonly faultList: typeof faultList;
  readonly goCode: typeof goCode;
  readonly help: typeof help;
  readonly inspector: typeof inspector;
  readonly legend: typeof legend;
  readonly progress: typeof progress;
  readonly lessons: typeof lessons;
  readonly savedRuns: typeof savedRuns;
  readonly externalClients: typeof externalClients;
  readonly externalClientsBar: typeof externalClientsBar;
  readonly live: typeof live;
  readonly imageExport: typeof imageExport;
  readonly requestInspector: typeof requestInspector;
  readonly runReadErrors: typeof runReadErrors;
  readonly sequence: typeof sequence;
  readonly share: typeof share;
  readonly recovery: typeof recovery;
  readonly storeHistory: typeof storeHistory;
  readonly annotations: typeof annotations;
  readonly workload: typeof workload;
  readonly chaos: typeof chaos;
  readonly lab: typeof lab;
  readonly counterexampleSearch: typeof counterexampleSearch;
  readonly tutorial: typeof tutorial;
  readonly why: typeof why;
}

export type Messages = typeof en & Partial<LazyMessages>;
