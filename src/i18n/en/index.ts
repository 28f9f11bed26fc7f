/** The English messages that are part of the main bundle. */
import { console } from './console.ts';
import { explain } from './headline.ts';
import { help } from './help.ts';
import { hints } from './diagnoses.ts';
import { kept } from './persistence.ts';
import { log } from './log.ts';
import { panels } from './panels.ts';
import { restore } from './snapshotRestore.ts';
import { shell } from './chrome.ts';
import { stage } from './stage.ts';

export const en = { stage, shell, log, console, explain, hints, help, panels, restore, kept };
