/** Typed translations. English is in the main bundle; every other language is a lazy-loaded chunk. */
import { en } from './en/index.ts';
import type { Messages } from './en/messages.ts';

export type Language = 'en' | 'zh';
export { describeHelp } from './describeHelp.ts';
export { annotationMessages } from './en/annotations.ts';
export { assignmentMessages } from './en/assignments.ts';
export { branchMessages } from './en/branches.ts';
export { catalogMessages } from './en/catalog.ts';
export { challengeMessages } from './en/challenge.ts';
export { chaosMessages } from './en/chaos.ts';
export { classroomMessages } from './en/classroom.ts';
export { clientHistoryMessages } from './en/clientHistory.ts';
export { clusterSettingsMessages } from './en/clusterSettings.ts';
export { commandMessages } from './en/commands.ts';
export { compareMessages } from './en/compare.ts';
export { contentLinkMessages } from './en/contentLinks.ts';
export { counterexampleSearchMessages } from './en/counterexampleSearch.ts';
export { eventMessages } from './en/events.ts';
export { examMessages } from './en/exams.ts';
export { exhibitMessages } from './en/exhibits.ts';
export { externalClientsMessages } from './en/externalClients.ts';
export { externalClientsBarMessages } from './en/externalClientsBar.ts';
export { faultListMessages } from './en/faultList.ts';
export { flightLabelMessages } from './en/flightLabels.ts';
export { goalEditorMessages } from './en/goalEditor.ts';
export { goCodeMessages } from './en/goCode.ts';
export { gradingMessages } from './en/grading.ts';
export { helpMessages } from './en/help.ts';
export { imageExportMessages } from './en/imageExport.ts';
export { inspectorMessages } from './en/inspector.ts';
export { invariantMessages } from './en/invariants.ts';
export { labMessages } from './en/lab.ts';
export { legendMessages } from './en/legend.ts';
export { lessonMessages } from './en/lessons.ts';
export { plural } from './en/lists.ts';
export { liveMessages } from './en/live.ts';
export { logEditorMessages } from './en/logEditor.ts';
export { mysteryMessages } from './en/mystery.ts';
export { practiceMessages } from './en/practice.ts';
export { progressMessages } from './en/progress.ts';
export { questionMessages } from './en/questions.ts';
export { recoveryMessages } from './en/recovery.ts';
export { requestInspectorMessages } from './en/requestInspector.ts';
export { rulesMessages } from './en/rules.ts';
export { formatRange } from './en/ruleUseParts.ts';
export { runReadErrorMessages } from './en/runReadErrors.ts';
export { savedRunsMessages } from './en/savedRuns.ts';
export { sequenceMessages } from './en/sequence.ts';
export { shareMessages } from './en/share.ts';
export { storeHistoryMessages } from './en/storeHistory.ts';
export { tutorialMessages } from './en/tutorial.ts';
export { violationMessages } from './en/violations.ts';
export { workloadMessages } from './en/workload.ts';
export * from './figureQuestions.ts';
export { formatAction } from './formatAction.ts';
export { formatDiagnosis, formatRemedies } from './formatDiagnosis.ts';
export { formatEvent, mermaidLabels } from './formatEvent.ts';
export { describeExercise, describeMistakes, describeOptions } from './formatExercise.ts';
export * from './formatFigure.ts';
export * from './formatGrades.ts';
export { formatHint } from './formatHint.ts';
export { explainPick } from './formatPick.ts';
export { explainUse, ruleName } from './formatRule.ts';
export { formatRunReadError } from './formatRunReadError.ts';
export { formatStep } from './formatStep.ts';
export { formatViolation, type ViolationTexts } from './formatViolation.ts';
export { formatWhy, type WhyTexts } from './formatWhy.ts';
export type { Messages };

/** Available synchronously. */
export const ENGLISH: Messages = en;

/** The supported languages with their native names. */
export const LANGUAGES: readonly { readonly language: Language; readonly name: string }[] = [
  { language: 'en', name: 'English' },
  { language: 'zh', name: '中文' },
];

/** Loads a language's messages. Rejects if its chunk fails to load. */
export async function loadMessages(language: Language): Promise<Messages> {
  return language === 'en' ? en : (await import('./zh/index.ts')).zh;
}
