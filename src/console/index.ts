/** Public API of the console: the etcdctl and curl interpreters, console sessions, and the HTTP and gRPC front ends. */
export { type ApiError, describeApiError } from '../engine/server/api/errors.ts';
export type { CallOutcome, KeyValue, MemberInfo, StatusResponse, UnaryRequest } from '../engine/server/api/index.ts';
export {
  type HttpEnd,
  type HttpHead,
  type HttpHeader,
  type HttpHost,
  type HttpRequest,
  type HttpSink,
  maxBodySize,
} from './gateway/http.ts';
export { encodeStatus, errorOfStatus, type GrpcStatus, grpcStatusOf } from './gateway/responses.ts';
export { serveHttp } from './gateway/serve.ts';
export { proxiedRequest } from './gateway/webSocket.ts';
export type { GrpcCall, GrpcHandler } from './grpc/call.ts';
export { decodeGrpcResponse, encodeGrpcRequest, type GrpcRequest, PROGRESS_REQUEST } from './grpc/clientCodec.ts';
export { beginGrpc } from './grpc/dispatch.ts';
export { COMMAND_NAMES } from './parse/commandTable.ts';
export { unclosedQuoteIn } from './parse/continuation.ts';
export { endlessCommand } from './parse/endlessCommands.ts';
export { type HelpKey, type HelpTexts, helpKeys } from './parse/help.ts';
export { formatMissingProgram, hintForFailedProgram, hintForProgram, isHostProgram } from './parse/hostPrograms.ts';
export { canonicalProgramName, locateCommand } from './parse/invocation.ts';
export { keyOfLine } from './parse/keyOfLine.ts';
export { lookalikeIn } from './parse/lookalikes.ts';
export { decodeNewlines, encodeNewlines } from './parse/newlineSymbol.ts';
export { quoteWord, type TokenizedLine, type TokenizeError, tokenize, type Variables } from './parse/tokenize.ts';
export { goProgram } from './print/goClient.ts';
export { diagnoseUnknownAddress, memberAt, withLocalhostAs, withoutBrackets } from './program/address.ts';
export type { FailedAttempt } from './program/clientLog.ts';
export { type CollectedRun, collectRun } from './program/collect.ts';
export { defaultWatch, rangeRequest } from './program/defaultRequests.ts';
export type { Diagnosis, OpenWrite, UnreachableVoters, WriteOutcome } from './program/diagnosis.ts';
export { type Hint, type HintContext, type HostFeature, hintFor } from './program/hints.ts';
export type { Disk, ProgramExit, ProgramIo, RunningProgram, Waiting } from './program/io.ts';
export { keyRange, prefixEnd } from './program/keyRange.ts';
export { isLogOrProgressLine } from './program/logLines.ts';
export { type PausableTarget, pausable } from './program/pausable.ts';
export type { Effect, ExitCode, OutcomeOf, Program, Reply, StreamEvent, StreamNumber } from './program/program.ts';
export { runProgram } from './program/run.ts';
export type { ConsoleTarget, TargetCall, TargetHandle, TargetStream } from './program/target.ts';
export {
  type Completion,
  type CompletionData,
  type CompletionQuery,
  commonPrefix,
  complete,
  EMPTY_COMPLETION_DATA,
} from './session/complete.ts';
export {
  countCommands,
  type Entry,
  type InputError,
  type RejectedInput,
  type ShellSyntaxError,
  type SyntaxVerdict,
} from './session/entries.ts';
export { type CommandOptions, type CompiledLine, compileLine, etcdctl, programOf } from './session/etcdctl.ts';
export { type MultilineShell, withMultilineInput } from './session/multilineInput.ts';
export type { PasteChecker, Script, ScriptShell, Scripts } from './session/scripts.ts';
export {
  commandAt,
  createSession,
  type FinishedCommand,
  isRepeatedHint,
  type RunningCommand,
  requeueRunningCommand,
  type SessionAction,
  type SessionCommand,
  type SessionLine,
  type SessionState,
  type SessionStep,
  stepSession,
  wantsInput,
  wantsSecret,
} from './session/session.ts';
export { createShell, type Shell, type ShellOptions } from './session/shell.ts';
