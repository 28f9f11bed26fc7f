/** Formats the diagnosis of an unresponsive member (stopped, cut off, no quorum, …) and its remedy as translated text. */
import type { Diagnosis } from '../console/index.ts';
import type { Messages } from './en/messages.ts';

/** Present tense, for a fault that still lasts. */
export function formatCurrentDiagnosis(
  { diagnoses }: Messages,
  diagnosis: Extract<Diagnosis, { readonly is: 'quorum' | 'link' | 'stopped' | 'fsync' | 'messages' }>,
): string {
  return formatDiagnosis({ ...diagnoses, past: { ...diagnoses.past, ...diagnoses.now } }, diagnosis) ?? '';
}

/** Past tense, for the scrollback. Returns undefined if the cause is unknown or already over. */
export function formatDiagnosis(
  { past: texts, sentenceSeparator }: Pick<Messages['diagnoses'], 'past' | 'sentenceSeparator'>,
  diagnosis: Diagnosis | undefined,
): string | undefined {
  switch (diagnosis?.is) {
    case 'nowhere':
      return /^https:/.test(diagnosis.address)
        ? texts.https(diagnosis.address)
        : texts.unknownEndpoint(diagnosis.address, diagnosis.members);
    case 'isolatedClient':
      return texts.isolatedClient(diagnosis.client);
    case 'removed':
      return texts.removed(diagnosis.name, diagnosis.ask);
    case 'stopped':
      return texts[diagnosis.isPaused ? 'paused' : 'stopped'](diagnosis.name, diagnosis.ask);
    case 'fsync':
      return texts.fsync(diagnosis.blocked, diagnosis.ask);
    case 'link':
      return texts[diagnosis.lost === 'to' ? 'linkTo' : 'linkFrom'](
        diagnosis.name,
        diagnosis.leader,
        diagnosis.ask,
        diagnosis.isSplit,
      );
    case 'quorum': {
      const { name, reached, isHeard, voters, needed, stopped, paused = [], cut, ask, isSplit } = diagnosis;
      return [
        texts[isHeard ? 'tooFewResponses' : 'quorum'](name, reached, voters, needed),
        texts.remedy({ stopped: stopped.filter((one) => !paused.includes(one)), paused, cut }, ask, needed - reached, isSplit),
      ]
        .filter((part) => part !== '')
        .join(sentenceSeparator);
    }
    case 'messages':
      return texts.blocked(diagnosis.name, diagnosis.message, diagnosis.isHeld);
    case 'election':
      return texts.election(diagnosis.name);
    case 'over':
    case undefined:
      return undefined;
  }
}
