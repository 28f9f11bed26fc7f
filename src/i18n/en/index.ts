/** All English messages. */
import * as groups from './groups.ts';

export const en = { ...groups };
