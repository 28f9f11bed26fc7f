/** The `Messages` type that every language implements, derived from the English messages. */

import type { marks } from './annotations.ts';
import type { branches } from './branches.ts';
import type { classroom } from './classroom.ts';
import type { beside } from './compare.ts';
import type { advice } from './consoleHints.ts';
import type { etcdctl } from './etcdctlHelp.ts';
import type { outside } from './externalClients.ts';
import type { outsideBar } from './externalClientsBar.ts';
import type { goCode } from './goCode.ts';
import type { pictures } from './imageExport.ts';
import type { en } from './index.ts';
import type { lessons } from './lessons.ts';
import type { live } from './live.ts';
import type { runs } from './runReadErrors.ts';
import type { library } from './savedRuns.ts';
import type { sending } from './share.ts';
import type { tutorial } from './tutorial.ts';

/** Messages of lazy-loaded features. The English ones are absent from `en`: each is bundled with its feature, not with the page. */
export interface LazyMessages {
  readonly advice: typeof advice;
  readonly beside: typeof beside;
  readonly branches: typeof branches;
  readonly classroom: typeof classroom;
  readonly etcdctl: typeof etcdctl;
  readonly goCode: typeof goCode;
  readonly lessons: typeof lessons;
  readonly library: typeof library;
  readonly outside: typeof outside;
  readonly outsideBar: typeof outsideBar;
  readonly live: typeof live;
  readonly pictures: typeof pictures;
  readonly runs: typeof runs;
  readonly sending: typeof sending;
  readonly marks: typeof marks;
  readonly tutorial: typeof tutorial;
}

export type Messages = typeof en & Partial<LazyMessages>;
