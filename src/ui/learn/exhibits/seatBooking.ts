/** The requests of the transaction exhibit: a compare-and-swap that books a seat only if it is free. */
import { ZERO_ID } from '../../../base/index.ts';
import { defaultPut, rangeRequest, type UnaryRequest } from '../../../console/index.ts';

export const SEAT_KEY = 'seat';
const FREE = 'free';

export const FREE_SEAT: UnaryRequest = defaultPut(SEAT_KEY, FREE, ZERO_ID);

export function bookingOf(name: string): Extract<UnaryRequest, { readonly type: 'txn' }> {
  return {
    type: 'txn',
    compare: [{ key: SEAT_KEY, rangeEnd: '', target: 'value', result: 'equal', value: FREE }],
    success: [defaultPut(SEAT_KEY, name, ZERO_ID)],
    failure: [rangeRequest(SEAT_KEY, '')],
  };
}
