/** All English messages. They are in the main bundle. */
import * as groups from './groups.ts';

export const en = { ...groups };
