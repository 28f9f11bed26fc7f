/** Reads the documents in a text that may have several versions, such as the plain and the HTML part of a mail. */
import { documentsIn, type Found } from '../documents.ts';
import type { LinkReader } from '../linkReader.ts';
import type { Received } from '../model.ts';
import { failedInput, overLimit } from './input.ts';

/** The remaining limits of one file, shared with the files nested in it. */
export interface Budget {
  unpacked: number;
  parts: number;
  lines: number;
  readonly readLink: LinkReader;
}

const LINK_END_LENGTH = 10;

/**
 * Takes the intact links of all versions, and the JSON and errors of the best one: a link may be damaged in only one of them,
 * but JSON has no checksum that would show a change.
 * @param hasAttachedWork an attachment stands for the mail, so its text needs no submission
 */
export function readTexts(
  source: string,
  versions: readonly string[],
  budget: Budget,
  hasAttachedWork = false,
): readonly Received[] {
  const results: Found[][] = [];
  for (const text of versions) {
    const found: Found[] = [];
    for (const each of documentsIn(text, budget.readLink)) {
      if (found.push(each) > budget.parts + 1) {
        budget.parts = 0;
        return failedInput(source, overLimit('parts'));
      }
    }
    results.push(found);
  }
  const [best = [], ...others] = results.sort(byQuality);
  const intact = others.flat().filter(({ read, link }) => read.ok && link !== undefined);
  const hasLinks = intact.length > 0;
  const all = [...best.filter((each) => !(isEmptyResult(each) && (hasLinks || hasAttachedWork))), ...intact];
  const found = [...new Map(all.map((each) => [each.read.ok ? each.read.value : each, each])).values()];
  budget.parts = Math.max(0, budget.parts - found.filter(({ link }) => link !== undefined).length);
  const hasWork = hasAttachedWork || found.some((each) => !isAssignment(each));
  return found.map((each, i) => ({
    source: found.length === 1 ? source : `${source} #${i + 1}`,
    read: each.read,
    role: hasWork && isAssignment(each) ? 'quoted' : undefined,
    linkEnd: each.link && (each.link.pieces[0] ?? '').slice(-LINK_END_LENGTH),
  }));
}

function isAssignment({ read, link }: Found): boolean {
  return (read.ok ? read.value.type : link?.type) === 'assignment';
}

/** The text has no document, not even a damaged one. */
export function isEmptyResult({ read }: Pick<Found, 'read'>): boolean {
  return !read.ok && (read.error.code === 'foreign' || read.error.code === 'empty');
}

/** The most intact submissions first, then one that has any submission, then any document, the fewest errors, any text. */
function byQuality(a: readonly Found[], b: readonly Found[]): number {
  const scoresOf = (found: readonly Found[]) => [
    found.filter((each) => each.read.ok && !isAssignment(each)).length,
    Number(found.some((each) => !isEmptyResult(each) && !isAssignment(each))),
    Number(!found.every(isEmptyResult)),
    -found.filter(({ read }) => !read.ok).length,
    Number(found.some(({ read }) => read.ok || read.error.code !== 'empty')),
  ];
  const first = scoresOf(a);
  const second = scoresOf(b);
  return second.map((score, i) => score - (first[i] ?? 0)).find((difference) => difference !== 0) ?? 0;
}
