/** Messages of the menu item that opens ports for external clients. */
import { lazyGroup } from './lazyGroup.ts';

export const externalClients = {
  open: 'Let programs in',
  openNote: 'etcdctl, or a program of yours, asks this cluster.',
  noServer: 'The local server does not answer: start etcdscope again',
};

export const externalClientsMessages = lazyGroup('externalClients', externalClients);
