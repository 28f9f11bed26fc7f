/**
 * The types of a fault's fields. Each has a shape in a run file, and one in memory, by which actions from scripts are validated.
 */
import type { CutCause, Links, SimTime, WallLine } from '../../../sim/index.ts';
import { MAX_MEMBERS } from '../../../sim/index.ts';
import { LINKS } from '../../notation/links.ts';
import { duration, MEMBER } from '../../notation/sharedShapes.ts';
import { type Field, list, optional, record, required } from '../../validation/containers.ts';
import { fraction, integer, pattern, text } from '../../validation/scalars.ts';
import { errorAt, type Shape } from '../../validation/shape.ts';

interface FieldType<T> {
  readonly file: Shape<T>;
  readonly memory: Shape<unknown>;
}

export interface FaultField<T> {
  readonly file: Field<T>;
  readonly memory: Field<unknown>;
}

/** @param description its description in the JSON Schema */
export function requiredField<T>({ file, memory }: FieldType<T>, description: string): FaultField<T> {
  return { file: required(file, description), memory: required(memory) };
}

export function optionalField<T>({ file, memory }: FieldType<T>, description: string): FaultField<T | undefined> {
  return { file: optional(file, description), memory: optional(memory) };
}

/** Required in memory; a file omits it if it has this value. */
export function defaultField<T>({ file, memory }: FieldType<T>, value: T, description: string): FaultField<T> {
  return { file: { ...required(file, description), fallback: { value } }, memory: required(memory) };
}

export const UNLIMITED = Number.MAX_SAFE_INTEGER;

const PAIR = list(MEMBER, { least: 2, most: 2 });
const LINK: Shape<readonly number[]> = {
  ...PAIR,
  check(json, context) {
    const error = PAIR.check(json, context);
    if (error !== undefined) return error;
    const [from = 0, to] = PAIR.read(json);
    return from === to ? errorAt(context, { code: 'twice', value: from }) : undefined;
  },
};

const POINTS = list(fraction(-10, 10), { least: 4, most: 4 });
const COORDINATE = required(fraction(-UNLIMITED, UNLIMITED));

export const MEMBER_FIELD: FieldType<number> = { file: MEMBER, memory: MEMBER };
export const MEMBERS_FIELD: FieldType<readonly number[]> = {
  file: list(MEMBER, { most: MAX_MEMBERS }),
  memory: list(MEMBER, { most: UNLIMITED }),
};
export const LINKS_FIELD: FieldType<Links> = { file: LINKS, memory: list(LINK, { most: UNLIMITED }) };
/** Seconds in a file, µs in memory. */
export const DURATION_FIELD: FieldType<SimTime> = { file: duration(1), memory: integer(1, UNLIMITED) };
export const WALL_FIELD: FieldType<WallLine> = {
  file: {
    ...POINTS,
    read(json) {
      const [x1 = 0, y1 = 0, x2 = 0, y2 = 0] = POINTS.read(json);
      return { x1, y1, x2, y2 };
    },
    write: ({ x1, y1, x2, y2 }) => [x1, y1, x2, y2],
  },
  memory: record<WallLine>({ x1: COORDINATE, y1: COORDINATE, x2: COORDINATE, y2: COORDINATE }, 'ignored'),
};

/** A script may name a cause with any string. @param regex the causes that a file allows */
export function causeField<Cause extends CutCause | 'all'>(regex: RegExp): FieldType<Cause> {
  return { file: pattern('cause', regex), memory: text(UNLIMITED) };
}
