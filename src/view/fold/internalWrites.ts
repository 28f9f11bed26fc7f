/** Folds the commits of entries that no client requested: lease expiries and automatic compactions. */
import type { Row } from '../../sim/index.ts';
import { entryText, isLeaseExpiry } from '../frame/entryTexts.ts';
import type { Frame } from '../frame/frame.ts';
import { logTerm } from '../frame/lookup.ts';
import type { Fold } from './state.ts';

const MAX_INTERNAL_WRITES = 8;

/** Reads the entries that a commit row is the first to commit. Call it before `fold.highestCommitIndex` is raised. */
export function foldInternalWrites(fold: Fold, row: Row, texts: Frame['texts']): void {
  for (let index = fold.highestCommitIndex + 1; index <= row.index; index++) {
    const entry = entryText(texts, logTerm(fold.committed, index), index);
    if (entry?.call === 0 && (entry.kind === 'compact' || isLeaseExpiry(entry)))
      fold.internalWrites = [...fold.internalWrites, { entry, at: row.time }].slice(-MAX_INTERNAL_WRITES);
  }
}
