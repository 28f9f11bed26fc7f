/** Chooses the member for the unused console session of a client that a lesson has named. */
import type { Run } from '../../../workers/index.ts';
import { isStudentName } from '../format/isStudentName.ts';

/**
 * The member of the client's latest request up to the playhead, or else of its first. Undefined: it has no name or no request.
 * Tasks are written for a first console on n1, so that one stays there in a challenge, and while it is the student's own and n1
 * runs.
 */
export function memberOfNamedClient(run: Run, client: number): number | undefined {
  const { clients, challenge } = run.state().annotations;
  const name = clients?.find((each) => each.client === client)?.name;
  if (name === undefined) return undefined;
  const isStudent = isStudentName(typeof name === 'string' ? name : name.en);
  if (client === 1 && (challenge !== undefined || (isStudent && run.frame().members[0]?.health === 'up'))) return 1;
  const calls = run
    .journal()
    .flatMap(({ at, action }) => (action.type === 'call' && action.client === client ? { at, member: action.endpoints[0] } : []));
  return (calls.findLast(({ at }) => at <= run.playhead()) ?? calls[0])?.member;
}

/** The members of a run's first sessions. Only a lesson that names a second client opens a console for it. */
export function initialMembers(run: Run): readonly number[] {
  const hasSecondClient = run.state().annotations.clients?.some(({ client }) => client === 2);
  return hasSecondClient ? [1, Math.min(2, run.scenario.members)] : [1];
}
