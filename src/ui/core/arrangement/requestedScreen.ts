/** Merges the view requests into one description of the screen. An inner request takes precedence. Pure. */
import type { Picture } from '../views/drawnParts.ts';
import { type Subject, type SubjectRegion, viewOfSubject } from '../views/subject.ts';
import type { ViewRequest } from './requests.ts';

type Parts = Omit<Picture, 'viewMode'>;

export interface RequestedScreen {
  readonly parts: Parts;
  /** No request has a picture. */
  readonly isFreePlay: boolean;
  /** A challenge draws the log. */
  readonly isChallengeAboutLog: boolean;
  readonly subject: Subject | undefined;
  readonly isSubjectOutlined: boolean;
  /** The region that was opened last. */
  readonly region: SubjectRegion | undefined;
  readonly opensConsole: boolean;
  readonly isIsolated: boolean;
}

/** @param isEmbedded an embed opens no views, so it has no subject */
export function requestedScreenOf(requests: readonly ViewRequest[], isEmbedded: boolean): RequestedScreen {
  const emphasized = isEmbedded ? undefined : requests.findLast(({ view, emphasis }) => view && emphasis);
  return {
    parts: partsOf(requests),
    isFreePlay: requests.every(({ picture }) => picture === undefined),
    isChallengeAboutLog: requests.some(({ picture }) => picture?.type === 'challenge' && picture.parts?.includes('log')),
    subject: emphasized?.view,
    isSubjectOutlined: emphasized?.emphasis === 'outline',
    region: requests.flatMap(({ view, opens }) => [opens?.view, viewOfSubject(view)]).findLast(Boolean),
    opensConsole: requests.some(({ opens }) => opens?.isConsoleOpen),
    isIsolated: requests.some(({ isolates }) => isolates),
  };
}

export function partsOf(requests: readonly ViewRequest[]): Parts {
  const pictures = requests.flatMap(({ picture }) => (picture?.parts === undefined ? [] : picture));
  return {
    stopParts: pictures.findLast(({ type }) => type === 'stop')?.parts,
    simpleParts: pictures.findLast(({ type }) => type !== 'stop')?.parts,
  };
}
