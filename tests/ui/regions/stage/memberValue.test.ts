/** The value below a member, in the room that the stage has for it. */
import { expect, it } from 'vitest';
import { ENGLISH } from '../../../../src/i18n/index.ts';
import { layoutStage } from '../../../../src/ui/regions/stage/geometry/layout.ts';
import { fitValue } from '../../../../src/ui/regions/stage/members/MemberValue.tsx';

it.each([false, true])('shortens its words before a key that the member lacks (another member has it: %s)', (isValueOld) => {
  const layout = layoutStage(5, { width: 683, height: 450 });
  const textFor = (followedKey: string) =>
    fitValue({ followedKey, value: undefined, isValueOld, pendingValue: undefined }, ENGLISH.stage, layout)?.parts.join('');
  expect(textFor('a')).toBe(isValueOld ? 'a is missing' : 'no key “a”');
  expect(textFor('mysession')).toBe('no “mysession”');
});
