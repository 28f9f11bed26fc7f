/** Messages of the menu item that opens ports for external clients. */

export const externalClients = {
  open: 'Connect real clients',
  openNote: 'Use this cluster from a real etcdctl or your own program.',
  noServer: 'The local server is not responding: start or restart the etcdscope program',
};
