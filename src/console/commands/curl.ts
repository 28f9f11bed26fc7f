/** Emulates curl 7.88 for HTTP requests to members' client ports, with curl's messages and exit codes. */
import { type Bytes, utf8Decode } from '../../base/index.ts';
import { headerOf } from '../gateway/httpTypes.ts';
import { type ExitCode, emitHint, now, type Program, print, printError, readInput, type Steps } from '../program/effects.ts';
import { type CurlTransfer, exchange } from './curl/exchange.ts';
import { type CurlOptions, help, parseCurlOptions } from './curl/options.ts';
import { writeOut } from './curl/output.ts';
import { type CurlError, parseCurlUrl } from './curl/url.ts';

const EXIT_USAGE = 2;
/** The shell's exit code for a program killed by SIGINT. */
const EXIT_INTERRUPTED = 130;
const TRY_HELP = "curl: try 'curl --help' or 'curl --manual' for more information\n";
/** curl's default limit. */
const MAX_REDIRECTS = 50;

/**
 * Runs curl once.
 *
 * @param args the arguments after `curl`
 */
export function* curl(args: readonly Bytes[]): Program {
  if (args.includes('--help') || args.includes('-h')) {
    yield* print(help());
    return 0;
  }
  const options = parseCurlOptions(args);
  if (!options.ok) {
    yield* printError(`${options.error}${TRY_HELP}`);
    return EXIT_USAGE;
  }
  const { urls } = options.value;
  if (urls.length === 0) {
    yield* printError(TRY_HELP);
    return EXIT_USAGE;
  }
  if (options.value.isHead && options.value.data !== undefined && !options.value.isGet) {
    yield* printError('Warning: You can only select one HTTP request method! You asked for both POST \n');
    yield* printError('Warning: (-d, --data) and HEAD (-I, --head).\n');
    return EXIT_USAGE;
  }
  const body = yield* readBody(options.value);
  let exit: ExitCode = 0;
  for (const url of urls) exit = yield* fetchOne(options.value, url, body);
  return exit;
}

function* readBody(options: CurlOptions): Steps<Bytes | undefined> {
  if (options.data === undefined) return undefined;
  const parts: Bytes[] = [];
  for (const { text, kind } of options.data) {
    if (kind === 'raw' || !text.startsWith('@')) parts.push(text);
    else {
      const data = yield* text === '@-' ? readInput() : readFile(text.slice(1));
      if (data === undefined)
        yield* printError(`Warning: Couldn't read data from file "${text.slice(1)}", this makes an empty POST.\n`);
      parts.push(kind === 'binary' ? (data ?? '') : (data ?? '').replace(/[\r\n]/g, ''));
    }
  }
  return parts.join('&');
}

function* readFile(path: Bytes): Steps<Bytes | undefined> {
  const reply = yield { type: 'readFile', path: utf8Decode(path) };
  return reply.type === 'file' ? reply.data : undefined;
}

function* fetchOne(options: CurlOptions, text: Bytes, body: Bytes | undefined): Steps<ExitCode> {
  const url = parseCurlUrl(text, options.keepsPath);
  if (!url.ok) return yield* reportError(options, url.error);
  const startedAt = yield* now();
  let { target } = url.value;
  for (let redirects = 0; ; redirects++) {
    const transfer: CurlTransfer = { head: undefined, received: 0, bodyParts: [] };
    const error = yield* exchange(options, { ...url.value, target }, body, startedAt, transfer);
    if (error === 'interrupted') return EXIT_INTERRUPTED;
    const status = transfer.head?.status ?? 0;
    const location = options.followsRedirects && status === 307 ? headerOf(transfer.head?.headers ?? [], 'Location') : undefined;
    if (error === undefined && location !== undefined) {
      if (redirects >= MAX_REDIRECTS)
        return yield* reportError(options, { code: 47, text: `Maximum (${MAX_REDIRECTS}) redirects followed` });
      target = location;
      continue;
    }
    if (options.output !== undefined && options.output !== '/dev/null' && transfer.head !== undefined) {
      if (!(yield* hasParentFolder(options.output))) return yield* reportWriteError(options, options.output);
      yield { type: 'save', path: options.output, data: transfer.bodyParts.join('') };
    }
    yield* print(writeOut(options.writeOut, status, transfer.received));
    if (error !== undefined) return yield* reportError(options, error);
    if (options.failsOnHttpError && status >= 400)
      return yield* reportError(options, { code: 22, text: `The requested URL returned error: ${status}` });
    return 0;
  }
}

/** Whether a file's parent folder exists. True if there is no file system to check. */
function* hasParentFolder(path: Bytes): Steps<boolean> {
  const folder = /^[\s\S]*(?=\/)/.exec(path)?.[0];
  if (folder === undefined) return true;
  const found = yield { type: 'findFolder', path: utf8Decode(folder) || '/' };
  return found.type !== 'folder' || found.exists !== false;
}

function* reportWriteError(options: CurlOptions, path: Bytes): Steps<ExitCode> {
  if (!options.isSilent) yield* printError(`Warning: Failed to open the file ${path}: No such file or directory\n`);
  return yield* reportError(options, { code: 23, text: 'Failure writing output to destination' });
}

function* reportError(options: CurlOptions, error: CurlError): Steps<ExitCode> {
  if (!options.isSilent || options.showsErrors) yield* printError(`curl: (${error.code}) ${error.text}\n`);
  yield* emitHint(error.hint);
  return error.code;
}
