/** Runs data-driven files of configuration changes (etcd-io/raft:confchange/datadriven_test.go). */
import type { Result } from '../../base/index.ts';
import { formatDecimal } from '../../base/index.ts';
import {
  applySimpleChange,
  type ChangeContext,
  describeConfig,
  describeProgress,
  EMPTY_CONFIG,
  enterJoint,
  etcdRules,
  leaveJoint,
  type TrackedConfig,
} from '../../engine/raft/index.ts';
import { CommandArguments, type Directive } from './dataDrivenFormat.ts';
import { parseOperations } from './parseConfChange.ts';

/** Creates the state for one file. @returns a function that runs each command and returns its output */
export function createConfChangePlayer(): (directive: Directive) => string {
  let membership: TrackedConfig = { config: EMPTY_CONFIG, progress: [] };
  let lastIndex = 0;
  return (directive) => {
    const context = { rules: etcdRules, lastIndex, maxInflight: 10, maxInflightBytes: 0 };
    lastIndex++; // also for a command that fails
    const result = change(context, membership, directive);
    if (typeof result === 'string') return result;
    if (!result.ok) return `${result.error}\n`;
    membership = result.value;
    const progress = membership.progress.map((peer) => `${formatDecimal(peer.id)}: ${describeProgress(peer)}\n`);
    return `${describeConfig(membership.config)}\n${progress.join('')}`;
  };
}

function change(context: ChangeContext, from: TrackedConfig, directive: Directive): Result<TrackedConfig, string> | string {
  const operations = parseOperations(directive.input);
  if (!operations.ok) return operations.error;
  const args = new CommandArguments(directive);
  switch (directive.command) {
    case 'simple':
      return applySimpleChange(context, from, operations.value);
    case 'enter-joint':
      return enterJoint(context, from, args.boolean('autoleave') ?? false, operations.value);
    case 'leave-joint':
      return operations.value.length > 0 ? 'this command takes no input' : leaveJoint(from);
    default:
      return 'unknown command';
  }
}
