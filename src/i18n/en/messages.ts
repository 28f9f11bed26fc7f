/** The `Messages` type that every language implements, derived from the English messages. */
import type { en } from './index.ts';
import type * as lazyGroups from './lazyGroups.ts';

/** Messages of lazy-loaded features. The English ones are absent from `en`: each is bundled with its feature, not with the page. */
export type LazyMessages = Readonly<typeof lazyGroups>;

/** With `hidesSwitches`, no sentence names the run's switches or says whether a decision was right. */
export type Messages = typeof en & Partial<LazyMessages> & { readonly hidesSwitches?: true };
