/** All Chinese messages, lazy-loaded as one chunk. */

import type { Messages } from '../en/messages.ts';
import { actions } from './actions.ts';
import { annotations } from './annotations.ts';
import { assignments } from './assignments.ts';
import { branches } from './branches.ts';
import { challenge } from './challenge.ts';
import { chaos } from './chaos.ts';
import { chrome } from './chrome.ts';
import { classroom } from './classroom.ts';
import { clientHistory } from './clientHistory.ts';
import { clusterSettings } from './clusterSettings.ts';
import { commands } from './commands.ts';
import { compare } from './compare.ts';
import { console } from './console.ts';
import { consoleHints } from './consoleHints.ts';
import { contentLinks } from './contentLinks.ts';
import { counterexampleSearch } from './counterexampleSearch.ts';
import { diagnoses } from './diagnoses.ts';
import { etcdctlHelp } from './etcdctlHelp.ts';
import { events } from './events.ts';
import { exams } from './exams.ts';
import { exhibits } from './exhibits.ts';
import { externalClients } from './externalClients.ts';
import { externalClientsBar } from './externalClientsBar.ts';
import { faultList } from './faultList.ts';
import { figures } from './figures.ts';
import { goalEditor } from './goalEditor.ts';
import { goCode } from './goCode.ts';
import { grading } from './grading.ts';
import { headline } from './headline.ts';
import { help } from './help.ts';
import { imageExport } from './imageExport.ts';
import { inspector } from './inspector.ts';
import { invariants } from './invariants.ts';
import { lab } from './lab.ts';
import { legend } from './legend.ts';
import { lessons } from './lessons.ts';
import { live } from './live.ts';
import { log } from './log.ts';
import { logEditor } from './logEditor.ts';
import { panels } from './panels.ts';
import { persistence } from './persistence.ts';
import { practice } from './practice.ts';
import { progress } from './progress.ts';
import { questions } from './questions.ts';
import { quorum } from './quorum.ts';
import { recovery } from './recovery.ts';
import { requestInspector } from './requestInspector.ts';
import { rules } from './rules.ts';
import { runReadErrors } from './runReadErrors.ts';
import { savedRuns } from './savedRuns.ts';
import { sequence } from './sequence.ts';
import { share } from './share.ts';
import { snapshotRestore } from './snapshotRestore.ts';
import { stage } from './stage.ts';
import { storeHistory } from './storeHistory.ts';
import { topbar } from './topbar.ts';
import { tutorial } from './tutorial.ts';
import { violations } from './violations.ts';
import { why } from './why.ts';
import { workbench } from './workbench.ts';
import { workload } from './workload.ts';

export const zh: Messages = {
  actions,
  consoleHints,
  clientHistory,
  clusterSettings,
  compare,
  branches,
  classroom,
  commands,
  contentLinks,
  topbar,
  stage,
  recovery,
  storeHistory,
  chrome,
  log,
  logEditor,
  practice,
  questions,
  progress,
  console,
  etcdctlHelp,
  events,
  exhibits,
  headline,
  quorum,
  faultList,
  goCode,
  grading,
  requestInspector,
  diagnoses,
  help,
  inspector,
  invariants,
  figures,
  violations,
  legend,
  panels,
  snapshotRestore,
  persistence,
  workbench,
  lessons,
  savedRuns,
  externalClients,
  externalClientsBar,
  live,
  imageExport,
  rules,
  runReadErrors,
  sequence,
  share,
  annotations,
  workload,
  chaos,
  challenge,
  goalEditor,
  assignments,
  exams,
  lab,
  counterexampleSearch,
  tutorial,
  why,
};
