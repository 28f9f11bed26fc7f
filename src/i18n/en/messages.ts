/** The `Messages` type that every language implements, derived from the English messages. */
import type { en } from './index.ts';

export type Messages = typeof en;
