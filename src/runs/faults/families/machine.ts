/** Faults of the machine that a member runs on: its disk and its clock. */
import { SECOND, type SimTime } from '../../../sim/index.ts';
import { MAX_DURATION } from '../../notation/sharedShapes.ts';
import { fraction, integer, scaled, word } from '../../validation/scalars.ts';
import type { Shape } from '../../validation/shape.ts';
import { MEMBER_FIELD, optionalField, requiredField } from '../row/fields.ts';
import { DURATION, lineForm, MEMBERS, type Operand, parseDuration } from '../row/operands.ts';
import type { FaultDefinitions } from '../row/row.ts';

/** Limited so that the election timers, which a sync delays, fit the trace's 32-bit columns. */
const MAX_SYNC_TIME = 60 * SECOND;
const MIN_RATE = 0.1;
const MAX_RATE = 10;
const MAX_JUMP = 365 * 24 * 3600 * SECOND;

const STALL = word('stall');

function orStall(duration: Shape<SimTime>): Shape<SimTime | 'stall'> {
  return {
    check: (json, context) => (typeof json === 'string' ? STALL : duration).check(json, context),
    read: (json) => (json === 'stall' ? json : duration.read(json)),
    write: (value) => (value === 'stall' ? value : duration.write(value)),
    schema: { anyOf: [duration.schema, STALL.schema] },
  };
}

function keyword(text: string): Operand<string> {
  return { pattern: text, read: () => text };
}

const SYNC_TIME: Operand<SimTime> = {
  pattern: DURATION.pattern,
  rule: { en: 'a slow fsync takes from 1us to 60s; “stall” lasts longer', zh: 'fsync 耗时须在 1us 到 60s 之间，更久请用“stall”' },
  read(text, context) {
    const time = DURATION.read(text, context);
    return time !== undefined && time <= MAX_SYNC_TIME ? time : undefined;
  },
};

const RATE: Operand<number> = {
  pattern: '[xX×] ?-?[\\d.]+',
  rule: { en: 'a clock’s rate is from x0.1 to x10', zh: '时钟速率须在 x0.1 到 x10 之间' },
  read(text) {
    const rate = Number(text.slice(1));
    return rate >= MIN_RATE && rate <= MAX_RATE ? rate : undefined;
  },
};

const JUMP: Operand<number> = {
  pattern: `[+−-]${DURATION.pattern}`,
  rule: { en: 'a clock jumps by 1us to 31536000s (a year)', zh: '时钟跳变须在 1us 到 31536000s（一年）之间' },
  read(text) {
    const time = parseDuration(text.slice(1)) ?? 0;
    return time < 1 || time > MAX_JUMP ? undefined : text.startsWith('+') ? time : -time;
  },
};

export const MACHINE_FAULTS: FaultDefinitions<'disk' | 'clock'> = {
  disk: {
    key: 'disk',
    version: 2,
    target: 'member',
    fields: {
      member: requiredField(MEMBER_FIELD, 'Sets how long an fsync takes on this member’s disk'),
      syncTime: optionalField(
        { file: orStall(scaled(SECOND, 1, MAX_SYNC_TIME)), memory: orStall(integer(1, MAX_SYNC_TIME)) },
        'In seconds, or "stall" if it never returns. Omitted: the scenario’s diskSync',
      ),
    },
    lines: [
      lineForm({
        example: 'disk 2 slow 200ms',
        help: { en: 'make each fsync take so long', zh: '让每次 fsync 耗时这么久' },
        operands: [MEMBERS, keyword('slow'), SYNC_TIME],
        faults: ([members, , syncTime]) => members.map((member) => ({ type: 'disk', member, syncTime })),
      }),
      lineForm({
        example: 'disk 2 stall',
        help: { en: 'make fsync hang', zh: '让 fsync 卡住' },
        operands: [MEMBERS, keyword('stall')],
        faults: ([members]) => members.map((member) => ({ type: 'disk', member, syncTime: 'stall' })),
      }),
      lineForm({
        example: 'disk 2 ok',
        help: { en: 'repair a slow or stalled disk', zh: '让变慢或卡住的磁盘恢复正常' },
        operands: [MEMBERS, keyword('ok')],
        faults: ([members]) => members.map((member) => ({ type: 'disk', member })),
      }),
    ],
  },
  clock: {
    key: 'clock',
    version: 2,
    target: 'member',
    fields: {
      member: requiredField(MEMBER_FIELD, 'Changes this member’s clock; without rate and jump, corrects it'),
      rate: optionalField({ file: fraction(MIN_RATE, MAX_RATE), memory: fraction(MIN_RATE, MAX_RATE) }, 'Its speed; 1 is correct'),
      jump: optionalField(
        { file: scaled(SECOND, -MAX_DURATION, MAX_DURATION), memory: integer(-MAX_DURATION, MAX_DURATION) },
        'Moves the wall clock by so many seconds',
      ),
    },
    lines: [
      lineForm({
        example: 'clock 2 x1.5',
        help: { en: 'make a clock run fast, or slow with x0.5', zh: '让时钟走快；x0.5 则走慢' },
        operands: [MEMBERS, RATE],
        faults: ([members, rate]) => members.map((member) => ({ type: 'clock', member, rate })),
      }),
      lineForm({
        example: 'clock 2 +5s',
        help: { en: 'make the wall clock jump ahead, or back with -5s', zh: '把系统时间向前拨；-5s 则向后拨' },
        operands: [MEMBERS, JUMP],
        faults: ([members, jump]) => members.map((member) => ({ type: 'clock', member, jump })),
      }),
      lineForm({
        example: 'clock 2 ok',
        help: { en: 'correct a clock’s rate and time', zh: '校正时钟的速率和时间' },
        operands: [MEMBERS, keyword('ok')],
        faults: ([members]) => members.map((member) => ({ type: 'clock', member })),
      }),
    ],
  },
};
