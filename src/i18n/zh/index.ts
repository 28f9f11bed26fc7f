/** All Chinese messages, lazy-loaded as one chunk. */
import type { Words } from '../en/words.ts';
import { advice } from './advice.ts';
import { beside } from './beside.ts';
import { branches } from './branches.ts';
import { classroom } from './class.ts';
import { console } from './console.ts';
import { etcdctl } from './etcdctl.ts';
import { explain } from './explain.ts';
import { goCode } from './goCode.ts';
import { help } from './help.ts';
import { hints } from './hints.ts';
import { kept } from './kept.ts';
import { lessons } from './lessons.ts';
import { library } from './library.ts';
import { live } from './live.ts';
import { log } from './log.ts';
import { marks } from './marks.ts';
import { outside } from './outside.ts';
import { outsideBar } from './outsideBar.ts';
import { panels } from './panels.ts';
import { pictures } from './pictures.ts';
import { restore } from './restore.ts';
import { runs } from './runs.ts';
import { sending } from './sending.ts';
import { shell } from './shell.ts';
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
