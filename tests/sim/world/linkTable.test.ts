/** Link tables and connected components, checked against a naive transitive closure. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { connectedComponents, isCut, isLinked, linkIndex, linkTable, MAX_MEMBERS } from '../../../src/sim/index.ts';

const PLACES = Array.from({ length: MAX_MEMBERS }, (_, i) => i + 1);

describe('links', () => {
  it('each have their own position in a table', () => {
    const table = linkTable((from, to) => `${from}>${to}`);
    expect(new Set(table).size).toBe(MAX_MEMBERS * MAX_MEMBERS);
    for (const from of PLACES) for (const to of PLACES) expect(table[linkIndex(from, to)]).toBe(`${from}>${to}`);
  });

  it('that are cut in one direction do not connect', () => {
    const cut = linkTable((from, to) => from === 2 && to === 5);
    expect([isCut(cut, 2, 5), isCut(cut, 5, 2)]).toEqual([true, false]);
    expect([isLinked(cut, 2, 5), isLinked(cut, 5, 2), isLinked(cut, 2, 3)]).toEqual([false, false, true]);
  });

  it('separate members exactly where no path of two-way links exists', { tags: 'long' }, async () => {
    const size = MAX_MEMBERS * MAX_MEMBERS;
    const cuts = fc.array(fc.integer({ min: 0, max: 3 }), { minLength: size, maxLength: size });
    await fc.assert(
      fc.property(cuts, fc.subarray(PLACES), (drawn, members) => {
        const cut = drawn.map((one) => one > 0);
        const reaches = new Set(members.map((member) => `${member} ${member}`));
        for (const _ of members) {
          for (const a of members)
            for (const b of members)
              for (const c of members) if (reaches.has(`${a} ${b}`) && isLinked(cut, b, c)) reaches.add(`${a} ${c}`);
        }
        const parts = connectedComponents(cut, members);
        expect(parts.flat().sort((a, b) => a - b)).toEqual(members);
        for (const part of parts) {
          for (const a of part) expect(members.filter((b) => reaches.has(`${a} ${b}`))).toEqual(part);
        }
        const firsts = parts.map((part) => part[0] ?? 0);
        expect(firsts).toEqual([...firsts].sort((a, b) => a - b));
      }),
    );
  });
});
