/** Why a file or a link is no run: data, for which `i18n` has the sentences. */
import type { TextFlaw } from '../../base/index.ts';

export type RunRefusal =
  /** It is no text. */
  | { readonly code: 'encoding'; readonly flaw: TextFlaw }
  /** It is no JSON from here on; line and column count from 1. `found` is '' at the end of the text. */
  | { readonly code: 'syntax'; readonly line: number; readonly column: number; readonly found: string }
  /** It is something else: nothing says that it is a run. */
  | { readonly code: 'foreign' }
  /** It was written by a later release. */
  | { readonly code: 'newer'; readonly version: number; readonly known: number }
  /** A link that is not whole, or that was changed on its way. */
  | { readonly code: 'damaged' }
  /** More than a file, or a link, may have. */
  | { readonly code: 'long'; readonly unit: 'bytes' | 'characters' | 'things'; readonly count: number; readonly most: number }
  /** One thing in it cannot be. `path` as `journal[3].at`; `line` counts from 1, 0 in a link. */
  | { readonly code: 'content'; readonly path: string; readonly line: number; readonly problem: Problem };

/** What cannot be about one thing. */
export type Problem =
  | { readonly code: 'missing' }
  /** An unknown field that cannot be ignored. `suggestion` is the field that it is probably a misspelling of. */
  | { readonly code: 'unknown'; readonly suggestion?: string }
  /** Something else is expected. */
  | { readonly code: 'kind'; readonly expected: Kind }
  | { readonly code: 'range'; readonly least: number; readonly most: number }
  /** A text, or a list, of more than `most`. */
  | { readonly code: 'long'; readonly most: number }
  | { readonly code: 'short'; readonly least: number }
  | { readonly code: 'word'; readonly words: readonly string[] }
  /** It is earlier than what stands before it. */
  | { readonly code: 'order' }
  /** The same number, or name, stands there already. */
  | { readonly code: 'twice'; readonly value: number | string }
  /** An act, or a line of a console, has none of the words that say what it is, or several. */
  | { readonly code: 'act'; readonly words: readonly string[] }
  /** A link would take no time, or less: its latency is not above the jitter. */
  | { readonly code: 'latency' }
  /** Flags that a member does not start with, in etcd's own words. */
  | { readonly code: 'flags'; readonly why: string }
  /** No run of Raft has left such logs, or the cluster begins otherwise. */
  | { readonly code: 'logs' }
  /** No cluster starts from this snapshot, or not with these options. */
  | { readonly code: 'snapshot' }
  /** Not one of the answers to a question is right. */
  | { readonly code: 'answer' };

export type Kind = 'number' | 'integer' | 'text' | 'flag' | 'list' | 'object' | 'bytes' | 'id' | 'links' | 'cause' | 'saying';
