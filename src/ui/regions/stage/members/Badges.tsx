/** The badges on the rim of a member: its site, its clock, its disk, its island's letter, and that it is paused or catching up. */
import { memo, type ReactNode, useRef } from 'react';
import { shallow } from 'zustand/vanilla/shallow';
import { catchUp, type Flight, isPaused, progressOf } from '../../../../view/index.ts';
import type { Site } from '../../../../workers/index.ts';
import { useMessages } from '../../../core/appContext.tsx';
import { textWidth } from '../../../core/format/textWidth.ts';
import { useFrame, usePainter, useSites } from '../../../core/hooks.ts';
import { writeAttribute } from '../../../core/rendering/domWrites.ts';
import { termHue } from '../../../core/theme/termHue.ts';
import { useDrawn } from '../../../core/views/drawnContext.ts';
import type { MemberPosition, StageLayout } from '../geometry/layout.ts';
import { badgeOffset, badgeRadius } from '../geometry/memberBounds.ts';
import { CLOCK_PATH, DISK_PATH, round } from '../geometry/svgPaths.ts';
import { termLine } from './LeaderMarkAndName.tsx';
import styles from './MemberNode.module.css';
import { clockTextOf, diskFaultOf } from './memberView.ts';

interface LayoutProps {
  readonly layout: StageLayout;
}

/**
 * Drawn above the canvas, whose timer rings would cross them.
 * @param letter that of its island, if no wall shows it
 */
export const MemberBadges = memo(function MemberBadges({
  position,
  letter,
  layout,
}: LayoutProps & { readonly position: MemberPosition; readonly letter: string | undefined }) {
  const drawn = useDrawn();
  const { ordinal, x, y } = position;
  const site = useSites()[ordinal - 1];
  const { term, disk, isClockWrong, paused, catchingUp } = useFrame((frame) => {
    const member = frame.members[ordinal - 1];
    return {
      term: member?.term ?? 0,
      disk: diskFaultOf(frame, ordinal),
      isClockWrong: clockTextOf(frame, ordinal) !== undefined,
      paused: isPaused(frame, ordinal),
      catchingUp: drawn.notes && member && catchUp(frame, member),
    };
  }, shallow);
  const offset = badgeOffset(layout);
  const size = badgeRadius(layout);
  return (
    <g transform={`translate(${x} ${y})`} data-hue={termHue(term)}>
      {site !== undefined && (
        <SiteBadge site={site} hasNeighbour={disk !== undefined || paused || catchingUp !== undefined} layout={layout} />
      )}
      {disk !== undefined && <MachineBadge fault={disk} layout={layout} />}
      {isClockWrong && <MachineBadge fault="clock" layout={layout} />}
      {paused && <PausedBadge layout={layout} />}
      {!paused && catchingUp !== undefined && <CatchUpBadge ordinal={ordinal} method={catchingUp} layout={layout} />}
      {letter !== undefined && (
        <g className={styles.letter} transform={`translate(${round(offset)} ${round(-offset)})`} data-badge="island">
          <circle r={round(size)} />
          <text y={round(layout.fontSize * 0.36)} fontSize={layout.fontSize}>
            {letter}
          </text>
        </g>
      )}
    </g>
  );
});

/** A tag on the lower rim, below the term. It goes below a neighbouring badge that leaves it no room. */
export function SiteBadge({
  site,
  hasNeighbour = false,
  layout,
}: LayoutProps & { readonly site: Site; readonly hasNeighbour?: boolean }) {
  const text = useMessages().stage.site(site);
  const { fontSize, radius } = layout;
  const width = round(textWidth(text, { ...layout, charWidth: 1 }, 600) + 6);
  const height = fontSize + 3;
  const offset = badgeOffset(layout);
  const size = badgeRadius(layout);
  const isCovered = hasNeighbour && width / 2 > offset - size;
  const top = round(Math.max(termLine(layout).baseline + 4, isCovered ? offset + size : radius * 0.9 - height / 2));
  return (
    <g className={styles.site} data-badge="site">
      <rect x={-width / 2} y={top} width={width} height={height} rx={3} />
      <text y={round(top + height / 2 + fontSize * 0.35)} fontSize={fontSize}>
        {text}
      </text>
    </g>
  );
}

interface BadgeProps extends LayoutProps {
  readonly name: string;
  /** The signs of its offset from the member's centre. */
  readonly corner: readonly [number, number];
  /** Drawn within a radius of 11. */
  readonly children: ReactNode;
}

function Badge({ name, corner: [x, y], layout, children }: BadgeProps) {
  const at = round(badgeOffset(layout));
  return (
    <g
      className={styles.badge}
      transform={`translate(${x * at} ${y * at}) scale(${round(badgeRadius(layout) / 11)})`}
      data-badge={name}
    >
      <circle r={11} />
      {children}
    </g>
  );
}

const MACHINE_PATHS = {
  slowDisk: `${DISK_PATH}M6.4 11H6.5M9 11.4H9.1M11.6 11H11.7`,
  stalledDisk: `${DISK_PATH}M7.2 9.2L10.8 12.8M10.8 9.2L7.2 12.8`,
  clock: CLOCK_PATH,
} as const;

/** A disk at the lower left, or a clock at the upper left. */
export function MachineBadge({ fault, layout }: LayoutProps & { readonly fault: keyof typeof MACHINE_PATHS }) {
  return (
    <Badge name={fault} corner={[-1, fault === 'clock' ? -1 : 1]} layout={layout}>
      <path className={styles.faultIcon} d={MACHINE_PATHS[fault]} transform="scale(1.2) translate(-9 -9)" />
    </Badge>
  );
}

export function PausedBadge({ layout }: LayoutProps) {
  return (
    <Badge name="paused" corner={[1, 1]} layout={layout}>
      <circle className={styles.hexagon} r={10} />
      <path className={styles.pauseBars} d="M-3 -4.4V4.4M3 -4.4V4.4" />
    </Badge>
  );
}

/** A hexagon with a bar for the part of the snapshot that has been sent, or an arrow for log replication. */
export function CatchUpBadge({
  ordinal,
  method,
  layout,
}: LayoutProps & { readonly ordinal: number; readonly method: 'snapshot' | 'log' }) {
  const bar = useRef<SVGPathElement>(null);
  usePainter((run) => {
    const flight = run.drawnFrame().flights.find((each) => each.kind === 'snapshot' && each.to === ordinal);
    writeAttribute(bar.current, 'd', flight === undefined ? '' : `M-5.5 0h${round(11 * shareSent(flight, run.playhead()))}`);
  });
  return (
    <Badge name={method} corner={[1, 1]} layout={layout}>
      {method === 'snapshot' ? (
        <>
          <path className={styles.hexagon} d="M0 -10L8.7 -5V5L0 10L-8.7 5V-5Z" />
          <path ref={bar} className={styles.pauseBars} />
        </>
      ) : (
        <>
          <circle className={styles.hexagon} r={9.5} />
          <path className={styles.catchUpArrow} d="M-4.5 0H4M0.8 -3.4L4.2 0L0.8 3.4" />
        </>
      )}
    </Badge>
  );
}

/** A snapshot's flight lasts as long as its transfer. */
function shareSent(flight: Flight, time: number): number {
  return Math.max(0, Math.min(1, progressOf(flight, time)));
}
