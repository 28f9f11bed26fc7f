// @vitest-environment happy-dom
/**
 * The State box of the whole Figure 2.
 *
 * @module-tag long
 */
import { expect, it, vi } from 'vitest';
import { ENGLISH } from '../../../../src/i18n/index.ts';
import { AppProvider, createAppServices } from '../../../../src/ui/core/appContext.tsx';
import { createSettings } from '../../../../src/ui/core/stores/settings.ts';
import { RulesPanel } from '../../../../src/ui/regions/panels/rules/RulesPanel.tsx';
import type { Run } from '../../../../src/workers/index.ts';
import { WAIT_TIMEOUT_MS } from '../../../scale.ts';
import { createTestRoot } from '../../testRoot.ts';
import { openCluster } from '../headline/typedCluster.ts';

function openRules(run: Run) {
  const app = createAppServices(document.documentElement, createSettings(undefined), run, () => run);
  app.pageState.setState({ showsAllRules: true });
  app.selection.getState().select({ type: 'member', member: 2 });
  const page = document.createElement('div');
  createTestRoot(page, { usesAct: false }).render(
    <AppProvider app={app}>
      <RulesPanel />
    </AppProvider>,
  );
  return { app, page };
}

it('shows a member as down while its crash waits for Play', async () => {
  const { run } = openCluster(3, {}, { actsAtOnce: false });
  const { app, page } = openRules(run);
  app.arrangement.dispatch({ type: 'set', panelMember: 1 });
  const texts = ENGLISH.rules.state;
  const shows = (text: string) => vi.waitFor(() => expect(page.textContent).toContain(text), { timeout: WAIT_TIMEOUT_MS });
  await shows(texts.crash('n1', []));
  run.act({ type: 'crash', member: 1 });
  await shows(texts.down('n1'));
  await shows(`${texts.logEnd(run.frame().highestCommitIndex, 1)}${texts.volatile}commitIndex${texts.lost}`);
});

it('has no column for a removed member, and shows the member of the rule', async () => {
  const { run, enter, idOf } = openCluster(5);
  await enter('member list');
  await enter(`member remove ${idOf('n5')}`, 2);
  const { app, page } = openRules(run);
  const columns = () => [...page.querySelectorAll('[data-section="state"] th[scope="col"]')].map((cell) => cell.textContent);
  const hasColumns = (...names: string[]) => vi.waitFor(() => expect(columns()).toEqual(names), { timeout: WAIT_TIMEOUT_MS });
  await hasColumns('n1', 'n2', 'n4');
  expect(app.arrangement.getState().panelMember).toBe(0);

  app.arrangement.dispatch({ type: 'set', panelMember: 1 });
  await hasColumns('n2', 'n3', 'n4');
  page.querySelector<HTMLElement>('[data-rule="winElection"] button')?.click();
  await hasColumns('n1', 'n2', 'n4', 'n5');
});
