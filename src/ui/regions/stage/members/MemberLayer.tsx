/** The SVG layer of all members at the playhead. */
import { useCallback } from 'react';
import { useApp, useMessages } from '../../../core/appContext.tsx';
import { useSelection, useSites } from '../../../core/hooks.ts';
import { useStepMarks } from '../../../core/playhead/useStepMarks.ts';
import { useDrawn } from '../../../core/views/drawnContext.ts';
import { isPlaced, positionOf } from '../geometry/layout.ts';
import type { Menus } from '../menus/useMenus.ts';
import type { StagePlan } from '../plan/planStage.ts';
import { MemberNode } from './MemberNode.tsx';
import { MarkedCellsContext } from './MiniLog.tsx';
import { describeState } from './memberView.ts';
import { useMemberViews } from './useMemberViews.ts';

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
  const sites = useSites().map(messages.site);
  const hovered = useSelection((state) => state.hovered);
  const views = useMemberViews(layout, partition.shadedMembers, hasRevisions);
  const marks = useStepMarks();
  const onHover = useCallback(
    (member: number | undefined) => selection.getState().hover(member === undefined ? undefined : { type: 'member', member }),
    [selection],
  );
  const { members: roving, selectedMember, openMember } = menus;
  return (
    // biome-ignore lint/a11y/useSemanticElements: SVG has no fieldset
    // biome-ignore lint/a11y/noInteractiveElementToNoninteractiveRole: a <g> is not interactive
    <g role="group" aria-label={messages.members} className={className}>
      <MarkedCellsContext value={marks.cells}>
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
      </MarkedCellsContext>
    </g>
  );
}
