/** Reduces a server log to its lines about starting and stopping, without what differs between two runs. */

const LIFECYCLE_LINE =
  /^(received signal|clos(ing|ed) etcd server|(skipped )?leadership transfer|discovery failed|bootstrap failed|forcing restart|discarding uncommitted|server error|data-dir used)/;

/** @param names member names by id in hex */
export function summarizeLog(lines, names) {
  return lines
    .filter(({ level, message }) => level === 'panic' || LIFECYCLE_LINE.test(message))
    .map(({ level, message, fields }) =>
      [level, message, fields.error ?? fields['transferee-member-id'] ?? []]
        .flat()
        .join(': ')
        .replace(/\{ClusterID.*\}/, '{…}')
        .replace(/tocommit\(\d+\)/, 'tocommit(…)')
        .replace(/\b[0-9a-f]{12,16}\b/g, (id) => names.get(id) ?? id),
    );
}
