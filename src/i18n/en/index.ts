/** The English messages that are part of the main bundle. */

import { shell } from './chrome.ts';
import { console } from './console.ts';
import { hints } from './diagnoses.ts';
import { explain } from './headline.ts';
import { help } from './help.ts';
import { log } from './log.ts';
import { panels } from './panels.ts';
import { kept } from './persistence.ts';
import { restore } from './snapshotRestore.ts';
import { stage } from './stage.ts';

export const en = { stage, shell, log, console, explain, hints, help, panels, restore, kept };
