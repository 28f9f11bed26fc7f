// @vitest-environment happy-dom
/**
 * Practice, the Rules panel, the inspector and Why give the same sentence and citation for the same decision.
 *
 * @module-tag long
 */
import { expect, it, vi } from 'vitest';
import { ENGLISH, explainUse } from '../../../../src/i18n/index.ts';
import { zh } from '../../../../src/i18n/zh/index.ts';
import { generateExercise, type RaftExercise, type RaftKind } from '../../../../src/practice/index.ts';
import { AppProvider, createAppServices, MessagesProvider } from '../../../../src/ui/core/appContext.tsx';
import { createSettings } from '../../../../src/ui/core/stores/settings.ts';
import { Explanation } from '../../../../src/ui/learn/practice/Explanation.tsx';
import { InspectorPanel } from '../../../../src/ui/regions/panels/inspector/InspectorPanel.tsx';
import { Why } from '../../../../src/ui/regions/panels/inspector/why/Why.tsx';
import { RulesPanel } from '../../../../src/ui/regions/panels/rules/RulesPanel.tsx';
import { mainUse, type RuleUse } from '../../../../src/view/index.ts';
import { WAIT_TIMEOUT_MS } from '../../../scale.ts';
import { openInlineRun } from '../../inlineRun.ts';
import { createTestRoot } from '../../testRoot.ts';

/** The first exercise whose main rule has this short sentence in English. */
function exerciseWith(kind: RaftKind, short: string): { exercise: RaftExercise; use: RuleUse } {
  for (let seed = 0; seed < 100; seed++) {
    const exercise = generateExercise(kind, seed);
    if (!('decision' in exercise)) break;
    const use = mainUse(exercise.decision);
    if (use && explainUse(ENGLISH, exercise.decision.member, use).short === short) return { exercise, use };
  }
  throw new Error(`no exercise with "${short}"`);
}

it.each([
  ['vote', 'no: log too old', 'Raft §5.4.1', ENGLISH],
  ['vote', 'no: already voted', 'Raft 论文 §5.2', zh],
  ['append', 'no: logs differ', 'Raft §5.3', ENGLISH],
  ['commit', 'not committed: older term', 'Raft 论文 §5.3, §5.4.2', zh],
] as const)('%s, "%s", reads the same everywhere, and cites %s', async (kind, short, citation, messages) => {
  const { exercise, use } = exerciseWith(kind, short);
  const { member, ref } = exercise.decision;
  const open = () => openInlineRun(exercise.run.scenario, exercise.run.journal, exercise.run.at + 1);
  const run = open();
  const app = createAppServices(document.documentElement, createSettings(undefined), run, open);
  const page = document.createElement('div');
  const root = createTestRoot(page, { usesAct: false });
  app.selection.getState().select({ type: 'event', ref });
  root.render(
    <AppProvider app={app}>
      <MessagesProvider messages={messages}>
        <div className="practice">
          <Explanation exercise={exercise} choice={exercise.answer} />
        </div>
        <div className="rules">
          <RulesPanel />
        </div>
        <div className="inspector">
          <InspectorPanel />
        </div>
        <div className="why">
          <Why subject={{ type: 'event', ref }} />
        </div>
      </MessagesProvider>
    </AppProvider>,
  );
  const { full } = explainUse(messages, member, use);
  const selectors = [
    ...['practice', 'rules', 'inspector'].map((each) => `.${each} [data-rule="${use.rule}"]`),
    '.why [data-why] > p',
  ];
  const shown = () =>
    selectors.map((selector) => {
      const element = page.querySelector(selector);
      return [element?.textContent, element?.querySelector('cite')?.textContent];
    });
  await vi.waitFor(() => expect(shown()).toEqual(selectors.map(() => [expect.stringContaining(full), citation])), {
    timeout: WAIT_TIMEOUT_MS,
  });
});
