/** The parts of the picture that a stop of a lesson or a challenge can leave out. Their names are stored. */

/** The parts drawn unless a stop has its own list. */
export const DEFAULT_PARTS = [
  ...(['links', 'roles', 'values', 'clients', 'log', 'internalEntries', 'commit'] as const),
  ...(['appends', 'replies', 'heartbeats', 'timers', 'votes', 'terms', 'messageLabels'] as const),
  ...(['notes', 'quorum', 'card', 'headline', 'controls', 'storeDetails'] as const),
] as const;

/** The controls that a student needs to act. */
export const HANDS_ON_PARTS = ['prompt', 'quickActions', 'play'] as const;

/** `controls` means all of these. */
export const CONTROL_PARTS = [...HANDS_ON_PARTS, 'timeline', 'panels'] as const;

export const SIMPLE_PARTS = [
  ...(['links', 'roles', 'values', 'clients', 'log', 'commit'] as const),
  ...(['appends', 'replies', 'heartbeats', 'timers', 'votes', 'terms', 'headline'] as const),
  ...HANDS_ON_PARTS,
] as const;

export const PICTURE_PARTS = [
  ...DEFAULT_PARTS,
  'latencies',
  'elapsed',
  'timeouts',
  'preVote',
  ...CONTROL_PARTS,
  'createRevisions',
  'modRevisions',
  'knownKeys',
] as const;
export type PicturePart = (typeof PICTURE_PARTS)[number];

export function isControlPart(part: PicturePart): boolean {
  return CONTROL_PARTS.some((control) => control === part);
}

export function needsRun4(part: PicturePart): boolean {
  return isControlPart(part) || part === 'createRevisions' || part === 'modRevisions' || part === 'knownKeys';
}

export function expandControls(parts: readonly PicturePart[] = DEFAULT_PARTS): readonly Exclude<PicturePart, 'controls'>[] {
  return parts.flatMap((part) => (part === 'controls' ? CONTROL_PARTS : [part]));
}
