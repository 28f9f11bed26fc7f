/** Validates the parts of a lesson that use the run file format (scenario, marks), and reports errors at their YAML line. */
import { assert } from '../base/index.ts';
import { ENGLISH, formatRunReadError } from '../i18n/index.ts';
import { type JsonObject, keysOf, LATEST_FORMAT_VERSION, readRun, type SavedRun } from '../runs/index.ts';
import type { YamlNode } from './yaml.ts';

/**
 * @param depth number of path segments from the run's root to `node`: 1 for `scenario`, 2 for `marks[0]`
 * @returns a run that contains only this part
 */
export function readRunPart(node: YamlNode, part: JsonObject, depth: number): SavedRun {
  const read = readRun({ format: `etcdscope run ${LATEST_FORMAT_VERSION}`, ...part });
  if (read.ok) return read.value.run;
  assert(read.error.code === 'content', 'the format field is valid');
  const { trail, problem } = read.error;
  const { why } = formatRunReadError(ENGLISH, { code: 'content', path: '', line: 0, problem });
  return node.failAt(keysOf(trail).slice(depth), why);
}
