/** Adapts a journal to a cluster with another number of founding members, so that the same actions can be compared in both. */
import { type Action, addressOf, hasLink, isFault, type JournalEntry, type Links, type Scenario } from '../../sim/index.ts';

export interface ResizedJournal {
  /** Renumbered without gaps. */
  readonly journal: readonly JournalEntry[];
  /** Faults that were left out, because they concern only members that the smaller cluster lacks. */
  readonly skipped: number;
  /** Requests that go to n1, because the smaller cluster lacks all their endpoints. */
  readonly redirected: number;
  /** Isolations and partitions that also cut links of the larger cluster's additional members. */
  readonly extended: number;
}

/** @param scenario the one in which the journal was recorded */
export function resizeJournal(entries: readonly JournalEntry[], scenario: Scenario, members: number): ResizedJournal {
  const missing = new Set(ordinalsBetween(members, scenario.members));
  const additional = ordinalsBetween(scenario.members, members);
  /** The links that were added to cuts, each with the link whose healing ends it. */
  const copies: LinkCopy[] = [];
  const journal: JournalEntry[] = [];
  const counts = { skipped: 0, redirected: 0, extended: 0 };
  for (const { at, action: original } of entries) {
    let action = withoutMembers(original, missing);
    if (action === undefined) {
      counts.skipped++;
      continue;
    }
    if (action.type === 'call') {
      const { request } = action;
      // A member that is added is no longer missing.
      const isAdded = (ordinal: number) =>
        request.type === 'memberAdd' && addressOf(scenario, ordinal).peerUrls.some((url) => request.peerUrls.includes(url));
      for (const ordinal of missing) if (isAdded(ordinal)) missing.delete(ordinal);
      if (action.endpoints.length === 0) {
        counts.redirected++;
        action = { ...action, endpoints: [1] };
      }
    } else if (action.type === 'cut' && action.cause !== 'hand' && additional.length > 0) {
      const added = copiesOf(action.links, leastCutMember(action, scenario.members), additional);
      if (added.length > 0) counts.extended++;
      copies.push(...added);
      action = { ...action, links: [...action.links, ...added.map(({ link }) => link)] };
    } else if (action.type === 'heal') {
      const { links } = action;
      const healed = copies.filter(({ original, link }) => hasLink(links, ...original) && !hasLink(links, ...link));
      action = { ...action, links: [...links, ...new Map(healed.map(({ link }) => [String(link), link])).values()] };
    }
    journal.push({ at, order: journal.length, action });
  }
  return { journal, ...counts };
}

/** The ordinals above `low`, up to `high`. */
function ordinalsBetween(low: number, high: number): number[] {
  return Array.from({ length: Math.max(0, high - low) }, (_, i) => low + 1 + i);
}

/** Undefined: nothing is left of the fault. */
function withoutMembers(action: Action, missing: ReadonlySet<number>): Action | undefined {
  if (missing.size === 0) return action;
  const exists = (ordinal: number) => !missing.has(ordinal);
  if (action.type === 'call') return { ...action, endpoints: action.endpoints.filter(exists) };
  if (!isFault(action)) return action;
  if ('member' in action && !exists(action.member)) return undefined;
  if ('members' in action && action.members !== undefined) {
    const members = action.members.filter(exists);
    return members.length === 0 ? undefined : { ...action, members };
  }
  if ('links' in action && action.links.length > 0) {
    const links = action.links.filter((link) => link.every(exists));
    return links.length === 0 ? undefined : { ...action, links };
  }
  return action;
}

type Link = Links[number];

interface LinkCopy {
  readonly original: Link;
  readonly link: Link;
}

/**
 * A member on the largest side of a cut, and never the isolated one. Of equal ones the last, which is next to the additional
 * members.
 */
function leastCutMember({ links, cause }: { readonly links: Links; readonly cause: string }, members: number): number {
  const cuts = (ordinal: number) =>
    cause === `isolate:${ordinal}` ? Number.POSITIVE_INFINITY : links.filter((link) => link.includes(ordinal)).length;
  return ordinalsBetween(0, members).reduce((best, ordinal) => (cuts(ordinal) <= cuts(best) ? ordinal : best));
}

/** Gives the additional members the same cut links as `template`. */
function copiesOf(links: Links, template: number, additional: readonly number[]): readonly LinkCopy[] {
  return links
    .filter((link) => link.includes(template))
    .flatMap((original) =>
      additional.map((member): LinkCopy => {
        const [from, to] = original;
        return { original, link: from === template ? [member, to] : [from, member] };
      }),
    )
    .filter(({ link }) => link[0] !== link[1] && !hasLink(links, ...link));
}
