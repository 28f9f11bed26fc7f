/** The shape of a run inside another JSON document, in the form of a run file. */
import { assert } from '../../base/index.ts';
import { LATEST_FORMAT_VERSION, type SavedRun } from '../model/savedRun.ts';
import { childContextOf, errorAt, keysOf, type Shape, type ShapeError } from '../validation/shape.ts';
import { readRun, writeRun } from './run.ts';

const FORMAT_NAMES = Array.from({ length: LATEST_FORMAT_VERSION }, (_, i) => `etcdscope run ${i + 1}`);

export const EMBEDDED_RUN: Shape<SavedRun> = {
  check(json, context) {
    const withOuterPath = ({ trail, problem }: ShapeError) => errorAt(keysOf(trail).reduce(childContextOf, context), problem);
    const read = readRun(json);
    if (read.ok) return void context.ignored.push(...read.value.ignored.map(withOuterPath));
    return read.error.code === 'content'
      ? withOuterPath(read.error)
      : errorAt(childContextOf(context, 'format'), { code: 'word', words: FORMAT_NAMES });
  },
  read(json) {
    const read = readRun(json);
    assert(read.ok, 'a checked run can be read');
    return read.value.run;
  },
  write: (run) => writeRun(run),
  schema: { $ref: `run-${LATEST_FORMAT_VERSION}.schema.json` },
};
