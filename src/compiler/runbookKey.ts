/** Reads a challenge's `runbook`. */
import { RUNBOOK, type Runbook, type RunbookStep } from '../runs/index.ts';
import { readBilingualText } from './readSteps.ts';
import { readRunPart } from './validateRunFields.ts';
import type { YamlNode } from './yaml.ts';

export const RUNBOOK_KEYS = ['clues', 'steps', 'guide'] as const;
export const RUNBOOK_STEP_KEYS = ['text', 'warning', 'commands'] as const;

export function readRunbook(node: YamlNode): Runbook {
  const { clues, steps, guide } = node.fields(...RUNBOOK_KEYS);
  const runbook = {
    clues: (clues?.items() ?? []).map(readBilingualText),
    steps: (steps ?? node.fail('steps is missing')).items().map(readStep),
    ...(guide && { guide: guide.text() }),
  };
  // The run format checks the lengths and the link.
  readRunPart(node, { challenge: { at: 0, text: '', goal: '', runbook: RUNBOOK.write(runbook) } }, 2);
  return runbook;
}

function readStep(node: YamlNode): RunbookStep {
  const { text, warning, commands } = node.fields(...RUNBOOK_STEP_KEYS);
  return {
    text: readBilingualText(text ?? node.fail('text is missing')),
    ...(warning && { warning: readBilingualText(warning) }),
    ...(commands && { commands: commands.text().trimEnd() }),
  };
}
