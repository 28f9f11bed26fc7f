/** The headline's lines at a step. */

import { truncate } from '../../../base/index.ts';
import {
  formatChangeRow,
  formatHeadline,
  formatResultLines,
  formatStep,
  type HeadlineTexts,
  type Messages,
  type NamedEntry,
} from '../../../i18n/index.ts';
import {
  changeRowsOf,
  type EntryText,
  type Explanation,
  entryText,
  type Frame,
  isLeaseExpiry,
  type PlaybackStep,
  resultOf,
} from '../../../view/index.ts';
import { userTextsOf } from '../../components/UserText.tsx';
import { useMessages } from '../../core/appContext.tsx';
import { useDisclosure } from '../../core/disclosureContext.tsx';
import { formatClock } from '../../core/format/formatTime.ts';
import { useRun } from '../../core/hooks.ts';
import { useStep } from '../../core/playhead/useStep.ts';
import { useDrawn } from '../../core/views/drawnContext.ts';
import { describeEntry } from '../log/LogCell.tsx';

/** The large line cuts a longer command. */
const MAX_COMMAND_LENGTH = 32;

export interface StepStatus extends HeadlineTexts {
  readonly step: PlaybackStep;
  readonly userTexts: readonly string[];
}

/** Undefined between steps, and where the story's lines already describe the step. */
export function useStepStatus(story: Explanation): StepStatus | undefined {
  const messages = useMessages();
  const run = useRun();
  const step = useStep();
  const isSimple = !useDrawn().card;
  const isNeutral = !useDisclosure().switches;
  if (step === undefined || isToldBy(story, step)) return undefined;
  const event = step.subject.type === 'event' ? step.subject : undefined;
  const frame = run.frame();
  const result = resultOf(frame, event?.call ?? 0);
  const lines = formatStep(messages, step, {
    clock: formatClock,
    resultOf: (call) => (call === result?.call ? formatResultLines(messages, result) : undefined),
    entryOf: (term, index) => nameEntry(messages, entryText(frame.texts, term, index)),
    faultAt(time) {
      const row = changeRowsOf(frame).rows.findLast(({ type, at }) => type === 'action' && at === time);
      return row && formatChangeRow(messages, row, isSimple);
    },
    // The story's line on a fault that has had no effect would repeat the large line.
    consequence: story.activity?.type === 'fault' ? '' : formatHeadline(messages, story, isSimple).statement,
    isSimple,
    isNeutral,
  });
  return { ...lines, step, userTexts: userTextsOf([story, event?.reason, result, appendedEntry(step, frame)]) };
}

/** The story words a request's result with its client. */
function isToldBy({ activity }: Explanation, { subject }: PlaybackStep): boolean {
  return subject.type === 'event' && activity?.type === 'result' && activity.result.call === subject.call;
}

function nameEntry(messages: Messages, entry: EntryText | undefined): NamedEntry | undefined {
  return entry && { command: truncate(describeEntry(messages, entry), MAX_COMMAND_LENGTH), isExpiry: isLeaseExpiry(entry) };
}

function appendedEntry({ subject }: PlaybackStep, { texts }: Frame): EntryText | undefined {
  const use = subject.type === 'decision' ? subject.alike[0].use : undefined;
  return use?.rule === 'clientCommand' ? entryText(texts, use.term, use.entries.last) : undefined;
}
