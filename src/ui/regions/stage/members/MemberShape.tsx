/**
 * Draws a member's role as a shape: a disc (leader), a ring (follower), a tinted disc in a split ring (candidate), dots (learner),
 * a grey ring (removed, but running) or dashes (down).
 */
import type { RingLayout } from '../geometry/layoutTypes.ts';
import { polar } from '../geometry/primitives.ts';
import { arcPath, round } from '../geometry/svgPaths.ts';
import styles from './MemberShape.module.css';
import type { MemberView } from './memberView.ts';

/** The fields that decide a member's shape. */
export type ShapeView = Pick<MemberView, 'name' | 'health' | 'membership' | 'role' | 'votes'>;

export function MemberShape({ view, layout }: { readonly view: ShapeView; readonly layout: RingLayout }) {
  const { radius, small } = layout;
  const ring = round(Math.max(2, radius * 0.06));
  const middle = round(radius - ring / 2);
  if (view.health !== 'up') {
    return (
      <>
        <circle className={styles.stopped} r={radius - 1} strokeWidth={Math.max(1.25, radius / 28)} />
        {view.health === 'threw' && <path className={styles.panicked} d={`M${radius * 0.5} ${radius * 0.5}l12 12m0 -12l-12 12`} />}
      </>
    );
  }
  if (view.membership === 'removed') return <circle className={styles.removed} r={middle} strokeWidth={ring} />;
  if (view.role === 'leader') return <circle className={styles.disc} r={middle} strokeWidth={ring} />;
  if (view.votes.length > 1) return <SplitRing view={view} layout={layout} />;
  if (view.membership !== 'learner') return <circle className={styles.ring} r={middle} strokeWidth={ring} />;
  // A learner's ring is dotted: it receives the log but does not vote.
  const step = round((2 * Math.PI * middle) / (small ? 16 : 30));
  return <circle className={styles.dotted} r={middle} strokeWidth={ring * 1.5} strokeDasharray={`0 ${step}`} />;
}

/** A candidate's ring: one arc per voter, clockwise by name. */
function SplitRing({ view, layout }: { readonly view: ShapeView; readonly layout: RingLayout }) {
  const { radius, small } = layout;
  const count = view.votes.length;
  const gap = small ? 12 : 7;
  const span = 360 / count - gap;
  const thick = small ? 5 : Math.max(5, radius * 0.2);
  const thin = Math.max(2.5, radius * 0.08);
  const middle = radius - thin / 2;
  return (
    <>
      <circle className={styles.candidate} r={round(middle)} />
      {view.votes.map((vote, i) => {
        const from = (i * 360) / count + gap / 2 - 180 / count;
        const path = arcPath(middle, from, from + span);
        const [x, y] = polar(middle, from + span / 2);
        const mark = Math.max(0.85, radius / 45);
        return (
          <g key={view.name + String(i)} className={styles.vote} data-vote={vote}>
            <path d={path} strokeWidth={vote === 'granted' ? thick : thin} />
            {vote === 'granted' && view.role === 'preCandidate' && (
              <path
                className={styles.hollow}
                d={arcPath(middle, from + 2, from + span - 2)}
                strokeWidth={thick - Math.max(3, radius * 0.08)}
              />
            )}
            {vote === 'refused' && (
              <g transform={`translate(${round(x)} ${round(y)})`}>
                <circle className={styles.clear} r={round(Math.max(7, radius * 0.2))} />
                <path className={styles.cross} d="M-5 -5L5 5M-5 5L5 -5" transform={`scale(${round(mark * 10) / 10})`} />
              </g>
            )}
          </g>
        );
      })}
    </>
  );
}
