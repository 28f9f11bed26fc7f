/** Shapes that many fields share. */
import { MAX_MEMBERS, MAX_RUN_TIME, SECOND, type SimTime } from '../../sim/index.ts';
import { MAX_TEXT_LENGTH } from '../model/limits.ts';
import { named, required } from '../validation/containers.ts';
import { bytes, integer, scaled, text } from '../validation/scalars.ts';
import type { Shape } from '../validation/shape.ts';

export const BYTES = named('bytes', () => bytes);
export const TEXT = text(MAX_TEXT_LENGTH);
/** The range supported for etcd's 64-bit integers. */
export const NUMBER = integer(Number.MIN_SAFE_INTEGER, Number.MAX_SAFE_INTEGER);
/** An ordinal: 1 is n1. */
export const MEMBER = integer(1, MAX_MEMBERS);
export const CLIENT = integer(1, 1_000_000);
export const CALL = integer(1, Number.MAX_SAFE_INTEGER);
/** Virtual time since the run's start, in seconds. */
export const MOMENT: Shape<SimTime> = scaled(SECOND, 0, MAX_RUN_TIME);
export const ENTRY_TIME = required(MOMENT, 'Seconds since the start');
/** A century, so that a double in seconds still resolves microseconds. */
export const MAX_DURATION: SimTime = 100 * 365 * 24 * 3600 * SECOND;
/** In seconds. @param min µs */
export const duration = (min: SimTime): Shape<SimTime> => scaled(SECOND, min, MAX_DURATION);
