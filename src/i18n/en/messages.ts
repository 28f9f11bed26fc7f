/** The `Messages` type that every language implements, derived from the English messages. */
import type { en } from './index.ts';

/** With `hidesSwitches`, no sentence names the run's switches or says whether a decision was right. */
export type Messages = typeof en & { readonly hidesSwitches?: true };
