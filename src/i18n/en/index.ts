/** The English messages that are part of the main bundle. */

import { actions } from './actions.ts';
import { chrome } from './chrome.ts';
import { console } from './console.ts';
import { diagnoses } from './diagnoses.ts';
import { headline } from './headline.ts';
import { log } from './log.ts';
import { panels } from './panels.ts';
import { persistence } from './persistence.ts';
import { quorum } from './quorum.ts';
import { snapshotRestore } from './snapshotRestore.ts';
import { stage } from './stage.ts';
import { topbar } from './topbar.ts';
import { workbench } from './workbench.ts';

export const en = {
  actions,
  stage,
  chrome,
  log,
  console,
  headline,
  quorum,
  diagnoses,
  panels,
  snapshotRestore,
  persistence,
  topbar,
  workbench,
};
