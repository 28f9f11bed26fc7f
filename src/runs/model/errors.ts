/** Errors from reading a run file or link, as data. `i18n` has the messages. */

export type RunReadError =
  /** The bytes are not valid text. */
  | { readonly code: 'encoding' }
  /** Invalid JSON. Line and column are 1-based; `found` is '' at the end of the text. */
  | { readonly code: 'syntax'; readonly line: number; readonly column: number; readonly found: string }
  /** Valid JSON without the `format` field of a run. */
  | { readonly code: 'foreign' }
  /** It was written by a later release. */
  | { readonly code: 'newer'; readonly version: number; readonly known: number }
  /** The link is truncated or corrupted. */
  | { readonly code: 'damaged' }
  /** A size limit is exceeded. */
  | { readonly code: 'long'; readonly unit: 'bytes' | 'characters' | 'things'; readonly count: number; readonly most: number }
  /** The run's trace would exceed the row budget. */
  | { readonly code: 'rows'; readonly most: number }
  /** A field is invalid. `path` looks like `journal[3].at`; `line` is 1-based, and 0 for a link. */
  | { readonly code: 'content'; readonly path: string; readonly line: number; readonly problem: Problem };

/** Why a field is invalid. */
export type Problem =
  | { readonly code: 'missing' }
  /** An unknown field that cannot be ignored. `suggestion` is the field that it is probably a misspelling of. */
  | { readonly code: 'unknown'; readonly suggestion?: string }
  /** The value has the wrong type. */
  | { readonly code: 'kind'; readonly expected: ValueKind }
  | { readonly code: 'range'; readonly least: number; readonly most: number }
  /** A string or list longer than `most`. */
  | { readonly code: 'long'; readonly most: number }
  | { readonly code: 'short'; readonly least: number }
  | { readonly code: 'word'; readonly words: readonly string[] }
  /** A time earlier than the preceding one. */
  | { readonly code: 'order' }
  /** A duplicate number or key. */
  | { readonly code: 'twice'; readonly value: number | string }
  /** A journal entry or console line must have exactly one of these keys. */
  | { readonly code: 'act'; readonly words: readonly string[] }
  /** The file's `format` is older than the `version` that introduced this action or field. */
  | { readonly code: 'version'; readonly version: number }
  /** A link's latency is not greater than the jitter. */
  | { readonly code: 'latency' }
  /** Flags that etcd rejects, with etcd's message. */
  | { readonly code: 'flags'; readonly why: string }
  /** Raft cannot produce these preset logs, or `boot` is not `lean`. */
  | { readonly code: 'logs' }
  /** Two switches that replace the same rule. */
  | { readonly code: 'conflict'; readonly switches: readonly [string, string] }
  /** The snapshot or its restore options are invalid. */
  | { readonly code: 'snapshot' }
  /** A question has no correct answer. */
  | { readonly code: 'answer' };

export type ValueKind =
  'number' | 'integer' | 'text' | 'flag' | 'list' | 'object' | 'bytes' | 'id' | 'links' | 'cause' | 'saying' | 'httpsUrl';
