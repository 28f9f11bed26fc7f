/**
 * The page's start: the run that its address holds, or the one that this tab had, or else a fresh cluster of five, with the seed and the
 * quota that the address names.
 */
import './frame/firstLetters.ts';
import { createRoot } from 'react-dom/client';
import { FIRST_RUN, openRestoredRun, openRun, type Run } from '../workers/index.ts';
import { readAddress } from './address.ts';
import { heldClass } from './class/tab.ts';
import { behindPicture } from './frame/behind.ts';
import type { House } from './frame/context.tsx';
import { FIRST_LETTERS } from './frame/firstLetters.ts';
import { wearLetters } from './frame/letters.ts';
import { runIn } from './kept/link.ts';
import { isInLesson } from './lessons/begun.ts';
import { browserSettings, mount } from './mount.tsx';
import { recordReplacedRuns } from './recent/begin.ts';
import { createScriptingHandle } from './scripting.ts';
import { givenFirst, keepRuns, openLinks } from './startup.ts';
import { type StartRun, started } from './stores/runs.ts';

/** So long after its start a page has all that it shows, ms. */
const SETTLED = 4_000;

const { seed: givenSeed, quotaBytes, embed, notes, isLive } = readAddress(window.location.search);
/** What repeats a run, or stands on a slide, begins the same way each time. */
const keeps = givenSeed === undefined && embed === undefined;
const hasLink = runIn(window.location.hash) !== undefined;
const seed = givenSeed ?? FIRST_RUN.seed;
const element = document.getElementById('root');
// What `public/begin.js` has said there is why nothing can start.
const isFree = element !== null && element.childElementCount === 0;
if (isFree && notes !== undefined) import('./class/showNotes.tsx').then(({ showNotes }) => showNotes(element, notes), reportError);
else if (isFree && isLive) import('./live/showLive.tsx').then(({ showLive }) => showLive(createRoot(element)), reportError);
else if (isFree) {
  const start: StartRun = (members, restored) =>
    restored === undefined
      ? openRun(members, seed, quotaBytes)
      : openRestoredRun(members, seed, restored.snapshot, restored.options, quotaBytes);
  const given = givenFirst(window.location, keeps);
  const begin = (first: Run): House => {
    // The handle is there as soon as the code is; the picture waits for the letters.
    const { house, drawn } = mount(element, first, start, browserSettings(embed), wearLetters(FIRST_LETTERS, started(first)));
    window.etcdscope = createScriptingHandle(house);
    if (embed === undefined) recordReplacedRuns(house);
    openLinks(house);
    if (heldClass() !== undefined) house.desk.setState({ isClass: true });
    if (embed === undefined && isInLesson())
      import('./lessons/open.ts').then(({ resumeLesson }) => resumeLesson(house, hasLink), house.acts.missPart);
    if (given === undefined && keeps) void Promise.all([started(first), drawn.then(behindPicture)]).then(() => keepRuns(house));
    // What a visit needs comes first. The server for development changes all the time.
    if (import.meta.env.PROD) setTimeout(() => import('./offline/keepPage.ts').then(({ keepPage }) => keepPage(house)), SETTLED);
    return house;
  };
  // A fresh cluster waits for nothing.
  if (given === undefined) begin(start(FIRST_RUN.members));
  else void given.then((arrive) => arrive(begin, () => start(FIRST_RUN.members)));
}
