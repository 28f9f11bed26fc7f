/** A fault on many links is labelled once, because a label on each would overlap. */
import { expect, test } from 'vitest';
import type { LinkView } from '../../../../src/ui/regions/stage/links/linkView.ts';
import { sharedLabels } from '../../../../src/ui/regions/stage/links/sharedLabels.ts';

/** The ten links of five members. */
const sharedOf = (link: (index: number) => Partial<LinkView>) =>
  sharedLabels(
    Array.from({ length: 10 }, (_, i) => ({ cut: 'none' as const, rules: '', latency: undefined, ...link(i) })),
    5,
  );

test('a rule is shared if it covers more links than one member has', () => {
  const { rules } = sharedOf((i) => ({ rules: i < 4 ? 'loss 20%\nhold MsgApp' : i < 9 ? 'loss 20%\nduplicate 10%' : '' }));
  expect(Object.fromEntries(rules)).toEqual({ 'loss 20%': 9, 'duplicate 10%': 5 });
});

test('a latency is shared only if every link that is not cut has it', () => {
  expect(sharedOf((i) => (i === 0 ? { cut: 'both' } : { latency: 200_000 })).latency).toEqual({ time: 200_000, links: 9 });
  expect(sharedOf((i) => ({ latency: i === 9 ? undefined : 200_000 })).latency).toBeUndefined();
  expect(sharedOf(() => ({})).latency).toBeUndefined();
});
