/** The views of paused and isolated clients. A description's text is the client's number. */

import type { ClientFault } from '../../../sim/index.ts';
import type { ActionDescription } from '../../frame/faultTypes.ts';
import { noEffect } from './conditions.ts';
import type { FaultView, FaultViews } from './faultView.ts';

type ClientList = 'pausedClients' | 'isolatedClients';

export const CLIENT_VIEWS: FaultViews<ClientFault['type']> = {
  pauseClient: clientView('pauseClient', 'resumeClient', 'pausedClients', true),
  resumeClient: clientView('resumeClient', 'pauseClient', 'pausedClients', false),
  isolateClient: clientView('isolateClient', 'rejoinClient', 'isolatedClients', true),
  rejoinClient: clientView('rejoinClient', 'isolateClient', 'isolatedClients', false),
};

/** @param isHarmful whether it adds its client to the list, rather than removing it */
function clientView(
  type: ClientFault['type'],
  inverse: ClientFault['type'],
  list: ClientList,
  isHarmful: boolean,
): FaultView<ClientFault> {
  const describe = (client: number): ActionDescription => ({ is: type, members: [], text: String(client) });
  return {
    describe: ({ client }) => describe(client),
    effect: noEffect,
    isHarmful: () => isHarmful,
    fold(fold, { client }) {
      const others = fold.faults[list].filter((other) => other !== client);
      fold.faults = { ...fold.faults, [list]: isHarmful ? [...others, client] : others };
    },
    undo: ({ client }, { faults }) => (faults[list].includes(client) === isHarmful ? [] : [{ type: inverse, client }]),
    active: ({ faults }) =>
      (isHarmful ? faults[list] : []).map((client) => ({ description: describe(client), undo: [{ type: inverse, client }] })),
  };
}
