/** Names a branch: by the user's name for it, or by the action that distinguishes it. */
import { truncate } from '../../../base/index.ts';
import { formatAction, type Messages } from '../../../i18n/index.ts';
import type { Branch } from '../../core/stores/branches.ts';

export function branchName(
  messages: Messages,
  { name, difference, forkAt }: Pick<Branch, 'name' | 'difference' | 'forkAt'>,
): string {
  if (name !== '') return name;
  const text = messages.branches;
  if (difference === undefined) return text.same(secondsOf(forkAt));
  const { done, isLeftOut } = difference;
  const action = formatAction(messages, { ...done, text: truncate(done.text, MAX_COMMAND_LENGTH) });
  return isLeftOut ? action.branchWithout : text.at(action.branch, secondsOf(done.at));
}

/** The names of a tree's branches by id. Duplicate generated names get a number. */
export function distinctNames(
  messages: Messages,
  branches: readonly Pick<Branch, 'id' | 'name' | 'difference' | 'forkAt'>[],
): ReadonlyMap<number, string> {
  const names = new Map<number, string>();
  const taken = new Set(branches.map(({ name }) => name));
  for (const branch of branches) {
    const plain = branchName(messages, branch);
    let name = plain;
    for (let count = 2; branch.name === '' && taken.has(name); count++) name = `${plain} (${count})`;
    taken.add(name);
    names.set(branch.id, name);
  }
  return names;
}

/** Rounded down, like the clock. */
function secondsOf(time: number): string {
  return (Math.floor(time / 100_000) / 10).toFixed(1);
}

const MAX_COMMAND_LENGTH = 32;
