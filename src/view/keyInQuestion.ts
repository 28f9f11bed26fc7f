/** Chooses the key whose value the members show, so that the picture and the headline have one subject. */

import { newestStore, valueIn } from './data/appliedStore.ts';
import { type ClusterActivity, explain } from './explainHeadline.ts';
import { singleKeyOf } from './fold/calls.ts';
import type { Frame } from './frame/frame.ts';

/** The key that the headline speaks of, or else the one that a command has named last. It is '' after a `lock` or `elect`. */
export function keyInQuestion(frame: Frame, isWithheld: boolean, exampleCalls = 0): string | undefined {
  return frame.askedKey === '' ? '' : (headlineKey(frame, isWithheld, exampleCalls) ?? frame.askedKey);
}

/** Whether the headline speaks of the key, and an entry has deleted it. The members then show that it is gone. */
export function isDeletedInHeadline(frame: Frame, key: string, isWithheld: boolean, exampleCalls = 0): boolean {
  const { value, index } = valueIn(newestStore(frame), key);
  return value === undefined && index > 0 && key === headlineKey(frame, isWithheld, exampleCalls);
}

function headlineKey(frame: Frame, isWithheld: boolean, exampleCalls: number): string | undefined {
  const { activity } = explain(frame, { isWithheld, exampleCalls });
  return activity && keyOf(frame, activity);
}

function keyOf(frame: Frame, activity: ClusterActivity): string | undefined {
  switch (activity.type) {
    case 'lostWrite':
      return activity.write.wholeKey;
    case 'leaseExpired':
      // Of several leases, the latest may have had no key.
      return changedKey(frame, activity.index) ?? activity.changes.deleted.names[0];
    case 'result': {
      const { call, command, entry } = activity.result;
      if (command !== undefined) return undefined;
      return requestedKey(frame, call) ?? (entry && changedKey(frame, entry.index));
    }
    default:
      return 'call' in activity ? requestedKey(frame, activity.call) : undefined;
  }
}

/** A key that an applied entry has put, or else one that it has deleted. */
function changedKey({ changesAt }: Frame, index: number): string | undefined {
  const changes = changesAt.get(index) ?? [];
  return (changes.find(({ value }) => value !== undefined) ?? changes[0])?.key;
}

/** The single key of a call. The requests that `endpoint health` or `lock` make for themselves do not count. */
function requestedKey({ callIndex }: Frame, call: number): string | undefined {
  const open = callIndex.log.open.get(call);
  const ended = callIndex.byCall.get(call)?.result;
  if (open?.part || open?.command || ended?.typed || ended?.command) return undefined;
  const named = open?.request ?? ended?.range;
  return named && singleKeyOf(named);
}
