// The member states that a served cluster reports to its ports.
// @module-tag long
import { expect, it } from 'vitest';
import { createServedRun } from '../../../src/cli/serve/initialRun.ts';
import { startCluster } from '../../../src/cli/serve/realTimeCluster.ts';

it('serves no client until a quorum has published the member', async () => {
  const run = createServedRun({ members: 2, seed: 1, clientPorts: [1, 2], snapshot: undefined });
  const cluster = startCluster(run, { ordinalOf: () => 0, ordinalOfMember: () => 0 });
  const received: string[] = [];
  const bothAreUp = new Promise<void>((fulfil) => {
    cluster.onMember((ordinal, state) => {
      received.push(`n${ordinal} ${state}`);
      if (received.slice(-2).every((notifications) => notifications.endsWith('up')) && received.length > 2) fulfil();
    });
  });
  cluster.act([1, 2].map((member) => ({ type: 'crash', member })));
  cluster.act([{ type: 'restart', member: 1 }]);
  cluster.act([{ type: 'restart', member: 2 }]);
  await bothAreUp;
  cluster.stop();
  expect(received.slice(0, 6)).toEqual(['n1 up', 'n2 up', 'n1 down', 'n2 down', 'n1 paused', 'n2 paused']);
});
