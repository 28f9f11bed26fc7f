/** All Chinese messages, lazy-loaded as one chunk. */
import type { Messages } from '../en/messages.ts';
import * as groups from './groups.ts';

export const zh: Messages = { ...groups };
