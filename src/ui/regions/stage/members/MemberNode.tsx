/** One interactive member on the stage, with its badges and label. Shape shows the role and hue shows the term. */
import { AnimatePresence, m } from 'framer-motion';
import { type KeyboardEvent, memo, type Ref, useRef } from 'react';
import { useApp, useMessages } from '../../../core/appContext.tsx';
import { usePainter } from '../../../core/hooks.ts';
import { writeText } from '../../../core/rendering/domWrites.ts';
import { termHue } from '../../../core/theme/termHue.ts';
import { percentSent } from '../canvas/paint.ts';
import type { MemberPosition, StageLayout } from '../geometry/layout.ts';
import { labelRect, MIN_TERM_TEXT_RADIUS } from '../geometry/memberBounds.ts';
import { round } from '../geometry/svgPaths.ts';
import { Crown, Name } from './CrownAndName.tsx';
import { MemberCaption } from './MemberCaption.tsx';
import { MemberLabel } from './MemberLabel.tsx';
import styles from './MemberNode.module.css';
import { MemberShape } from './MemberShape.tsx';
import { type MemberView, sameView } from './memberView.ts';

interface MemberNodeProps {
  readonly view: MemberView;
  readonly place: MemberPosition;
  readonly layout: StageLayout;
  readonly selected: boolean;
  readonly hovered: boolean;
  readonly tabbable: boolean;
  readonly label: string;
  readonly buttonRef: Ref<SVGGElement>;
  readonly onSelect: (ordinal: number) => void;
  readonly onHover: (ordinal: number | undefined) => void;
  readonly onMove: (ordinal: number, key: string) => void;
}

export const MemberNode = memo(function MemberMark(props: MemberNodeProps) {
  const { view, place, layout, selected, hovered, tabbable, label, buttonRef, onSelect, onHover, onMove } = props;
  const messages = useMessages().stage;
  const { radius, outer, small } = layout;
  const leads = view.role === 'leader' && view.health === 'up';
  // Text is at least 16 px in presentation mode.
  const termSize = Math.max(layout.scale === 1 ? 12 : 13 * layout.scale, radius * 0.25);
  const term = view.health === 'up' ? messages.term(view.term) : view.standing === 'joining' ? messages.joining : messages.stopped;
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key === 'Enter' || event.key === ' ') {
      event.preventDefault();
      onSelect(view.ordinal);
    } else if (event.key.startsWith('Arrow') || event.key === 'Home' || event.key === 'End') {
      event.preventDefault();
      onMove(view.ordinal, event.key);
    }
  };
  return (
    // biome-ignore lint/a11y/useSemanticElements: SVG has no button element
    <g
      ref={buttonRef}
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
      data-standing={view.standing}
      data-catching={view.catchingUp}
      data-crown={view.crown}
      data-sunk={view.sunk}
      data-selected={selected}
      data-hovered={hovered}
      data-small={small}
      onClick={() => onSelect(view.ordinal)}
      onKeyDown={onKeyDown}
      onPointerOver={() => onHover(view.ordinal)}
      onPointerLeave={() => onHover(undefined)}
      onFocus={() => onHover(view.ordinal)}
      onBlur={() => onHover(undefined)}
    >
      {!small && place.side !== 'below' && <LabelHitArea place={place} layout={layout} />}
      <circle className={styles.clear} r={small ? radius + 4 : outer + 6} />
      <circle className={styles.halo} r={small ? radius + 5 : outer + 6} />
      <circle className={styles.focus} r={small ? radius + 6 : outer + 8} />
      <AnimatedCrown leads={leads} crown={view.crown} layout={layout} />
      <MemberShape view={view} layout={layout} />
      <Name view={view} layout={layout} />
      {!small && (
        <text className={styles.term} y={round(radius * 0.06 + termSize * 1.32)} fontSize={termSize}>
          {view.health === 'up' && radius < MIN_TERM_TEXT_RADIUS * layout.scale ? view.term : term}
        </text>
      )}
      {view.isPaused && <PausedBadge layout={layout} />}
      {!small && !view.isPaused && view.catchingUp !== undefined && (
        <CatchUpBadge ordinal={view.ordinal} how={view.catchingUp} layout={layout} />
      )}
      {small ? (
        <MemberCaption layout={layout} side={place.side} word={view.word} term={term} />
      ) : (
        <MemberLabel view={view} layout={layout} place={place} />
      )}
    </g>
  );
}, sameProps);

