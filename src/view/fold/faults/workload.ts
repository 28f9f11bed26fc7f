/** The view of the background workload. Its description's `text` is its rate, or '' if the action stops it. */

import { DEFAULT_WORKLOAD, type FaultOf } from '../../../sim/index.ts';
import { noEffect } from './conditions.ts';
import type { FaultViews } from './faultView.ts';

export const STOP_WORKLOAD: FaultOf<'workload'> = { type: 'workload', ...DEFAULT_WORKLOAD, rate: 0 };

export const WORKLOAD_VIEWS: FaultViews<'workload'> = {
  workload: {
    describe: ({ rate }) => ({ is: 'workload', members: [], text: rate === 0 ? '' : `${rate}` }),
    effect: noEffect,
    isHarmful: () => false,
    fold(fold, { rate, reads, keys }) {
      fold.faults = { ...fold.faults, workload: rate === 0 ? undefined : { rate, reads, keys } };
    },
    undo({ rate }, { faults: { workload } }) {
      if (workload !== undefined) return [{ type: 'workload', ...workload }];
      return rate === 0 ? [] : [STOP_WORKLOAD];
    },
    active: ({ faults: { workload } }) =>
      workload === undefined
        ? []
        : [{ description: { is: 'workload', members: [], text: `${workload.rate}` }, undo: [STOP_WORKLOAD] }],
  },
};
