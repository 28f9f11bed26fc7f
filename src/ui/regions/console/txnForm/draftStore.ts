/** The txn form's draft. It outlives the form and the run, so that the next txn, or the next attempt, is a small edit. */

import { createStore } from 'zustand/vanilla';
import { BLANK_COMPARE, BLANK_OPERATION, type SketchContent, type TxnDraft } from '../../../../console/index.ts';
import { keptStateOf } from '../../../core/keptState.ts';
import { perApp } from '../../../core/perApp.ts';

/** Gives each empty part a blank row. */
export function withBlankRows({ compare, success, failure }: TxnDraft): TxnDraft {
  return {
    compare: compare.length > 0 ? compare : [BLANK_COMPARE],
    success: success.length > 0 ? success : [BLANK_OPERATION],
    failure: failure.length > 0 ? failure : [{ ...BLANK_OPERATION, kind: 'get' }],
  };
}

export const EMPTY_FORM: SketchContent = { draft: { compare: [], success: [], failure: [] }, omitted: [] };

export const draftStoreOf = perApp((app) => {
  const kept = keptStateOf(app);
  const store = createStore<SketchContent>()(() => kept.restoredOr('txnForm.draft', EMPTY_FORM));
  kept.keep('txnForm.draft', store.getState);
  return store;
});
