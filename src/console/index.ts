/** Public API of the console: the etcdctl and curl interpreters, console sessions, and the HTTP and gRPC front ends. */
export { type ApiError, describeApiError } from '../engine/server/api/errors.ts';
export type { CallOutcome, KeyValue, MemberInfo, StatusResponse, UnaryRequest } from '../engine/server/api/index.ts';
export { COMPARE_OPERATORS } from '../engine/server/api/index.ts';
export type { SharedFiles } from '../view/index.ts';
export { txnSketchOf } from './commands/txnHints.ts';
export {
  type HttpEnd,
  type HttpHead,
  type HttpHeader,
  type HttpHost,
  type HttpRequest,
  type HttpSink,
  maxBodySize,
} from './gateway/httpTypes.ts';
export { encodeStatus, errorOfStatus, type GrpcStatus, grpcStatusOf } from './gateway/responses.ts';
export { serveHttp } from './gateway/routeRequest.ts';
export { proxiedRequest } from './gateway/webSocket.ts';
export { decodeGrpcResponse, encodeGrpcRequest, type GrpcRequest, PROGRESS_REQUEST } from './grpc/clientCodec.ts';
export { beginGrpc } from './grpc/dispatch.ts';
export { isAbandonedLine } from './parse/abandonedLine.ts';
export { parseEtcdctlLine } from './parse/classifyLine.ts';
export { COMMAND_NAMES } from './parse/commandTable.ts';
export { correctedLines } from './parse/correctLine.ts';
export { unclosedQuoteIn } from './parse/detectContinuation.ts';
export { endlessCommand } from './parse/endlessCommands.ts';
export { type ReleaseStep, releaseStepOf, serverArgumentsOf, serverLogFileOf } from './parse/etcdRelease.ts';
export { escapeFaultOperators } from './parse/faultOperators.ts';
export { goQuote } from './parse/goText.ts';
export type { HelpKey } from './parse/help.ts';
export { formatMissingProgram, hintForFailedProgram, hintForProgram, isHostProgram } from './parse/hostPrograms.ts';
export { keyOfLine } from './parse/keyOfLine.ts';
export { lookalikeIn } from './parse/lookalikeCharacters.ts';
export { decodeNewlines, encodeNewlines } from './parse/newlineSymbol.ts';
export {
  CLEAR_ENDPOINTS,
  canonicalProgramName,
  locateAssignments,
  locateCommand,
  locateContainer,
} from './parse/normalizeInvocation.ts';
export { findPlaceholder } from './parse/placeholders.ts';
export { quoteWord, tokenize, type Variables } from './parse/tokenize.ts';
export { isTxnSketch } from './parse/txnSketch.ts';
export { etcdctlCommand, formatOperation, shellWord } from './print/etcdctlCommand.ts';
export { exampleGoProgram } from './print/exampleGoProgram.ts';
export { goProgram } from './print/generateGoCode.ts';
export { commandsForKey } from './print/keyCommands.ts';
export type { RetryWarning } from './program/clientRetryWarnings.ts';
export { type CollectedRun, collectRun } from './program/collectOutput.ts';
export type { ConsoleTarget, TargetCall, TargetHandle, TargetStream } from './program/consoleTarget.ts';
export { defaultPut, defaultWatch, rangeRequest } from './program/defaultRequests.ts';
export {
  diagnoseHint,
  hintWithoutConsole,
  isUnknownOutcomeHint,
  settledIndexOf,
  type UnknownOutcomeHint,
  withSettledIndex,
} from './program/diagnoseHint.ts';
export type { FaultResult, MemberStart, OutcomeOf, Program, Reply, RestoreFlags, StreamEvent } from './program/effects.ts';
export { memberAt, withLocalhostAs, withoutBrackets } from './program/endpointAddress.ts';
export { revealedByHint } from './program/hintDisclosure.ts';
export type { Failure, Hint, HintOf } from './program/hints.ts';
export { runProgram } from './program/interpretEffects.ts';
export { keyRange } from './program/keyRange.ts';
export { type PausableTarget, pausable } from './program/pausableClient.ts';
export type { ProgramExit, ProgramIo, RunningProgram, SessionFileSystem, Waiting } from './program/programIo.ts';
export { isLogOrProgressLine } from './program/recognizeLogLines.ts';
export { type GrpcMessage, requestForms, responseForms } from './requestForms.ts';
export { type CommandOptions, compileLine, etcdctl, programOf } from './session/compileCommandLine.ts';
export { hintForContainer, inContainer } from './session/container.ts';
export { discardQueue, endedLineOf, endRunningCommand, linesOfRunningJobs } from './session/endedByPage.ts';
export { type MultilineShell, withMultilineInput } from './session/multilineInput.ts';
export { queueAsPaste, queuedCommands, queueWithoutPasswords, waitingCommands } from './session/queuedCommands.ts';
export type { PasteChecker, Script, ScriptShell, Scripts } from './session/scriptRunnerInterface.ts';
export { createShell, type Shell } from './session/sessionDriver.ts';
export * from './session/sessionReducer.ts';
export * from './session/sessionState.ts';
export type { ShellOptions } from './session/shellOptions.ts';
export { holdsPassword, type SyntaxVerdict } from './session/splitInput.ts';
export { type Suggestion, type SuggestionData, type Suggestions, suggest } from './session/suggestions.ts';
export * from './session/tabCompletion.ts';
export * from './txnForm/draft.ts';
export { fitsField, readSketch, type SketchContent } from './txnForm/readSketch.ts';
