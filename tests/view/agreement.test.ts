/**
 * In random runs, the parts of the page agree on each entry's fate and on who the leader is.
 *
 * @module-tag long
 */
import { expect, test } from 'vitest';
import { drawPlan, momentsOf } from '../../src/cli/sim/claims/moments.ts';
import { diagnoseHint } from '../../src/console/index.ts';
import { faultContextOf } from '../../src/ui/core/run/faultCommand.ts';
import { actionBarItems } from '../../src/ui/regions/headline/actionBarItems.ts';
import {
  betterEndpoint,
  type CallFrame,
  entryStatus,
  entryText,
  explain,
  type Frame,
  logEnd,
  logGrid,
} from '../../src/view/index.ts';
import { seedsOf } from '../scale.ts';

/** The last cells of each member's log. Where several clusters have an entry at one position, the inspector shows the latest's. */
function cellsOf(frame: Frame) {
  const ends = new Set(frame.members.map(({ log }) => logEnd(log)));
  const rows = [...ends].flatMap((last) => logGrid(frame, { columns: 3, last }).groups.flatMap((group) => group.rows));
  const cells = rows.flatMap((row) => {
    const member = frame.members.find(({ name }) => name === row.name);
    const age = member?.former ? 2 : Number(member?.lost !== undefined);
    return row.cells.filter(({ term }) => term !== 0).map((cell) => ({ ...cell, age }));
  });
  return cells.filter(
    (cell) => !cells.some(({ age, index, term }) => age < cell.age && index === cell.index && term === cell.term),
  );
}

function hintedOutcome(frame: Frame, call: CallFrame) {
  const hint = diagnoseHint({ ...frame, calls: [call] }, { code: 'refused', error: 'timeout' }, undefined, call.client);
  return 'outcome' in hint ? hint.outcome : undefined;
}

/** These reach every check. In seed 29, a member of a replaced cluster forces another one. */
const COVERING_SEEDS = [19, 29, 79];

const STATES_OF_OUTCOME = { committed: ['committed'], lost: ['doomed', 'overwritten', 'gone'] };

test('the log, the inspector, the hint and the headline agree on fates, and the commands on the leader', () => {
  const problems: string[] = [];
  const seen = new Set<string>();
  for (const seed of seedsOf(2, COVERING_SEEDS))
    for (const { frame } of momentsOf(drawPlan(seed), 60)) {
      const check = (subject: string, holds: boolean) => {
        seen.add(subject);
        if (!holds) problems.push(`seed ${seed}, ${frame.time} µs: ${subject}`);
      };
      for (const cell of cellsOf(frame)) {
        const subject = `${cell.isDoomed ? 'doomed' : 'other'} cell${cell.age > 0 ? ' of an old log' : ''}`;
        check(subject, cell.isDoomed === (entryStatus(frame, cell).state === 'doomed'));
      }
      const { activity } = explain(frame);
      if (activity?.type === 'writeLost')
        check('lost in the headline', STATES_OF_OUTCOME.lost.includes(entryStatus(frame, activity).state));
      if (activity?.type === 'tookEffect') check('committed in the headline', entryStatus(frame, activity).state === 'committed');
      for (const call of frame.calls) {
        const isOwnEntry = call.index > 0 && entryText(frame.texts, call.term, call.index)?.call === call.id;
        const outcome = isOwnEntry ? hintedOutcome(frame, call) : undefined;
        if (outcome === undefined || outcome === 'none') continue;
        const { state } = entryStatus(frame, call);
        check(
          `${outcome} write`,
          outcome === 'open' ? !['committed', 'doomed'].includes(state) : STATES_OF_OUTCOME[outcome].includes(state),
        );
      }
      const crashed = actionBarItems(frame).find((item) => item.type === 'stop')?.member;
      const leaders = [crashed, faultContextOf(frame, undefined).leader, betterEndpoint(frame, 0, { type: 'lead' })?.ordinal ?? 0];
      const hasOldLeader = frame.members.some(({ role, former }) => role === 'leader' && former !== undefined);
      check(hasOldLeader ? 'leader beside that of an old cluster' : 'leader', new Set(leaders).size === 1);
    }
  expect(problems).toEqual([]);
  expect([...seen].sort()).toEqual(
    expect.arrayContaining([
      'doomed cell',
      'other cell of an old log',
      'committed write',
      'open write',
      'lost write',
      'lost in the headline',
      'committed in the headline',
      'leader beside that of an old cluster',
    ]),
  );
});
