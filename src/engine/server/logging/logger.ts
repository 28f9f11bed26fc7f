/** Emits server log lines as member outputs, interleaved with Raft's lines in the order in which they were written. */
import { formatHex, goSize, type Id64 } from '../../../base/index.ts';
import { takeLogLines } from '../../raft/index.ts';
import type { LineField, LineLevel } from '../process/serverLogLine.ts';
import type { Member } from '../state/memberState.ts';

/** Whether debug logging is enabled. Check it before building expensive fields. */
export function isDebugEnabled({ config }: Member): boolean {
  return config.options?.logLevel === 'debug';
}

/** Emits a log line, after any pending lines from Raft. */
export function writeServerLine(member: Member, level: LineLevel, message: string, fields: readonly LineField[] = []): void {
  if (level === 'debug' && !isDebugEnabled(member)) return;
  flushRaftLines(member);
  member.outputs.push({ type: 'log', line: { level, logger: '', message, fields } });
}

/** Emits a `raft.node: …` line about a leader change (etcd-io/raft:node.go). */
export function writeNodeLine(member: Member, message: string): void {
  flushRaftLines(member);
  const text = `raft.node: ${formatHex(member.config.id)} ${message} at term ${member.raft.term}`;
  member.outputs.push({ type: 'log', line: { level: 'info', logger: 'raft', message: text, fields: [] } });
}

/** Moves Raft's pending log lines to the member's outputs. */
export function flushRaftLines(member: Member): void {
  for (const line of takeLogLines(member.raft)) member.outputs.push({ type: 'log', line });
}

/** The `cluster-id` and `local-member-id` fields with which many lines begin. */
export function memberIdFields(member: Member): LineField[] {
  return [
    ['cluster-id', formatHex(member.config.cluster.clusterId)],
    ['local-member-id', formatHex(member.config.id)],
  ];
}

/** A field with an id in etcd's hex format. */
export function idField(name: string, id: Id64): LineField {
  return [name, formatHex(id)];
}

/** Two fields for one size: in bytes, and human-readable. */
export function sizeFields(name: string, bytes: number): LineField[] {
  return [
    [`${name}-bytes`, bytes],
    [name, goSize(bytes)],
  ];
}
