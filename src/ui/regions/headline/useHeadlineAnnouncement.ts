/** Announces the headline's lines, and a new leader that the stage shows while the headline speaks of something else. */
import { useEffect, useEffectEvent, useRef } from 'react';
import { announce, announceHeadline } from '../../core/announcer/announcer.ts';
import { useMessages } from '../../core/appContext.tsx';
import { useDisclosure } from '../../core/disclosureContext.tsx';
import { usePageState, useRun } from '../../core/hooks.ts';
import type { WantedParts } from './headlineParts.ts';
import type { HeadlineStatus } from './useStatus.ts';

export function useHeadlineAnnouncement(status: HeadlineStatus, says: WantedParts['says']): void {
  const { headline } = useMessages();
  const run = useRun();
  const { status: revealsStatus } = useDisclosure();
  // A lesson's stop is announced by its own text, which the headlines on the way there would delay.
  const isNarrated = usePageState(({ lessonView }) => lessonView?.phase === 'stop' || lessonView?.phase === 'playing');
  const { leaderStatus, activity } = status.explanation ?? {};
  const isAudible = says !== 'nothing' && leaderStatus !== undefined && !isNarrated;

  const statement = isAudible ? status.statement : '';
  const reason = isAudible && says === 'both' ? status.reason : '';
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
