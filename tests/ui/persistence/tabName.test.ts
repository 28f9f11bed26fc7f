import { expect, test } from 'vitest';
import { lock } from '../../../src/ui/persistence/tabName.ts';

/**
 * @param isFree the lock is free at once
 * @param isGrantedInTime a request that waits is granted before its timeout
 */
function fakeLocks(isFree: boolean, isGrantedInTime: boolean): Pick<LockManager, 'request'> {
  async function request(name: string, { ifAvailable }: LockOptions, onGranted: (granted: Lock | null) => unknown) {
    if (ifAvailable !== true && !isGrantedInTime) throw new DOMException('timed out', 'TimeoutError');
    return onGranted(ifAvailable === true && !isFree ? null : { name, mode: 'exclusive' });
  }
  return { request } as Pick<LockManager, 'request'>; // `lock` uses only the overload with options
}

test.each([
  ['a free lock is taken, however late the browser answers', true, false, true],
  ['a lock that the previous page releases in time is taken', false, true, true],
  ['a lock that another tab holds is not taken', false, false, false],
])('%s', async (_, isFree, isGrantedInTime, isTaken) => {
  expect(await lock(fakeLocks(isFree, isGrantedInTime), 'tab')).toBe(isTaken);
});
