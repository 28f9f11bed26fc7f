/** A leader whose messages arrive while the responses are lost is not described as unable to reach the others. */
import { expect, it } from 'vitest';
import { ENGLISH, formatCurrentDiagnosis } from '../../src/i18n/index.ts';
import { diagnoseMember, explain, type Frame } from '../../src/view/index.ts';
import { cutBetween, cutLinks, quietFrame } from './buildFrame.ts';

const whyOf = (frame: Frame) => ENGLISH.headline.why(explain(frame).why);

/** The hint for a call that waits at this member. */
function troubleAt(frame: Frame, member: number): string {
  const trouble = diagnoseMember(frame, member);
  return trouble?.is === 'quorum' ? formatCurrentDiagnosis(ENGLISH, trouble) : '';
}

it('distinguishes lost responses from messages that do not arrive', () => {
  const deaf = quietFrame(3, 3, { cut: cutLinks([1, 3], [2, 3]) });
  expect(whyOf(deaf)).toMatch(/^A majority hears n3, but responses are lost: it has 1 of the 2 voters it needs/);
  expect(troubleAt(deaf, 3)).toMatch(/^n3 can send, but gets responses from 1 of 3 voters/);

  const alone = quietFrame(3, 3, { cut: cutBetween([1, 2], [3]) });
  expect(whyOf(alone)).toMatch(/^n3 reaches 1 of the 2 voters it needs/);
  expect(troubleAt(alone, 3)).toMatch(/^n3 reaches 1 of 3 voters/);
});
