/** The data for a thumbnail of a cluster. */
import { type Frame, isCut, isPresent } from '../../../view/index.ts';
import type { Run } from '../../../workers/index.ts';
import { isDrill } from './drill.ts';

export interface ThumbnailData {
  /** In the order of the stage. */
  readonly members: readonly ThumbnailMember[];
  /** The cut links, as pairs of indexes into `members`. */
  readonly cut: readonly (readonly [number, number])[];
}

export interface ThumbnailMember {
  readonly term: number;
  readonly is: 'leader' | 'candidate' | 'follower' | 'stopped';
}

export function thumbnailDataOf(run: Run): ThumbnailData {
  const frame = run.frame();
  const present = frame.members.filter(isPresent);
  // Roles and cut links would give a drill away.
  if (isDrill(run)) return { members: present.map(() => ({ term: 0, is: 'follower' })), cut: [] };
  const cut = present.flatMap((a, i) =>
    present.flatMap((b, j): [number, number][] =>
      i < j && (isCut(frame, a.ordinal, b.ordinal) || isCut(frame, b.ordinal, a.ordinal)) ? [[i, j]] : [],
    ),
  );
  return {
    members: present.map(({ term, role, health }) => ({ term, is: health === 'up' ? thumbnailRoleOf(role) : 'stopped' })),
    cut,
  };
}

function thumbnailRoleOf(role: Frame['members'][number]['role']): ThumbnailMember['is'] {
  return role === 'preCandidate' ? 'candidate' : role;
}
