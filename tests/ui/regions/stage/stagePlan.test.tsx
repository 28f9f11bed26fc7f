// @vitest-environment happy-dom
/**
 * `useStagePlan` puts the clients of real runs beside their members, or into a list where they have no room.
 *
 * @module-tag long
 */
import { flushSync } from 'react-dom';
import { expect, onTestFinished, test, vi } from 'vitest';
import { between, chance, createPrng, type Prng, pick } from '../../../../src/base/index.ts';
import { ENGLISH } from '../../../../src/i18n/index.ts';
import { AppProvider, createAppServices } from '../../../../src/ui/core/appContext.tsx';
import { createSettings } from '../../../../src/ui/core/stores/settings.ts';
import { ClientCardsProvider, useClientCards } from '../../../../src/ui/regions/stage/clients/ClientLayer.tsx';
import type { ClientCard } from '../../../../src/ui/regions/stage/clients/clientCards.ts';
import { listCards } from '../../../../src/ui/regions/stage/clients/listCards.ts';
import { useListedClients, useListFont } from '../../../../src/ui/regions/stage/clients/useListedClients.ts';
import type { Box } from '../../../../src/ui/regions/stage/geometry/primitives.ts';
import type { StagePlan } from '../../../../src/ui/regions/stage/plan/planStage.ts';
import { useStagePlan } from '../../../../src/ui/regions/stage/useStagePlan.ts';
import type { Run } from '../../../../src/workers/index.ts';
import { seedsOf } from '../../../scale.ts';
import { createTestRoot } from '../../testRoot.ts';
import { openCluster } from '../headline/typedCluster.ts';
import { problemsOf, textOf } from './cardProblems.ts';
import { upTo } from './partitions.ts';

/** Ranges of width and height, and the base radius: laptops, a column beside the Store, phones and projectors. */
const STAGES = [
  [500, 1000, 300, 620, 56],
  [300, 460, 300, 620, 56],
  [360, 430, 200, 560, 42],
  [560, 1200, 380, 800, 70],
] as const;

const STAGES_PER_RUN = 10;
const OPTIONS = { hasMiniLogs: true, hasRevisions: false, hasRolesOnly: false, animatesResize: false };

/** Each client watches or asks for a lock, at the member with this ordinal. */
async function runWithClients(count: number, clients: readonly (readonly [member: number, line: string])[]) {
  const cluster = openCluster(count, { electionTimeouts: {} });
  onTestFinished(cluster.run.dispose);
  await cluster.type('put color red');
  for (const [at, [member, line]] of clients.entries()) {
    if (at >= count) cluster.consoles.getState().add();
    cluster.consoles.getState().setMember(at + 1, member);
    await cluster.type(line, 0.2, at + 1);
  }
  return cluster;
}

/** A run that names its clients never merges their cards. */
function nameClients(run: Run, count: number): void {
  const clients = upTo(count).map((client) => ({ client, name: `client ${client}` }));
  run.setAnnotations({ ...run.state().annotations, clients });
}

/** Returns a function that renders the run in a box. */
function mount(run: Run) {
  const app = createAppServices(document.documentElement, createSettings(undefined), run, () => run);
  vi.spyOn(app.tokens, 'fontWidthFactor').mockReturnValue(1);
  const radius = vi.spyOn(app.tokens, 'px');
  const root = createTestRoot(document.createElement('div'), { usesAct: false });
  let drawn: { readonly plan: StagePlan; readonly cards: readonly ClientCard[] } | undefined;
  function Cards({ plan }: { readonly plan: StagePlan }) {
    const beside = useClientCards().cards;
    const clients = useListedClients();
    const font = useListFont();
    drawn = { plan, cards: plan.hasList ? listCards(clients, plan, plan.listHeight, font, ENGLISH.stage.knownKeys) : beside };
    return undefined;
  }
  function Stage({ box }: { readonly box: Box }) {
    const plan = useStagePlan(box, OPTIONS, false);
    return (
      <ClientCardsProvider plan={plan} hasNote={false}>
        <Cards plan={plan} />
      </ClientCardsProvider>
    );
  }
  return (box: Box, base: number) => {
    radius.mockReturnValue(base);
    flushSync(() =>
      root.render(
        <AppProvider app={app}>
          <Stage key={JSON.stringify([box, base])} box={box} />
        </AppProvider>,
      ),
    );
    return drawn ?? expect.fail('the stage was not rendered');
  };
}

async function randomRun(prng: Prng) {
  const count = between(prng, 1, 9);
  const clients = upTo(between(prng, 1, 4)).map(
    () => [between(prng, 1, count), pick(prng, ['watch /app/ --prefix', 'lock job'])] as const,
  );
  const { run } = await runWithClients(count, clients);
  if (count > 1 && chance(prng, 1, 2)) {
    const size = between(prng, 1, count - 1);
    const across = upTo(size).flatMap((a) => upTo(count - size).map((b) => [a, size + b] as const));
    run.act({ type: 'cut', cause: 'hand', links: across.flatMap(([a, b]) => [[a, b] as const, [b, a] as const]) });
  }
  nameClients(run, clients.length);
  return { run, clientCount: clients.length };
}

test('on random stages, every named client is shown, and no card or line crosses a member, a value or a wall', async () => {
  const problems: string[] = [];
  const isListed: boolean[] = [];
  for (const seed of seedsOf(12)) {
    const prng = createPrng(seed, 'cards');
    const { run, clientCount } = await randomRun(prng);
    const render = mount(run);
    for (let stage = 0; stage < STAGES_PER_RUN; stage++) {
      const [minWidth, maxWidth, minHeight, maxHeight, base] = pick(prng, STAGES);
      const box = { width: between(prng, minWidth, maxWidth), height: between(prng, minHeight, maxHeight) };
      const { plan, cards } = render(box, base);
      const shown = cards.filter(({ line }) => plan.hasList || line !== undefined);
      const isComplete = shown.length >= clientCount || cards.some((card) => textOf(card).includes('not shown'));
      const found = [
        ...problemsOf(cards, plan.layout, plan.walls, box.height),
        ...(isComplete ? [] : ['a card or line is missing']),
      ];
      problems.push(...found.map((problem) => `seed ${seed}, ${box.width}×${box.height}: ${problem}`));
      isListed.push(plan.hasList);
    }
  }
  expect(problems).toEqual([]);
  const listedShare = isListed.filter(Boolean).length / isListed.length;
  expect(listedShare).toBeGreaterThan(0.02);
  expect(listedShare).toBeLessThan(0.4);
});

test('eight clients of one member share cards on a laptop, and are listed on a small stage or if the run names them', async () => {
  const { run } = await runWithClients(5, Array(8).fill([1, 'watch /app/ --prefix']));
  const render = mount(run);
  expect(render({ width: 683, height: 460 }, 56).plan.hasList).toBe(false);
  expect(render({ width: 390, height: 340 }, 56).plan.hasList).toBe(true);
  nameClients(run, 8);
  expect(render({ width: 683, height: 460 }, 56).plan.hasList).toBe(true);
});
