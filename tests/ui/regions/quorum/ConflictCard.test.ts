/** The conflict card's names for entries. */
import { expect, it } from 'vitest';
import { loadScene } from '../../../../src/lessons/index.ts';
import { advanceInline, createInlineRun, packRows } from '../../../../src/sim/index.ts';
import { createFrameBuilder, createRecording, project, record } from '../../../../src/view/index.ts';
import { pageSentences } from '../../../view/pageSentences.tsx';

it('names the entries of a preset log by their terms alone', async () => {
  const run = createInlineRun((await loadScene('figure7')).scenario);
  const recording = createRecording(7);
  const frameBuilder = createFrameBuilder(recording);
  const released = advanceInline(run, 1_000);
  record(recording, { ...released, rows: packRows(released.rows) }, run.kernel.now);
  const card = pageSentences(project(frameBuilder, 999), ['needed']).join(' ');
  expect(card).toContain('entry, term 2: on 1 disk');
  expect(card).not.toContain('i4=');
});
