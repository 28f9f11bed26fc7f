/** The SVG layer of all members at the playhead. */
import { useCallback } from 'react';
import { deepEqual } from '../../../../base/index.ts';
import { isPaused, isPresent, newestIndex } from '../../../../view/index.ts';
import { useApp, useMessages } from '../../../core/appContext.tsx';
import { useDisclosure } from '../../../core/disclosureContext.tsx';
import { useFrame, useRunState, useSelection, useSites } from '../../../core/hooks.ts';
import { useStep } from '../../../core/playhead/useStep.ts';
import { useShownKey } from '../../../core/selection/followedKey.ts';
import { useDrawn } from '../../../core/views/drawnContext.ts';
import { isPlaced, positionOf } from '../geometry/layout.ts';
import { hasOneRoleLine, hasTermInside } from '../geometry/memberBounds.ts';
import { miniLogColumns } from '../geometry/miniLogColumns.ts';
import type { Menus } from '../menus/useMenus.ts';
import type { StagePlan } from '../plan/planStage.ts';
import { drawnMember, drawnRoleLabel, drawnTimerLabel } from './drawnMember.ts';
import { MemberNode } from './MemberNode.tsx';
import { describeMachine, describePendingAction, describeState, memberView, roleLabel } from './memberView.ts';

interface MemberLayerProps {
  readonly className: string | undefined;
  readonly plan: StagePlan;
  readonly menus: Menus;
  readonly hasRevisions: boolean;
}

export function MemberLayer({ className, plan: { layout, walls, partition }, menus, hasRevisions }: MemberLayerProps) {
  const { selection } = useApp();
  const messages = useMessages().stage;
  const drawn = useDrawn();
  // The step of a decision is not about who times out next.
  const isAtDecision = useStep()?.subject.type === 'decision';
  const mayPredict = useDisclosure().predictions && !isAtDecision;
  const followedKey = useShownKey();
  const sites = useSites().map(messages.site);
  const waiting = useRunState((state) => state.waiting);
  const hovered = useSelection((state) => state.hovered);
  const views = useFrame((frame) => {
    const newestTerm = Math.max(...frame.members.map(({ term }) => term));
    const miniColumns = layout.miniLog && miniLogColumns(layout, newestIndex(frame), newestTerm);
    return frame.members.filter(isPresent).map((member) =>
      drawnMember(
        memberView(frame, member, {
          key: followedKey,
          miniColumns,
          hasRevisions,
          hidesNotes: !drawn.notes,
          shaded: partition.shadedMembers.has(member.ordinal),
          timerLabel: drawnTimerLabel(frame, member, drawn, mayPredict),
          roleText(word) {
            const role = drawnRoleLabel(word, drawn);
            const [fault] = describeMachine(frame, member.ordinal, messages);
            // The crown names the leader too, so its word gives way to a fault, and where room is short.
            const isOmitted = role?.type === 'leader' && (fault !== undefined || hasOneRoleLine(layout) || !hasTermInside(layout));
            const state = isPaused(frame, member.ordinal) ? messages.paused : roleLabel(isOmitted ? undefined : role, messages);
            return describePendingAction(waiting, member.ordinal, messages) ?? (state || (fault ?? ''));
          },
        }),
        drawn,
      ),
    );
  }, deepEqual);
  const onHover = useCallback(
    (member: number | undefined) => selection.getState().hover(member === undefined ? undefined : { type: 'member', member }),
    [selection],
  );
  const { members: roving, selectedMember, openMember } = menus;
  return (
    // biome-ignore lint/a11y/useSemanticElements: SVG has no fieldset
    // biome-ignore lint/a11y/noInteractiveElementToNoninteractiveRole: a <g> is not interactive
    <g role="group" aria-label={messages.members} className={className}>
      {views
        .filter((view) => isPlaced(layout, view.ordinal))
        .map((view) => (
          <MemberNode
            key={view.ordinal}
            view={view}
            position={positionOf(layout, view.ordinal)}
            layout={layout}
            walls={walls}
            selected={selectedMember === view.ordinal}
            hovered={hovered?.type === 'member' && hovered.member === view.ordinal}
            tabbable={roving.tabbable === String(view.ordinal)}
            label={[
              view.name,
              ...(drawn.roles || view.health !== 'up' ? [describeState(view, messages)] : []),
              ...(view.timerLabel === undefined ? [] : messages.timerLabels[view.timerLabel].slice(0, 1)),
              ...(view.isPaused ? [messages.paused] : []),
              ...(view.disk === undefined ? [] : [messages.machine[view.disk]]),
              ...(view.isClockWrong === true ? [messages.machine.wrongClock] : []),
              ...(drawn.terms && view.showsTerm ? [messages.term(view.term)] : []),
              ...(view.revision === undefined ? [] : [messages.revision(view.revision)]),
              ...sites.slice(view.ordinal - 1, view.ordinal),
            ].join(messages.comma)}
            refFor={roving.refFor}
            onSelect={openMember}
            onHover={onHover}
            onMove={roving.move}
          />
        ))}
    </g>
  );
}