function sameProps(a: MemberNodeProps, b: MemberNodeProps): boolean {
  return (
    sameView(a.view, b.view) &&
    a.layout === b.layout &&
    a.place === b.place &&
    a.selected === b.selected &&
    a.hovered === b.hovered &&
    a.tabbable === b.tabbable &&
    a.label === b.label &&
    a.onSelect === b.onSelect &&
    a.onHover === b.onHover &&
    a.onMove === b.onMove
  );
}

interface AnimatedCrownProps extends Pick<MemberView, 'crown'> {
  readonly leads: boolean;
  readonly layout: StageLayout;
}

/** Memoized separately: the crown's animation is the costliest part of a member, which re-renders on every log change. */
const AnimatedCrown = memo(function AnimatedCrown({ leads, crown, layout }: AnimatedCrownProps) {
  const { tokens } = useApp();
  const away = { y: -layout.radius * 0.35, opacity: 0 };
  return (
    <AnimatePresence initial={false}>
      {leads && (
        <m.g
          key="crown"
          initial={away}
          animate={{ y: 0, opacity: 1 }}
          exit={away}
          transition={{ duration: tokens.px('--dur-cut') / 1000 }}
        >
          <Crown view={{ crown }} layout={layout} />
        </m.g>
      )}
    </AnimatePresence>
  );
});

/** Extends the member's hit area to a label at its side. */
function LabelHitArea({ place, layout }: { readonly place: MemberPosition; readonly layout: StageLayout }) {
  const { x, y, width, height } = labelRect(layout, place);
  return <rect className={styles.target} x={round(x - place.x)} y={round(y - place.y)} width={width} height={height} />;
}

/** The badge at the lower right of a paused member. */
export function PausedBadge({ layout: { radius, small } }: { readonly layout: StageLayout }) {
  const at = round(radius * 0.78);
  const size = small ? 0.75 : Math.max(1, radius / 45);
  return (
    <g className={styles.badge} transform={`translate(${at} ${at}) scale(${round(size)})`} data-badge="paused">
      <circle className={styles.clear} r={14} />
      <circle className={styles.hexagon} r={10.5} />
      <path className={styles.pauseBars} d="M-3 -4.4V4.4M3 -4.4V4.4" />
    </g>
  );
}

/**
 * The badge of a member that is catching up: a hexagon with the percentage of the snapshot sent, or an arrow for log replication.
 */
export function CatchUpBadge({
  ordinal,
  how,
  layout,
}: {
  readonly ordinal: number;
  readonly how: 'snapshot' | 'log';
  readonly layout: StageLayout;
}) {
  const text = useRef<SVGTextElement>(null);
  usePainter((run) => {
    const flight = run.frame().flights.find((flying) => flying.kind === 'snapshot' && flying.to === ordinal);
    writeText(text.current, flight === undefined ? '' : String(percentSent(flight, run.playhead())));
  });
  const at = round(layout.radius * 0.78);
  const size = Math.max(1, layout.radius / 45);
  return (
    <g className={styles.badge} transform={`translate(${at} ${at}) scale(${round(size)})`} data-badge={how}>
      <circle className={styles.clear} r={14} />
      {how === 'snapshot' ? (
        <>
          <path className={styles.hexagon} d="M0 -11L9.5 -5.5V5.5L0 11L-9.5 5.5V-5.5Z" />
          <text ref={text} className={styles.percent} y={3.6} fontSize={10} />
        </>
      ) : (
        <>
          <circle className={styles.hexagon} r={9.5} />
          <path className={styles.catchUpArrow} d="M-4.5 0H4M0.8 -3.4L4.2 0L0.8 3.4" />
        </>
      )}
    </g>
  );
}
