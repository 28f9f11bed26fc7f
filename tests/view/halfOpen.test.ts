/** A leader whose messages arrive while the responses are lost is not described as unable to reach the others. */
import { expect, it } from 'vitest';
import { ENGLISH, formatDiagnosis, formatHeadline } from '../../src/i18n/index.ts';
import { diagnoseRequest, explain, type Frame, type MemberFrame } from '../../src/view/index.ts';
import { cutBetween, cutLinks, quietFrame } from './buildFrame.ts';

const whyOf = (frame: Frame) => formatHeadline(ENGLISH, explain(frame)).reason;

/** The hint for a call that waits at this member. */
function diagnosisAt(frame: Frame, member: number): string {
  return formatDiagnosis(ENGLISH, diagnoseRequest(frame, frame.members[member - 1] as MemberFrame, 'write'), false);
}

it('distinguishes lost responses from messages that do not arrive', () => {
  const notHearing = quietFrame(3, 3, { cut: cutLinks([1, 3], [2, 3]) });
  expect(whyOf(notHearing)).toMatch(/^n3 can send, but gets responses from 1 of 3 voters/);
  expect(diagnosisAt(notHearing, 3)).toMatch(/^n3 can send, but gets responses from 1 of 3 voters/);

  const alone = quietFrame(3, 3, { cut: cutBetween([1, 2], [3]) });
  expect(whyOf(alone)).toMatch(/^n3 reaches 1 of 3 voters, including itself; quorum is 2/);
  expect(diagnosisAt(alone, 3)).toMatch(/^n3 reaches 1 of 3 voters/);
});
