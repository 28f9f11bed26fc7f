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
export { type GrpcQuestion, grpcQuestion, PROGRESS_QUESTION, readAnswer } from './grpc/ask.ts';
export type { GrpcCall, GrpcHandler } from './grpc/call.ts';
export { beginGrpc } from './grpc/calls.ts';
export { goProgram } from './print/goClient.ts';
export { atHome, memberAt, nowhere, withoutBrackets } from './program/address.ts';
export { isAside } from './program/aside.ts';
export type { FailedAttempt } from './program/clientLog.ts';
export { type CollectedRun, collectRun } from './program/collect.ts';
export { type Hint, type HintContext, hintFor, type ShownBy } from './program/hint.ts';
export type { Disk, ProgramExit, ProgramIo, RunningProgram, Waiting } from './program/io.ts';
export { keyRange, prefixEnd } from './program/keyRange.ts';
export { type PausableTarget, pausable } from './program/pausable.ts';
export { rangeRequest, watchOf } from './program/plainRequests.ts';
export type { Effect, ExitCode, OutcomeOf, Program, Reply, StreamEvent, StreamNumber } from './program/program.ts';
export { runProgram } from './program/run.ts';
export type { ConsoleTarget, TargetCall, TargetHandle, TargetStream } from './program/target.ts';
export type { Apart, OpenWrite, Outcome, Trouble } from './program/trouble.ts';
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
export { type TypingShell, typeInto } from './session/typing.ts';
export { commandIn, plainName } from './words/called.ts';
export { hintForFailed, hintForProgram, isElsewhere, sayMissing } from './words/elsewhere.ts';
export { endlessCommand } from './words/endless.ts';
export { type HelpKey, type HelpWords, helpKeys } from './words/help.ts';
export { lookalikeIn } from './words/lookalikes.ts';
export { inLines, inOneLine } from './words/oneLine.ts';
export { openQuoteIn } from './words/open.ts';
export { keyOfLine } from './words/subject.ts';
export { COMMAND_NAMES } from './words/table.ts';
export { quoteWord, type TokenizedLine, type TokenizeError, tokenize, type Variables } from './words/tokenize.ts';
