/** Public API of the run format. */
export type { ClusterKind, ClusterPreset, KindFields, Stall, StallCause, UnsafeSwitch } from '../sim/index.ts';
export { checkAction } from './actionShape.ts';
export { primedModelWith } from './compression/primingText.ts';
export { runEndingAt, runOfCounterexample } from './counterexampleRun.ts';
export { FAULT_NOTES, formatFaultHelp, nextFaultWords, readFaultCommand } from './faults/command.ts';
export { configuredOrdinals, controlContextOf, isSlowedLink } from './faults/controlContext.ts';
export { type FaultContext, parseDuration } from './faults/row/operands.ts';
export { FAULTS } from './faults/table.ts';
export { FAULT_HELP, FAULT_WORDS, type FaultLine, faultsOfLine, parseFaultLine } from './faults/text.ts';
export { ANSWERS, LOCALIZED_TEXT } from './format/annotations.ts';
export { BILINGUAL_TEXT, RUNBOOK } from './format/challenge.ts';
export { EMBEDDED_RUN } from './format/embeddedRun.ts';
export { commonPrefixLength, journalShape, journalVersionOf } from './format/journal.ts';
export { type FormatError, formatVersionOf, readRun, writeRun } from './format/run.ts';
export { SCENARIO_KEYS } from './format/scenario.ts';
export { type RunWithStandIns, replaceHiddenPasswords } from './hiddenPasswords.ts';
export { runSchema } from './jsonSchema.ts';
export { locateError, misspellingIn, parseJsonText, withoutLine } from './jsonText.ts';
export { decodeLink, encodeLink, type LinkFormat } from './link.ts';
export * from './model/challenge.ts';
export type * from './model/errors.ts';
export * from './model/limits.ts';
export { minRows, withinRowBudget } from './model/minRows.ts';
export * from './model/pictureParts.ts';
export * from './model/savedRun.ts';
export { type ShownView, VIEW_NAMES } from './model/shownView.ts';
export { stopsOf } from './model/stops.ts';
export { printLinks } from './notation/links.ts';
export { MOMENT } from './notation/sharedShapes.ts';
export { hashResponses, isResult, type ResponseHashes, resultDigest, summarizeHost } from './resultDigest.ts';
export { type ReadRun, readRunFile, toRunFile, writeRunFile } from './runFile.ts';
export { decodeRunLink, encodeRunLink } from './runLink.ts';
export {
  NETWORK_NAMES,
  NETWORK_PRESETS,
  type NetworkPreset,
  presetNetwork,
  type Site,
  sitesOf,
  zonedPresetOf,
  zoneOf,
} from './settings/networkPresets.ts';
export { resizeJournal } from './settings/resizeJournal.ts';
export * from './settings/table.ts';
export {
  dictionary,
  type Field,
  type Fields,
  list,
  optional,
  record,
  required,
  variants,
  withDefault,
} from './validation/containers.ts';
export { print as printJson } from './validation/printJson.ts';
export { flag, integer, pattern, text, word } from './validation/scalars.ts';
export {
  type CheckContext,
  childContextOf,
  errorAt,
  isObject,
  type Json,
  type JsonObject,
  type JsonPath,
  keysOf,
  pathOf,
  type Shape,
  type ShapeError,
} from './validation/shape.ts';
