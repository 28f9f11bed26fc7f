/** The log and its exported image show the command of each entry that the headline names. n3 leads the five members. */
import { expect, test } from 'vitest';
import { ENGLISH } from '../../../../src/i18n/index.ts';
import { freshScenario, SECOND } from '../../../../src/sim/index.ts';
import { loadFaultCommand } from '../../../../src/ui/core/run/faultCommand.ts';
import { logWidth } from '../../../../src/ui/features/imageExport/logRange.ts';
import { type LogLayout, layoutLog, ROW_LABEL } from '../../../../src/ui/regions/log/layout.ts';
import { entriesAt, explain, type Frame, followedRange, relevantRange, startUpEnd } from '../../../../src/view/index.ts';
import { headlineText } from '../../../view/headlineText.ts';
import { consolesOf } from '../../inlineConsoles.ts';
import { openInlineRun } from '../../inlineRun.ts';

const EXPORT_PADDING = 32;
const boxOf = (width: number) => ({ width, font: 12, label: ROW_LABEL });

function layoutsOf(frame: Frame): Readonly<Record<string, LogLayout>> {
  const range = followedRange(frame, 19);
  const exportedBox = boxOf(logWidth(frame, ENGLISH, 12, range) - EXPORT_PADDING);
  const pageOf = (width: number, namesNoop = true) =>
    layoutLog(frame, ENGLISH, boxOf(width), {
      range: relevantRange(frame),
      windowOf: (columns) => followedRange(frame, columns),
      startUp: startUpEnd(frame),
      namesNoop,
    });
  return {
    laptop: pageOf(650),
    phone: pageOf(344),
    Simple: pageOf(650, false),
    'image of a range': layoutLog(frame, ENGLISH, exportedBox, { range, windowOf: () => range, mode: 'exact' }),
  };
}

/** Plays commands, `fault` lines and waits in seconds, and returns a frame for each headline on the way. */
async function framesOf(script: string): Promise<ReadonlyMap<string, Frame>> {
  const electionTimeouts = { 1: [19], 2: [19], 3: [10], 4: [12], 5: [19] };
  const run = openInlineRun({ ...freshScenario(5, 7), boot: 'etcd', electionTimeouts }, [], 2 * SECOND);
  const consoles = consolesOf(run, 3).getState();
  const fault = await loadFaultCommand(run, () => ({ messages: ENGLISH, language: 'en', hasClient: () => false }));
  const frames = new Map<string, Frame>();
  for (const step of script.split('; ')) {
    const [, client, line = ''] = /^(\d): (.*)/.exec(step) ?? [];
    if (client !== undefined) void consoles.shell(Number(client))?.enter(line);
    else if (step.startsWith('fault ')) fault(step.slice('fault '.length));
    for (const end = run.live() + (Number(step) || 0.1) * SECOND; run.live() < end;) {
      await run.advanceTo(run.live() + SECOND / 50);
      frames.set(headlineText(explain(run.frame())), run.frame());
    }
  }
  return frames;
}

const LONG_WRITES = ['a', 'b', 'c'].map((key) => `1: put /registry/pods/${key} running-on-node-1`).join('; ');

test.each([
  ['a write', `${LONG_WRITES}; 1: del /registry/pods/a`],
  ['a repaired log', `${LONG_WRITES}; fault split 3; 3: put x lost; 2; 1: put y kept; 1: put z kept; fault heal; 1`],
  ['a member that lags', `fault stop 5; ${LONG_WRITES}; fault stop 3; 2; 1: put y 1; fault start 5; 1`],
  ['a write in the minority', `fault split 3; 3: put x lost; 2; ${LONG_WRITES}; 1: put d 1; 1: put e 1; 4; fault heal; 1`],
  ['an expired lease', `1: lease grant 2; ${LONG_WRITES}; 3`],
])('%s', async (_name, script) => {
  const named: number[] = [];
  const withoutCommand: string[] = [];
  for (const [headline, frame] of await framesOf(script)) {
    const index = Number(/\b[Ee]ntry (\d+)/.exec(headline)?.[1] ?? 0);
    if (index <= startUpEnd(frame) || entriesAt(frame, index).length === 0) continue;
    named.push(index);
    for (const [place, layout] of Object.entries(layoutsOf(frame)))
      if (!layout.columns[index - layout.first]?.chars) withoutCommand.push(`${place}: ${headline}`);
  }
  expect(named).not.toEqual([]);
  expect(withoutCommand).toEqual([]);
});
