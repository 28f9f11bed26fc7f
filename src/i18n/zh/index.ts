/** All Chinese messages, lazy-loaded as one chunk. */
import type { Messages } from '../en/messages.ts';
import { marks } from './annotations.ts';
import { branches } from './branches.ts';
import { shell } from './chrome.ts';
import { classroom } from './classroom.ts';
import { beside } from './compare.ts';
import { console } from './console.ts';
import { advice } from './consoleHints.ts';
import { hints } from './diagnoses.ts';
import { etcdctl } from './etcdctlHelp.ts';
import { outside } from './externalClients.ts';
import { outsideBar } from './externalClientsBar.ts';
import { goCode } from './goCode.ts';
import { explain } from './headline.ts';
import { help } from './help.ts';
import { pictures } from './imageExport.ts';
import { lessons } from './lessons.ts';
import { live } from './live.ts';
import { log } from './log.ts';
import { panels } from './panels.ts';
import { kept } from './persistence.ts';
import { runs } from './runReadErrors.ts';
import { library } from './savedRuns.ts';
import { sending } from './share.ts';
import { restore } from './snapshotRestore.ts';
import { stage } from './stage.ts';
import { tutorial } from './tutorial.ts';

export const zh: Messages = {
  advice,
  beside,
  branches,
  classroom,
  stage,
  shell,
  log,
  console,
  etcdctl,
  explain,
  goCode,
  hints,
  help,
  panels,
  restore,
  kept,
  lessons,
  library,
  outside,
  outsideBar,
  live,
  pictures,
  runs,
  sending,
  marks,
  tutorial,
};
