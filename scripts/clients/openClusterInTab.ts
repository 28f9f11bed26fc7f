/**
 * Opens the page in a browser and enables its member ports, as a user would, for real clients. Accepts the control lines of
 * `serve`.
 */
import { chromium } from 'playwright';
import { TAB } from '../../src/channel/index.ts';
import { serve } from '../../src/cli/page/staticServer.ts';
import { parseControlLine } from '../../src/cli/serve/controlLines.ts';
import { type ControlResponse, openControl } from '../../src/cli/serve/controlPort.ts';
import type { Server } from '../../src/cli/serve/server.ts';
import { tabPorts } from '../../src/cli/serve/tabClusterPorts.ts';
import type { FaultContext } from '../../src/runs/index.ts';
import { MAX_MEMBERS } from '../../src/sim/index.ts';
import { CHROMIUM_ARGS, obtainChromium } from '../test/findChromium.ts';

/** Accepts every member number: only the page knows which members exist. */
const PERMISSIVE_CONTEXT: FaultContext = {
  dialect: 'serve',
  members: Array.from({ length: MAX_MEMBERS }, (_, i) => i + 1),
  leader: 0,
  isRunning: () => true,
  isCut: () => true,
  isSlowed: () => true,
};

/**
 * Serves `dist/`.
 * @param plan the argument of `etcdscope.open` (src/ui/app/scriptingApi.ts); omitted: the default run
 */
export async function startTab(plan?: object): Promise<Pick<Server, 'endpoints' | 'control' | 'close'>> {
  const site = await serve({ root: 'dist', onPage: (page) => page.offer(TAB, tabPorts(page, 0)) });
  const browser = await chromium.launch({ executablePath: obtainChromium().path, args: [...CHROMIUM_ARGS] });
  const page = await browser.newPage({ locale: 'en-GB' });
  await page.goto(site.url);
  if (plan !== undefined) await page.evaluate(openRun(plan));
  await page.locator('[data-menu="cluster"] > button').click();
  await page.locator('[data-choice="outside"]').click();
  const line = await page.getByRole('region', { name: 'Real clients' }).getByRole('textbox').inputValue();

  async function execute(line: string): Promise<ControlResponse> {
    const command = parseControlLine(line, PERMISSIVE_CONTEXT);
    if (!command.ok) return { ok: false, error: command.error };
    const { value } = command;
    if (value.type === 'act')
      for (const action of value.actions) await page.evaluate(`etcdscope.run().act(${JSON.stringify(action)})`);
    else if (value.type !== 'status') return { ok: false, error: 'not supported in a tab' };
    return { ok: true, leader: await page.evaluate<string>(LEADER) };
  }

  const control = await openControl(execute, () => 'not supported in a tab');
  return {
    endpoints: line.replace('export ETCDCTL_ENDPOINTS=', '').split(','),
    control: control.url,
    async close() {
      await browser.close();
      await Promise.all([control.close(), site.close()]);
    },
  };
}

/** A script that opens a run and resolves when it is ready. It is a string, because the page's CSP forbids `eval`. */
function openRun(plan: object): string {
  return `new Promise((fulfil) => {
    const look = () => {
      if (window.etcdscope === undefined) return setTimeout(look, 50);
      const run = etcdscope.open(${JSON.stringify(plan)});
      run.subscribe(() => run.state().phase === 'ready' && fulfil());
    };
    look();
  })`;
}

/** A script that resolves to the leader's name as soon as there is one. */
const LEADER = `new Promise((fulfil) => {
  const look = () => {
    const leads = etcdscope.run().frame().members.filter(({ health, role }) => health === 'up' && role === 'leader');
    const [first] = leads.sort((a, b) => b.term - a.term);
    if (first === undefined) setTimeout(look, 100);
    else fulfil(first.name);
  };
  look();
})`;
