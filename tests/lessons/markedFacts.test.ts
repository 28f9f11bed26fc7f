/** The members and entries that a stop's text marks are those of which its claim holds in the run. */
import { expect, test } from 'vitest';
import { readTextFile } from '../../src/cli/shared/readInputFiles.ts';
import { playScene } from '../../src/compiler/compile.ts';
import { readSource } from '../../src/compiler/readLessonFile.ts';
import { loadLesson } from '../../src/lessons/index.ts';
import { stepsOf } from '../../src/ui/learn/lessons/player/steps.ts';
import { type Frame, logEnd, logTerm, type MemberFrame } from '../../src/view/index.ts';
import { mentionsByStop } from './mentions.ts';

/** Plays the lesson's source. @param stop counted from 1, as on the page */
async function stopOf(id: string, stop: number) {
  const path = `src/lessons/sources/${id}.yaml`;
  const frames: Frame[] = [];
  for (const scene of readSource(readTextFile(path), path).scenes)
    await playScene(scene, [], { onStop: (player) => frames.push(player.currentMoment().frame) });
  const lesson = await loadLesson(id);
  const frame = frames[stop - 1];
  const step = stepsOf(lesson)[stop - 1];
  if (frame === undefined || step === undefined || step.type === 'end') throw new Error('no such stop');
  const targets = mentionsByStop(lesson, 'en')[stop - 1]?.flatMap((mention) => mention.targets) ?? [];
  const members = targets.flatMap((target) => frame.members.filter(({ ordinal }) => target === `member ${ordinal}`));
  const { draw } = (step.type === 'explain' && step.mark.reveal) || step.mark;
  return { frame, targets, members, draw };
}

const lastTermOf = ({ log }: MemberFrame): number => logTerm(log, logEnd(log));

test('L02 names the member that lacks the timed-out put, and then the winner', async () => {
  const { members } = await stopOf('L02', 9);
  expect(members.map(({ role, log }) => [role, logEnd(log)])).toEqual([
    ['follower', 2],
    ['leader', 4],
  ]);
});

test('L02 marks the entry of the leader’s own term that commits the timed-out put', async () => {
  const { frame, targets } = await stopOf('L02', 10);
  const leader = frame.members.find(({ role }) => role === 'leader');
  const ownEntries = [3, 4].filter((index) => leader !== undefined && logTerm(leader.log, index) === leader.term);
  expect(targets.filter((target) => target.startsWith('entry'))).toEqual(ownEntries.map((index) => `entry ${index}`));
  expect(ownEntries).toEqual([4]);
});

test('L04 marks only the two votes that the line of the server log counts', async () => {
  const { members, draw } = await stopOf('L04', 8);
  const { frame } = await stopOf('L04', 6);
  const [first] = frame.flights.toSorted((a, b) => a.arrivesAt - b.arrivesAt || a.id - b.id);
  expect(members.map(({ ordinal }) => ordinal)).toEqual([first?.to, first?.from]);
  // The labels of the votes would mark the third member too.
  expect(draw).not.toContain('votes');
});

test('L08 marks a voter, and a member whose last entry has an earlier term', async () => {
  const { members } = await stopOf('L08', 2);
  expect(members.map(lastTermOf)).toEqual([2, 1]);
});

test('L08 draws the one refusal that its explanation names', async () => {
  const { frame, members, draw } = await stopOf('L08', 17);
  const refusals = frame.flights.filter(({ refusal }) => refusal !== undefined);
  expect(refusals.map(({ from, to }) => [from, to])).toEqual([members.map(({ ordinal }) => ordinal)]);
  expect(draw).toEqual(expect.arrayContaining(['votes', 'messageLabels']));
});
