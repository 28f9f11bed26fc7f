/** Queries the historian for the answer to a question. */
import { hasPendingFault, type WhyAnswer, type WhySubject } from '../../../../../view/index.ts';
import { useDisclosure } from '../../../../core/disclosureContext.tsx';
import { useFrame, useRun, useRunState, useTimedFrame } from '../../../../core/hooks.ts';
import { useHistoryQuery } from '../../../../core/playhead/useHistoryQuery.ts';

/** Undefined while it loads, and null if the subject does not exist at that time. */
export function useAnswerAt(subject: WhySubject, time: number, wholeChain = false): WhyAnswer | null | undefined {
  return useHistoryQuery(
    JSON.stringify([subject, time]),
    async (run) => (await run.query('why', time + 1, subject, wholeChain)) ?? null,
  );
}

/**
 * Follows the playhead. The previous answer stays until the next one has arrived. Undefined while explanations are withheld, and
 * while the page draws a fault that the historian does not know yet.
 */
export function useAnswer(subject: WhySubject): WhyAnswer | undefined {
  const { explanations } = useDisclosure();
  const isFixed = ['event', 'election', 'lease', 'watchEvent'].includes(subject.type);
  const revision = useRunState((state) => (isFixed ? 0 : state.revision));
  // Messages arrive without a discrete change of the frame.
  const time = useTimedFrame((frame) => (subject.type === 'flight' || subject.type === 'call' ? frame.time : 0));
  const { journal } = useRun();
  const isOutdated = useFrame((frame) => !isFixed && hasPendingFault(frame, journal()));
  const answer = useHistoryQuery(JSON.stringify([subject, revision, time]), (run, now) => run.query('why', now, subject, false));
  return explanations && !isOutdated ? answer : undefined;
}
