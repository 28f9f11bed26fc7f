/** Frames the member that a lesson step speaks of with four corners. A circle would look like its election timer. */
import { useArrangement } from '../../../core/hooks.ts';

export function SubjectCorners({ member, radius }: { readonly member: number; readonly radius: number }) {
  if (!useArrangement(({ subject }) => subject?.member === member)) return undefined;
  const arm = Math.round(0.35 * radius);
  const corners = [-1, 1].flatMap((x) => [-1, 1].map((y) => `M${x * (radius - arm)} ${y * radius}h${x * arm}v${-y * arm}`));
  return <path data-subject-corners d={corners.join('')} />;
}
