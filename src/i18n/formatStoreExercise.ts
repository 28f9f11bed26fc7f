/** Words the options of an exercise on the store. */
import { unreachable } from '../base/index.ts';
import type { StoreOutcome } from '../practice/index.ts';
import type { Messages } from './en/messages.ts';

/** `lines` say the same as `text`, as code. */
export function describeStoreOutcome(messages: Messages, outcome: StoreOutcome): { text: string; lines?: readonly string[] } {
  const texts = messages.storeExercises;
  const listed = (lines: readonly string[]) => ({ text: lines.join(', '), lines });
  switch (outcome.type) {
    case 'metadata':
      return listed([
        `version ${outcome.version}`,
        `create_revision ${outcome.createRevision}`,
        `mod_revision ${outcome.modRevision}`,
      ]);
    case 'keys':
      return outcome.items.length === 0 ? { text: texts.noKeys } : listed(outcome.items.map(({ key, value }) => `${key} ${value}`));
    case 'events':
      if (outcome.items.length === 0) return { text: texts.noEvents };
      return listed(outcome.items.map(({ key, value }) => (value === undefined ? `DELETE ${key}` : `PUT ${key} ${value}`)));
    case 'compacted':
      return { text: texts.compacted };
    case 'branches': {
      const [first = '', second = ''] = outcome.succeeded.map((succeeded) => (succeeded ? 'then' : 'else'));
      return { text: texts.branches(first, second) };
    }
    default:
      return unreachable(outcome);
  }
}
