/** One interactive member on the stage, with its role above it and its value below. Shape shows the role and hue shows the term. */

import { type KeyboardEvent, memo, type Ref } from 'react';
import { deepEqual } from '../../../../base/index.ts';
import { useArrangement } from '../../../core/hooks.ts';
import { useMention } from '../../../core/selection/useMention.ts';
import { termHue } from '../../../core/theme/termHue.ts';
import { useDrawn } from '../../../core/views/drawnContext.ts';
import type { MemberPosition, StageLayout } from '../geometry/layout.ts';
import { hasOneRoleLine, hasTermInside, miniLogHeight, roleRect, thickTimerBand } from '../geometry/memberBounds.ts';
import type { Segment } from '../geometry/primitives.ts';
import { roleSpan } from '../geometry/roleSpan.ts';
import { Name } from './LeaderMarkAndName.tsx';
import { MarkOutline } from './MarkOutline.tsx';
import styles from './MemberNode.module.css';
import { MemberRole } from './MemberRole.tsx';
import { MemberShape } from './MemberShape.tsx';
import { MemberValue } from './MemberValue.tsx';
import type { MemberView } from './memberView.ts';
import { NumberText } from './NumberText.tsx';

interface MemberNodeProps {
  readonly view: MemberView;
  readonly position: MemberPosition;
  readonly layout: StageLayout;
  readonly walls: readonly Segment[];
  readonly selected: boolean;
  readonly hovered: boolean;
  readonly tabbable: boolean;
  readonly label: string;
  readonly refFor: (id: string) => Ref<SVGGElement>;
  readonly onSelect: (ordinal: number) => void;
  readonly onHover: (ordinal: number | undefined) => void;
  readonly onMove: (id: string, key: string) => void;
}

export const MemberNode = memo(function MemberMark(props: MemberNodeProps) {
  const { view, position: place, layout, walls, selected, hovered, tabbable, label, refFor, onSelect, onHover, onMove } = props;
  const { gap, small } = layout;
  const drawn = useDrawn();
  // The role and the value touch the outermost ring that is drawn.
  const hasRing = view.health === 'up' && (view.role === 'leader' ? drawn.quorum : drawn.timers);
  const rim = hasRing ? layout.outer + 1 : layout.radius - 1;
  // A follower's words stand clear of its timer's end, which is at the top.
  const roleRim = hasRing && view.role === 'follower' && !hasOneRoleLine(layout) ? thickTimerBand(layout).to : rim;
  const isSubject = useArrangement(({ subject }) => subject?.member === view.ordinal);
  const isMarked = useMention(`member ${view.ordinal}`) || isSubject;
  const reach = rim + Math.max(3, layout.radius / 8);
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key === 'Enter' || event.key === ' ') {
      event.preventDefault();
      onSelect(view.ordinal);
    } else if (event.key.startsWith('Arrow') || event.key === 'Home' || event.key === 'End') {
      event.preventDefault();
      onMove(String(view.ordinal), event.key);
    }
  };
  return (
    // biome-ignore lint/a11y/useSemanticElements: SVG has no button element
    <g
      ref={refFor(String(view.ordinal))}
      className={styles.member}
      transform={`translate(${place.x} ${place.y})`}
      role="button"
      tabIndex={tabbable ? 0 : -1}
      aria-label={label}
      aria-pressed={selected}
      aria-describedby="stage-member-help"
      data-stage-member={view.ordinal}
      data-hue={termHue(view.term)}
      data-role={view.role}
      data-health={view.health}
      data-paused={view.isPaused}
      data-membership={view.membership}
      data-catching={view.catchingUp}
      data-leader-mark={view.leaderMark}
      data-shaded={view.shaded}
      data-selected={selected}
      data-hovered={hovered}
      data-mentioned={isMarked || undefined}
      data-small={small}
      onClick={() => onSelect(view.ordinal)}
      onKeyDown={onKeyDown}
      onPointerOver={() => onHover(view.ordinal)}
      onPointerLeave={() => onHover(undefined)}
      onFocus={() => onHover(view.ordinal)}
      onBlur={() => onHover(undefined)}
    >
      <circle className={styles.clear} r={gap} />
      <circle className={styles.halo} r={gap} />
      {/* A round mark would look like an election timer, or like the colour of a term. */}
      {isMarked && <MarkOutline x={-reach} y={-reach} width={2 * reach} height={2 * reach} rx={reach / 3} />}
      <circle className={styles.focus} r={gap + 2} />
      <MemberShape view={drawn.notes ? view : { ...view, votes: [] }} layout={layout} />
      <Name view={view} layout={layout} isAlone={!drawn.terms && !view.showsTerm} />
      {view.showsTerm && hasTermInside(layout) && (
        <NumberText kind={view.revision === undefined ? 'term' : 'revision'} value={view.revision ?? view.term} layout={layout} />
      )}
      <CentredBounds layout={layout} />
      <MemberRole view={view} layout={layout} rim={roleRim} span={roleSpan(layout, place, walls)} />
      <MemberValue view={view} layout={layout} rim={rim} />
    </g>
  );
}, deepEqual);

/** Keeps the button's bounding box centred on the disc, because assistive technology and scripts click the centre of that box. */
function CentredBounds({ layout }: { readonly layout: StageLayout }) {
  const { x, y, width } = roleRect(layout, { x: 0, y: 0 });
  const height = Math.max(-y, layout.outer + 3 * layout.fontSize + miniLogHeight(layout));
  return <rect x={x} y={-height} width={width} height={2 * height} fill="none" />;
}
