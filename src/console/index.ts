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
export { type GrpcQuestion, grpcQuestion, PROGRESS_QUESTION, readAnswer } from './grpc/clientCodec.ts';
export type { GrpcCall, GrpcHandler } from './grpc/call.ts';
export { beginGrpc } from './grpc/dispatch.ts';
export { goProgram } from './print/goClient.ts';
export { atHome, memberAt, nowhere, withoutBrackets } from './program/address.ts';
export { isAside } from './program/logLines.ts';
export type { FailedAttempt } from './program/clientLog.ts';
export { type CollectedRun, collectRun } from './program/collect.ts';
export { type Hint, type HintContext, hintFor, type ShownBy } from './program/hints.ts';
export type { Disk, ProgramExit, ProgramIo, RunningProgram, Waiting } from './program/io.ts';
export { keyRange, prefixEnd } from './program/keyRange.ts';
export { type PausableTarget, pausable } from './program/pausable.ts';
export { rangeRequest, watchOf } from './program/defaultRequests.ts';
export type { Effect, ExitCode, OutcomeOf, Program, Reply, StreamEvent, StreamNumber } from './program/program.ts';
export { runProgram } from './program/run.ts';
export type { ConsoleTarget, TargetCall, TargetHandle, TargetStream } from './program/target.ts';
export type { Apart, OpenWrite, Outcome, Trouble } from './program/diagnosis.ts';
export { type Completion, commonPrefix, complete, type Known, NOTHING_KNOWN, type Wanted } from './session/complete.ts';
export { countCommands, type Entry, type Fault, type Refusal, type ShellFault, type Verdict } from './session/entries.ts';
export { type CommandOptions, type CompiledLine, compileLine, etcdctl, programOf } from './session/etcdctl.ts';
export type { PasteJudge, Script, ScriptShell, Scripts } from './session/scripts.ts';
export {
  beforeRunning,
  commandAt,
  createSession,
  type FinishedCommand,
  isKnownHint,
  type RunningCommand,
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
export { type TypingShell, typeInto } from './session/multilineInput.ts';
export { commandIn, plainName } from './parse/invocation.ts';
export { hintForFailed, hintForProgram, isElsewhere, sayMissing } from './parse/hostPrograms.ts';
export { endlessCommand } from './parse/endlessCommands.ts';
export { type HelpKey, type HelpWords, helpKeys } from './parse/help.ts';
export { lookalikeIn } from './parse/lookalikes.ts';
export { inLines, inOneLine } from './parse/newlineSymbol.ts';
export { openQuoteIn } from './parse/continuation.ts';
export { keyOfLine } from './parse/keyOfLine.ts';
export { COMMAND_NAMES } from './parse/commandTable.ts';
export { quoteWord, type TokenizedLine, type TokenizeError, tokenize, type Variables } from './parse/tokenize.ts';
