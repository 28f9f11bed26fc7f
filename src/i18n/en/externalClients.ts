/** Messages of the menu item that opens ports for external clients. */
export const outside = {
  open: 'Let programs in',
  openNote: 'etcdctl, or a program of yours, asks this cluster.',
  noServer: 'The local server does not answer: start etcdscope again',
};
