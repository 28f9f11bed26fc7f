/** Announces the events that belong to no region: a toast, the sides of a partition, and the playhead leaving live. */
import { useEffect, useEffectEvent } from 'react';
import { deepEqual } from '../../base/index.ts';
import { formatNetwork } from '../../i18n/index.ts';
import { networkOf } from '../../view/index.ts';
import { announce } from '../core/announcer/announcer.ts';
import { useAnnouncement } from '../core/announcer/useAnnouncement.ts';
import { useMessages } from '../core/appContext.tsx';
import { useDisclosure } from '../core/disclosureContext.tsx';
import { useActivity, useFrame, useRunState, useToasts } from '../core/hooks.ts';
import { useIsPastMarked } from '../core/playhead/useIsPastMarked.ts';

export function EventAnnouncements(): undefined {
  const { past } = useMessages().stage;
  useToastAnnouncement();
  useSidesAnnouncement();
  useAnnouncement(useIsPastMarked() && past);
}

/** Also for a toast that the layout does not draw, and for one with the same text as the last. */
function useToastAnnouncement(): void {
  const messages = useMessages();
  const toast = useToasts(({ current }) => current);
  const announceToast = useEffectEvent((shown: NonNullable<typeof toast>) => announce(shown.text(messages)));
  useEffect(() => {
    if (toast !== undefined) announceToast(toast);
  }, [toast]);
}

function useSidesAnnouncement(): void {
  const messages = useMessages();
  const { internals } = useDisclosure();
  const isAtLessonStep = useActivity((activity) => activity.type === 'lesson' && activity.where === 'step');
  const isScrubbing = useRunState((state) => state.isScrubbing);
  const shape = useFrame(networkOf, deepEqual);
  useAnnouncement(internals && !isAtLessonStep && !isScrubbing && shape && formatNetwork(messages, shape).details);
}
