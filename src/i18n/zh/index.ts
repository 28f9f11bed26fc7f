/** All Chinese messages, lazy-loaded as one chunk. */
import type { Words } from '../en/messages.ts';
import { advice } from './consoleHints.ts';
import { beside } from './compare.ts';
import { branches } from './branches.ts';
import { classroom } from './classroom.ts';
import { console } from './console.ts';
import { etcdctl } from './etcdctlHelp.ts';
import { explain } from './headline.ts';
import { goCode } from './goCode.ts';
import { help } from './help.ts';
import { hints } from './diagnoses.ts';
import { kept } from './persistence.ts';
import { lessons } from './lessons.ts';
import { library } from './savedRuns.ts';
import { live } from './live.ts';
import { log } from './log.ts';
import { marks } from './annotations.ts';
import { outside } from './externalClients.ts';
import { outsideBar } from './externalClientsBar.ts';
import { panels } from './panels.ts';
import { pictures } from './imageExport.ts';
import { restore } from './snapshotRestore.ts';
import { runs } from './runReadErrors.ts';
import { sending } from './share.ts';
import { shell } from './chrome.ts';
import { stage } from './stage.ts';
import { tutorial } from './tutorial.ts';

export const zh: Words = {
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
