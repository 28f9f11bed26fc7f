/** Encodes a run as the value of the URL fragment `#run=`. */
import type { Result } from '../base/index.ts';
import { primedModel } from './compression/primingText.ts';
import { formatVersionOf, writeRun } from './format/run.ts';
import { withoutLine } from './jsonText.ts';
import { decodeLink, encodeLink, type LinkFormat, type TooLong } from './link.ts';
import type { RunReadError } from './model/errors.ts';
import { MAX_LINK_CHARACTERS, MAX_LINK_JSON_BYTES } from './model/limits.ts';
import { LATEST_FORMAT_VERSION, type SavedRun } from './model/savedRun.ts';
import { type ReadRun, readRunText } from './runFile.ts';

const RUN_LINK: LinkFormat = {
  latestVersion: LATEST_FORMAT_VERSION,
  maxCharacters: MAX_LINK_CHARACTERS,
  maxJsonBytes: MAX_LINK_JSON_BYTES,
  model: primedModel,
};

/** Fails if the run is too long for a link. */
export function encodeRunLink(run: SavedRun): Result<string, TooLong> {
  return encodeLink(JSON.stringify(writeRun(run)), formatVersionOf(run), RUN_LINK);
}

/** Decodes the value of `#run=`. Ignores white space and trailing punctuation. */
export function decodeRunLink(text: string): Result<ReadRun, RunReadError> {
  const json = decodeLink(text, RUN_LINK);
  return json.ok ? withoutLine(readRunText(json.value)) : json;
}
