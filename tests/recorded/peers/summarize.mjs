/** Reduces log lines and metrics about peers to a form in which etcd's and the simulation's can be compared. */

const MESSAGES =
  /^(peer became|lost TCP streaming|prober detected|failed to reach the peer URL|failed to get version|updating snapshot catch-up)/;
const METRICS = /^etcd_(network_active_peers|network_disconnected_peers_total|server_is_leader|server_has_leader)\b/;

/** Replaces member ids and addresses by names, and drops the local port. */
function withNames(text, names) {
  return text
    .replace(/\b[0-9a-f]{12,16}\b/g, (id) => names.get(id) ?? 'n4')
    .replace(/192\.0\.2\./g, 'n')
    .replace(/:\d+->/g, '->');
}

/** "PEER: MESSAGE: DETAILS", or undefined for a line on another subject. */
export function summarizeLine(message, fields, names) {
  if (!MESSAGES.test(message)) return undefined;
  const peer = fields['peer-id'] ?? fields['remote-peer-id'] ?? fields['remote-member-id'];
  return withNames([peer, message, fields['round-tripper-name'], fields.error ?? fields['updated-snapshot-catchup-entries']].filter((part) => part !== undefined).join(': '), names);
}

export function summarizeMetrics(text, names) {
  const lines = text.split('\n').filter((line) => METRICS.test(line));
  return lines.map((line) => withNames(line, names).replace(/Local="\w+",/, '')).sort();
}
