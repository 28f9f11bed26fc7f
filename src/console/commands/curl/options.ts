/** Defines and parses the supported curl options. */
import { type Bytes, fail, ok, type Result } from '../../../base/index.ts';
import type { HttpHeader } from '../../gateway/httpTypes.ts';

/** The options of one curl invocation. */
export interface CurlOptions {
  urls: Bytes[];
  method: Bytes | undefined;
  /** Pieces of the body, `@-` for standard input; undefined: none. */
  data: { readonly text: Bytes; readonly kind: 'data' | 'raw' | 'binary' }[] | undefined;
  headers: HttpHeader[];
  showsHead: boolean;
  isHead: boolean;
  isGet: boolean;
  isSilent: boolean;
  showsErrors: boolean;
  failsOnHttpError: boolean;
  followsRedirects: boolean;
  keepsPath: boolean;
  /** µs; undefined: none. */
  maxTime: number | undefined;
  /** A TLS option was given, so the server's certificate counts as trusted. */
  trustsServer: boolean;
  output: Bytes | undefined;
  writeOut: Bytes;
}

/** Parses curl's arguments, failing with curl's error message. */
export function parseCurlOptions(args: readonly Bytes[]): Result<CurlOptions, Bytes> {
  const options: CurlOptions = {
    urls: [],
    method: undefined,
    data: undefined,
    headers: [],
    showsHead: false,
    isHead: false,
    isGet: false,
    isSilent: false,
    showsErrors: false,
    failsOnHttpError: false,
    followsRedirects: false,
    keepsPath: false,
    maxTime: undefined,
    trustsServer: false,
    output: undefined,
    writeOut: '',
  };
  for (let i = 0; i < args.length; i++) {
    const word = args[i] ?? '';
    if (word === '-' || !word.startsWith('-')) {
      options.urls.push(word);
      continue;
    }
    if (word === '--') {
      options.urls.push(...args.slice(i + 1));
      break;
    }
    const isLong = word.startsWith('--');
    const letters = isLong ? [word.slice(2)] : [...word.slice(1)];
    for (const [at, name] of letters.entries()) {
      const option = OPTIONS.find(({ short, long }) => (isLong ? long : short) === name);
      if (option === undefined) return fail(`curl: option ${word}: is unknown\n`);
      if (option.flag !== undefined) {
        option.flag(options);
        continue;
      }
      const rest = isLong ? '' : word.slice(at + 2);
      const value = rest === '' ? args[++i] : rest;
      if (value === undefined) return fail(`curl: option ${word}: requires parameter\n`);
      const error = option.value?.(options, value);
      if (error !== undefined) return fail(`curl: option ${word}: ${error}\n`);
      break;
    }
  }
  return ok(options);
}

/** The output of `curl --help`. */
export function help(): Bytes {
  const rows = OPTIONS.map(({ short, long, value }) => {
    const name = short === undefined ? `    --${long}` : `-${short}, --${long}`;
    return ` ${name}${value === undefined ? '' : ` <${long}>`}\n`;
  });
  return `Usage: curl [options...] <url>\n${rows.join('')}`;
}

type FlagAction = (options: CurlOptions) => void;
/** Applies an option's value. Returns an error message if the value is invalid. */
type ValueAction = (options: CurlOptions, value: Bytes) => Bytes | undefined;

interface Option {
  readonly short?: string;
  readonly long: string;
  readonly flag?: FlagAction;
  readonly value?: ValueAction;
}

const addData = (kind: 'data' | 'raw' | 'binary'): ValueAction => {
  return (options, text) => {
    options.data = [...(options.data ?? []), { text, kind }];
    return undefined;
  };
};

const ignore: FlagAction = () => {};

const trust = (options: CurlOptions): undefined => {
  options.trustsServer = true;
};

/** The supported options. */
const OPTIONS: readonly Option[] = [
  { long: 'cacert', value: trust },
  { long: 'capath', value: trust },
  { short: 'E', long: 'cert', value: trust },
  { long: 'key', value: trust },
  { short: 'd', long: 'data', value: addData('data') },
  { long: 'data-ascii', value: addData('data') },
  { long: 'data-raw', value: addData('raw') },
  { long: 'data-binary', value: addData('binary') },
  {
    short: 'f',
    long: 'fail',
    flag: (options) => {
      options.failsOnHttpError = true;
    },
  },
  {
    short: 'G',
    long: 'get',
    flag: (options) => {
      options.isGet = true;
    },
  },
  { short: 'g', long: 'globoff', flag: ignore },
  {
    short: 'I',
    long: 'head',
    flag: (options) => {
      options.isHead = true;
    },
  },
  { short: 'H', long: 'header', value: addHeader },
  {
    short: 'i',
    long: 'include',
    flag: (options) => {
      options.showsHead = true;
    },
  },
  { short: 'k', long: 'insecure', flag: trust },
  {
    long: 'json',
    value: (options, text) => {
      options.headers.push(['Content-Type', 'application/json'], ['Accept', 'application/json']);
      return addData('binary')(options, text);
    },
  },
  {
    short: 'L',
    long: 'location',
    flag: (options) => {
      options.followsRedirects = true;
    },
  },
  {
    short: 'm',
    long: 'max-time',
    value: (options, text) => {
      if (!/^[0-9]+(?:\.[0-9]*)?$/.test(text)) return 'expected a proper numerical parameter';
      options.maxTime = Number(text) === 0 ? undefined : Math.round(Number(text) * 1e6);
      return undefined;
    },
  },
  { short: 'N', long: 'no-buffer', flag: ignore },
  {
    short: 'o',
    long: 'output',
    value: (options, name) => {
      options.output = name;
      return undefined;
    },
  },
  {
    long: 'path-as-is',
    flag: (options) => {
      options.keepsPath = true;
    },
  },
  {
    short: 'X',
    long: 'request',
    value: (options, method) => {
      options.method = method;
      return undefined;
    },
  },
  {
    short: 'S',
    long: 'show-error',
    flag: (options) => {
      options.showsErrors = true;
    },
  },
  {
    short: 's',
    long: 'silent',
    flag: (options) => {
      options.isSilent = true;
    },
  },
  {
    long: 'url',
    value: (options, url) => {
      options.urls.push(url);
      return undefined;
    },
  },
  {
    short: 'w',
    long: 'write-out',
    value: (options, format) => {
      options.writeOut = format;
      return undefined;
    },
  },
];

/** Adds `Name: value`. `Name:` sends no header, and `Name;` sends an empty one. */
function addHeader(options: CurlOptions, text: Bytes): Bytes | undefined {
  const found = /^([^:;]+)(?::\s*(.*)|;)$/s.exec(text);
  const [, name = '', value] = found ?? [];
  if (name !== '' && (value === undefined ? text.endsWith(';') : value !== '')) options.headers.push([name, value ?? '']);
  return undefined;
}
