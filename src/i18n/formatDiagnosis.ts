/** Formats the diagnosis of an unresponsive member (stopped, cut off, no quorum, …) and its remedy as translated text. */
import type { Diagnosis } from '../console/index.ts';
import type { Messages } from './en/messages.ts';

/** Present tense, for a fault that still lasts. */
export function formatCurrentDiagnosis(
  { diagnoses }: Messages,
  trouble: Extract<Diagnosis, { readonly is: 'quorum' | 'link' | 'stopped' | 'fsync' | 'messages' }>,
): string {
  return formatDiagnosis({ ...diagnoses, trouble: { ...diagnoses.trouble, ...diagnoses.now } }, trouble) ?? '';
}

/** Past tense, for the scrollback. Returns undefined if the cause is unknown or already over. */
export function formatDiagnosis(
  { trouble: texts, gap }: Pick<Messages['diagnoses'], 'trouble' | 'gap'>,
  trouble: Diagnosis | undefined,
): string | undefined {
  switch (trouble?.is) {
    case 'nowhere':
      return /^https:/.test(trouble.address) ? texts.https(trouble.address) : texts.nowhere(trouble.address, trouble.members);
    case 'isolatedClient':
      return texts.isolatedClient(trouble.client);
    case 'removed':
      return texts.removed(trouble.name, trouble.ask);
    case 'stopped':
      return texts[trouble.isPaused ? 'paused' : 'stopped'](trouble.name, trouble.ask);
    case 'fsync':
      return texts.fsync(trouble.blocked, trouble.ask);
    case 'link':
      return texts[trouble.lost === 'to' ? 'linkTo' : 'linkFrom'](trouble.name, trouble.leader, trouble.ask, trouble.isSplit);
    case 'quorum': {
      const { name, reached, isHeard, voters, needed, stopped, paused = [], cut, ask, isSplit } = trouble;
      return [
        texts[isHeard ? 'answers' : 'quorum'](name, reached, voters, needed),
        texts.remedy({ stopped: stopped.filter((one) => !paused.includes(one)), paused, cut }, ask, needed - reached, isSplit),
      ]
        .filter((part) => part !== '')
        .join(gap);
    }
    case 'messages':
      return texts.blocked(trouble.name, trouble.message, trouble.isHeld);
    case 'election':
      return texts.election(trouble.name);
    case 'over':
    case undefined:
      return undefined;
  }
}
