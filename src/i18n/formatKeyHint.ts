/** Formats the hints of `get`, `del` and `watch` about their keys: what the command has named, then what was probably meant. */
import { unreachable } from '../base/index.ts';
import type { HintOf } from '../console/index.ts';
import type { RequestedRange } from '../view/index.ts';
import type { Messages } from './en/messages.ts';
import { joinRich, propose, type RichText } from './richText/proposals.ts';

type KeyHint = HintOf<'noSuchKey' | 'nothingFound' | 'nothingDeleted' | 'watchedKeys'>;
type Hints = Messages['consoleHints'];

export function formatKeyHint({ consoleHints: hints, diagnoses }: Messages, hint: KeyHint): RichText {
  if (hint.code === 'nothingFound' && hint.isFiltered) return hints.nothingFound.filtered;
  const isStale = hint.code === 'nothingFound' && hint.isOwnStore && hint.range.is !== 'backwards';
  const sentences = [
    describeKeys(hints, hint),
    hint.pattern === undefined ? '' : hints.keyAdvice.pattern(hint.pattern),
    isStale ? hints.nothingFound.ownStore : '',
    describeGuesses(hints, hint),
  ];
  return joinRich(sentences, diagnoses.sentenceSeparator);
}

function describeKeys(hints: Hints, hint: KeyHint): string {
  switch (hint.code) {
    case 'noSuchKey':
      return hints.noSuchKey(hint.key);
    case 'nothingFound':
      return describeAbsence(hints, hint.range, hint.revision, hint.isThereNow);
    case 'nothingDeleted':
      return describeAbsence(hints, hint.range, 0);
    case 'watchedKeys': {
      const { range } = hint;
      if (range.is === 'key') return hints.watchedKeys.key(range.key || '""');
      if (range.is === 'prefix') return hints.watchedKeys.prefix(range.prefix);
      if (range.is === 'range') return hints.watchedKeys.range(range.key, range.end);
      return describeAbsence(hints, range, 0);
    }
    default:
      return unreachable(hint);
  }
}

function describeAbsence({ nothingFound: text }: Hints, range: RequestedRange, revision: number, isThereNow?: boolean): string {
  switch (range.is) {
    case 'all':
      return text.all(revision);
    case 'key':
      return text.key(range.key, revision, isThereNow);
    case 'prefix':
      return text.prefix(range.prefix, revision);
    case 'from':
      return text.from(range.key, revision);
    case 'range':
      return text.range(range.key, range.end, revision);
    case 'backwards':
      return text.backwards(range.key, range.end);
    default:
      return unreachable(range);
  }
}

function describeGuesses({ keyAdvice }: Hints, { guesses = [] }: KeyHint): RichText {
  const offered = guesses.filter(({ isOffered }) => isOffered);
  const [first] = offered;
  if (first === undefined) return '';
  if (first.range.is === 'prefix') return keyAdvice.prefix(first.range.prefix, propose(first.line));
  const proposals = offered.map(({ line }) => propose(line));
  return keyAdvice.instead(joinRich(proposals, ' · '));
}
