/**
 * Validates messages to workers. The scripting API or a page of another version can send anything, and an invalid action must be
 * rejected before it enters the journal, where it could be neither executed nor removed. Each validator returns an error message,
 * or undefined for valid input.
 */
import { type Action, SECOND, type SimTime } from '../../sim/index.ts';

/** Limit on a single advance. The number of advances is unlimited. */
const MAX_ADVANCE: SimTime = 3_600 * SECOND;

/** Validates the end time of an advance that starts at `now`. */
export function validateTime(until: unknown, now: SimTime): string | undefined {
  if (!Number.isSafeInteger(until) || (until as number) < 0)
    return `a time is a whole number of microseconds from 0, not ${formatValue(until)}`;
  if ((until as number) > now + MAX_ADVANCE) return `an advance goes an hour at most, from ${now} not to ${formatValue(until)}`;
  return undefined;
}

export function validateAdvance(message: unknown, now: SimTime): string | undefined {
  if (!isRecord(message)) return `an advance says how far, not ${formatValue(message)}`;
  const { stop } = message;
  if (stop !== undefined && stop !== 'decision' && stop !== 'heartbeat' && stop !== 'row')
    return `an advance stops at a decision, a heartbeat or a row, not at ${formatValue(stop)}`;
  return validateTime(message.until, now);
}

/**
 * Validates an action's shape. The content of a call's request is left to the member that receives it.
 *
 * @param maxMembers the highest ordinal that a member can have
 */
export function validateAction(given: unknown, maxMembers: number): string | undefined {
  if (!isRecord(given)) return `an action is a record, not ${formatValue(given)}`;
  const isOrdinal = (value: unknown) => Number.isInteger(value) && (value as number) >= 1 && (value as number) <= maxMembers;
  const { type } = given as { readonly type: Action['type'] }; // any other value reaches the default case
  switch (type) {
    case 'crash':
    case 'restart':
    case 'pause':
    case 'resume':
      return isOrdinal(given.member) ? undefined : `a member is a number from 1 to ${maxMembers}, not ${formatValue(given.member)}`;
    case 'electionTimeout': {
      const { members } = given;
      return Array.isArray(members) && members.every(isOrdinal)
        ? undefined
        : `members are numbers from 1 to ${maxMembers}, not ${formatValue(members)}`;
    }
    case 'cut':
    case 'heal':
    case 'slow': {
      const { links, cause, latency } = given;
      if (type === 'slow' && latency !== undefined && !isCount(latency))
        return `a latency is a number of microseconds from 1, not ${formatValue(latency)}`;
      if (type !== 'slow' && typeof cause !== 'string') return `a ${type} has a cause, not ${formatValue(cause)}`;
      const isLink = (link: unknown) =>
        Array.isArray(link) && link.length === 2 && isOrdinal(link[0]) && isOrdinal(link[1]) && link[0] !== link[1];
      return Array.isArray(links) && links.every(isLink) ? undefined : `links are pairs of two members, not ${formatValue(links)}`;
    }
    case 'call': {
      const { client, call, endpoints, request, timeout } = given;
      if (!isCount(client) || !isCount(call))
        return `a client and its call have numbers from 1, not ${formatValue([client, call])}`;
      if (!Array.isArray(endpoints) || !endpoints.every((endpoint) => endpoint === 0 || isOrdinal(endpoint)))
        return `endpoints are numbers from 0 to ${maxMembers}, not ${formatValue(endpoints)}`;
      if (!isRecord(request) || typeof request.type !== 'string') return `a request has a type, not ${formatValue(request)}`;
      for (const field of BYTES_FIELDS) {
        if (field in request && !isBytes(request[field]))
          return `a request's ${field} is bytes, not ${formatValue(request[field])}`;
      }
      if (timeout !== undefined && !isCount(timeout))
        return `a timeout is a number of microseconds from 1, not ${formatValue(timeout)}`;
      return undefined;
    }
    case 'cancel':
      return isCount(given.call) ? undefined : `a call has a number from 1, not ${formatValue(given.call)}`;
    default:
      return unknownType(type);
  }
}

/** Takes `never`, so that an action type without a case above fails to compile. */
function unknownType(type: never): string {
  return `an action of a type that there is, not ${formatValue(type)}`;
}

function isRecord(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

function isCount(value: unknown): boolean {
  return Number.isSafeInteger(value) && (value as number) >= 1;
}

/** Formats any value for an error message, in at most 120 characters. */
export function formatValue(value: unknown): string {
  try {
    const text =
      typeof value === 'string' ? JSON.stringify(value) : typeof value === 'object' ? JSON.stringify(value) : String(value);
    return text.length > 120 ? `${text.slice(0, 119)}…` : text;
  } catch {
    return `something of type ${typeof value}`; // a circular reference or a nested bigint
  }
}

/** Fields that hold byte strings in every request that has them. The store computes its size from their lengths. */
const BYTES_FIELDS = ['key', 'value', 'rangeEnd'] as const;

function isBytes(value: unknown): boolean {
  if (typeof value !== 'string') return false;
  for (let i = 0; i < value.length; i++) if (value.charCodeAt(i) > 0xff) return false;
  return true;
}
