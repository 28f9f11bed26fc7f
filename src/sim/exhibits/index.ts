/** The short runs behind the page's exhibits. */
export { type CrashOutcome, simulateLostWrites, type WriteDurability } from './lostWrites.ts';
export { type Exchange, simulatePutAndGet } from './putAndGet.ts';
export { WRITE_PLAN } from './writePlan.ts';
