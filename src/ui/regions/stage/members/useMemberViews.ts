/** Selects what the stage draws of each member at the playhead. */
import { useCallback } from 'react';
import { deepEqual } from '../../../../base/index.ts';
import { type Frame, isPaused, isPresent, newestIndex } from '../../../../view/index.ts';
import { useMessages } from '../../../core/appContext.tsx';
import { useDisclosure } from '../../../core/disclosureContext.tsx';
import { useFrame, useRunState } from '../../../core/hooks.ts';
import { useStep } from '../../../core/playhead/useStep.ts';
import { useShownKey } from '../../../core/selection/followedKey.ts';
import { useDrawn } from '../../../core/views/drawnContext.ts';
import type { StageLayout } from '../geometry/layout.ts';
import { hasOneRoleLine, hasTermInside } from '../geometry/memberBounds.ts';
import { miniLogColumns } from '../geometry/miniLogColumns.ts';
import { drawnMember, drawnRoleLabel, drawnTimerLabel } from './drawnMember.ts';
import { describeMachine, describePendingAction, type MemberView, memberView, roleLabel } from './memberView.ts';

export function useMemberViews(layout: StageLayout, shaded: ReadonlySet<number>, hasRevisions: boolean): readonly MemberView[] {
  const messages = useMessages().stage;
  const drawn = useDrawn();
  // The step of a decision is not about who times out next.
  const isAtDecision = useStep()?.subject.type === 'decision';
  const mayPredict = useDisclosure().predictions && !isAtDecision;
  const followedKey = useShownKey();
  const waiting = useRunState((state) => state.waiting);
  // A new selector would select again in every render, as when a menu opens.
  const select = useCallback(
    (frame: Frame) => {
      const newestTerm = Math.max(...frame.members.map(({ term }) => term));
      const miniColumns = layout.miniLog && miniLogColumns(layout, newestIndex(frame), newestTerm);
      return frame.members.filter(isPresent).map((member) =>
        drawnMember(
          memberView(frame, member, {
            key: followedKey,
            miniColumns,
            hasRevisions,
            hidesNotes: !drawn.notes,
            shaded: shaded.has(member.ordinal),
            timerLabel: drawnTimerLabel(frame, member, drawn, mayPredict),
            roleText(word) {
              const role = drawnRoleLabel(word, drawn);
              const [fault] = describeMachine(frame, member.ordinal, messages);
              // The crown names the leader too, so its word gives way to a fault, and where room is short.
              const isOmitted =
                role?.type === 'leader' && (fault !== undefined || hasOneRoleLine(layout) || !hasTermInside(layout));
              const state = isPaused(frame, member.ordinal) ? messages.paused : roleLabel(isOmitted ? undefined : role, messages);
              return describePendingAction(waiting, member.ordinal, messages) ?? (state || (fault ?? ''));
            },
          }),
          drawn,
        ),
      );
    },
    [layout, shaded, hasRevisions, messages, drawn, mayPredict, followedKey, waiting],
  );
  return useFrame(select, deepEqual);
}
