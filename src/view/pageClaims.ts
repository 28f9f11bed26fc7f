/** Collects the claims of everything that the page would show for a frame. */

import { type Claim, modelOf, prospectOfCampaign, type WithClaims } from './availability/index.ts';
import { diagnoseRequest } from './diagnosis/index.ts';
import { nowOf } from './explain/now.ts';
import { explain } from './explainHeadline.ts';
import { electionObstacleOf } from './facts/electionObstacle.ts';
import type { Frame } from './frame/frame.ts';
import { groupLabelOf } from './groupLabels.ts';
import { viableCandidates } from './selectors/pendingWork.ts';

export function claimsOf(frame: Frame): readonly Claim[] {
  const { leaderStatus, activity, why } = explain(frame);
  const labels = frame.islands.length < 2 ? [] : frame.islands.map((island) => groupLabelOf(frame, island));
  const hints = frame.members.flatMap((member) => (['write', 'read'] as const).map((kind) => diagnoseRequest(frame, member, kind)));
  // The headline names the candidates that can still win.
  const campaigns = viableCandidates(frame).map((candidate) => prospectOfCampaign(modelOf(frame), candidate));
  const parts = [leaderStatus, activity, why, nowOf(frame).tolerance, electionObstacleOf(frame), ...campaigns, ...labels, ...hints];
  return parts.filter(isClaiming).flatMap(({ claims }) => claims);
}

function isClaiming<Part extends object | undefined>(part: Part): part is Part & WithClaims {
  return part !== undefined && 'claims' in part;
}
