/** The `draw` key of a step or a challenge: the parts of the picture that are drawn from there on. */
import { deepEqual } from '../base/index.ts';
import { describeUnknown } from '../lessons/index.ts';
import {
  CONTROL_PARTS,
  DEFAULT_PARTS,
  expandControls,
  isControlPart,
  type MarkStop,
  PICTURE_PARTS,
  type PicturePart,
  SIMPLE_PARTS,
} from '../runs/index.ts';
import type { YamlNode } from './yaml.ts';

export const DRAW_PRESETS = new Map<string, readonly PicturePart[]>([
  ['all', DEFAULT_PARTS],
  ['simple', SIMPLE_PARTS],
]);

/**
 * Reads a preset, a list of parts, or a list of changes to `before` or to a preset.
 * @returns undefined for the default parts
 */
export function readDraw(node: YamlNode, before: MarkStop['draw']): MarkStop['draw'] {
  const items = Array.isArray(node.json()) ? node.items('draw') : [node];
  const first = items[0]?.text() ?? '';
  const preset = DRAW_PRESETS.get(first);
  const hasChanges = preset !== undefined || /^[+-]/.test(first);
  const drawn = new Set(hasChanges ? expandControls(preset ?? before) : []);
  for (const item of items.slice(preset === undefined ? 0 : 1)) {
    const [, sign, name = ''] = /^([+-]?) *(.*)$/s.exec(item.text()) ?? [];
    if (DRAW_PRESETS.has(name)) item.fail(`${name} comes first, without a sign; for no parts, write []`);
    if (/[, ]/.test(name)) item.failSyntax('several parts need brackets and commas: [+log, +commit]');
    const part =
      PICTURE_PARTS.find((each) => each === name) ??
      item.failSyntax(describeUnknown('part', name, [...PICTURE_PARTS, ...DRAW_PRESETS.keys()]));
    if ((sign !== '') !== hasChanges) item.fail('expected either parts, [links, log], or changes, [+log, -card]');
    for (const each of expandControls([part])) {
      if (sign === '-') drawn.delete(each);
      else drawn.add(each);
    }
  }
  // All controls together are written as `controls`, which version 3 of the run format can express.
  const hasAllControls = CONTROL_PARTS.every((part) => drawn.has(part));
  const parts = PICTURE_PARTS.filter((part) =>
    part === 'controls' ? hasAllControls : drawn.has(part) && !(hasAllControls && isControlPart(part)),
  );
  return deepEqual(parts, DEFAULT_PARTS) ? undefined : parts;
}
