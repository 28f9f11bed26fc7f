/** A member's crown and name. They use no hooks, so that the first-paint placeholder can draw them before React loads. */
import type { RingLayout } from '../geometry/layoutTypes.ts';
import { hasTermInside, leaderMarkWidth, noteFontSize } from '../geometry/memberBounds.ts';
import type { Box } from '../geometry/primitives.ts';
import { bandedCrownPath, leaderMarkPath, round } from '../geometry/svgPaths.ts';
import styles from './MemberNode.module.css';
import type { MemberView } from './memberView.ts';

/** @param band room for a word in the crown */
export function LeaderMark({ layout, band }: { readonly layout: RingLayout; readonly band?: Box | undefined }) {
  const { radius } = layout;
  return (
    <path
      className={styles.leaderMark}
      d={band ? bandedCrownPath(radius - 1, band, Math.min(band.height, 0.3 * radius)) : leaderMarkPath(leaderMarkWidth(layout))}
      transform={band ? undefined : `translate(0 ${round(-radius * 0.95)})`}
      strokeWidth={round(Math.max(1.6, radius * 0.05))}
    />
  );
}

/** The distance that the term keeps from the edge of a member, which includes the stroke of its ring; px. */
const TERM_INSET = 3;

/** The line of the term inside a member, px. Its baseline is relative to the centre, and its width fits the ring there. */
export function termLine(layout: RingLayout): Readonly<Record<'fontSize' | 'baseline' | 'width', number>> {
  const { radius } = layout;
  const fontSize = round(Math.max(noteFontSize(layout), radius * 0.32));
  // In a small member, the line moves up to where the disc is wider.
  const baseline = round(Math.min(fontSize * 0.55 + radius * 0.2, radius * 0.39));
  return { fontSize, baseline, width: 2 * Math.sqrt((radius - TERM_INSET) ** 2 - baseline ** 2) };
}

interface NameProps {
  readonly view: Pick<MemberView, 'name'>;
  readonly layout: RingLayout;
  /** No term is drawn below it. */
  readonly isAlone?: boolean;
}

export function Name({ view, layout, isAlone = false }: NameProps) {
  const { radius, scale, minFontSize } = layout;
  const hasTerm = hasTermInside(layout);
  const fontSize = hasTerm ? Math.max(14 * scale, radius * 0.5) : Math.max(minFontSize, radius * 0.7);
  const term = termLine(layout);
  const aboveTerm = Math.min(-3.5 * scale, term.baseline - 1.15 * term.fontSize);
  return (
    <text className={styles.name} y={round(hasTerm && !isAlone ? aboveTerm : fontSize * 0.36)} fontSize={fontSize}>
      {view.name}
    </text>
  );
}
