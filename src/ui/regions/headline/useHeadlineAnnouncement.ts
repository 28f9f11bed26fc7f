/** Announces the headline's lines, and a new leader that the stage shows while the headline speaks of something else. */
import { useEffect, useEffectEvent, useRef } from 'react';
import { announce, announceHeadline } from '../../core/announcer/announcer.ts';
import { useMessages } from '../../core/appContext.tsx';
import { useDisclosure } from '../../core/disclosureContext.tsx';
import { usePageState, useRun } from '../../core/hooks.ts';
import type { HeadlineStatus } from './useStatus.ts';

/** @param showsStatus whether the large line is drawn, and `showsReason` the small one */
export function useHeadlineAnnouncement(status: HeadlineStatus, showsStatus: boolean, showsReason: boolean): void {
  const { headline } = useMessages();
  const run = useRun();
  const { status: revealsStatus } = useDisclosure();
  // A lesson's stop is announced by its own text, which the headlines on the way there would delay.
  const isNarrated = usePageState(({ lessonView }) => lessonView?.phase === 'stop' || lessonView?.phase === 'playing');
  const { leaderStatus, activity } = status.explanation ?? {};
  const isAudible = showsStatus && leaderStatus !== undefined && !isNarrated;

  const statement = isAudible ? status.statement : '';
  const reason = isAudible && showsReason ? status.reason : '';
  useEffect(() => {
    announceHeadline(statement, reason);
    return () => announceHeadline('', '');
  }, [statement, reason]);

  const leader = leaderStatus?.type === 'leads' ? headline.leaderStatus(leaderStatus) : '';
  const announceLeader = useEffectEvent((text: string) => {
    const isStated = activity === undefined || activity.type === 'elected';
    if (isAudible && revealsStatus && !isStated && run.state().atLive) announce(text);
  });
  const known = useRef(leader);
  useEffect(() => {
    if (leader === '' || leader === known.current) return;
    known.current = leader;
    announceLeader(leader);
  }, [leader]);
}
