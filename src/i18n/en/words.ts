/** The `Messages` type that every language implements, derived from the English messages. */
import type { advice } from './advice.ts';
import type { beside } from './beside.ts';
import type { branches } from './branches.ts';
import type { classroom } from './class.ts';
import type { etcdctl } from './etcdctl.ts';
import type { goCode } from './goCode.ts';
import type { en } from './index.ts';
import type { lessons } from './lessons.ts';
import type { library } from './library.ts';
import type { live } from './live.ts';
import type { marks } from './marks.ts';
import type { outside } from './outside.ts';
import type { outsideBar } from './outsideBar.ts';
import type { pictures } from './pictures.ts';
import type { runs } from './runs.ts';
import type { sending } from './sending.ts';
import type { tutorial } from './tutorial.ts';

/** Messages of lazy-loaded features. The English ones are absent from `en`: each is bundled with its feature, not with the page. */
export interface LateWords {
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

export type Words = typeof en & Partial<LateWords>;
