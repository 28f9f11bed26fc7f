/** The check that each kind of control keeps its one form, on planted files. */
import { expect, it } from 'vitest';
import { findRestyledControls, sharedControlError } from '../../../scripts/checks/sharedControls.ts';
import { parse, walk } from '../../../scripts/checks/syntaxTree.ts';

const SHEET = 'src/ui/features/new/New.module.css';
const SCRIPT = 'src/ui/features/new/NewDialog.tsx';

function errorsOf(jsx: string): string[] {
  const errors: string[] = [];
  walk(parse(SCRIPT, `const view = ${jsx};`).program, (node) => {
    const error = sharedControlError(node, SCRIPT);
    if (error !== undefined) errors.push(error);
  });
  return errors;
}

it.each([
  '.a input { accent-color: red; }',
  '.a input[type="checkbox"] { width: 20px; }',
  '.a :is(input, select) { border: 0; }',
  '.a { > select { font-size: 20px; } }',
])('rejects the style %s', (rule) => {
  expect(findRestyledControls(SHEET, `/* A comment. */\n${rule}`)).toMatchObject([{ line: 2 }]);
});

it.each(['.a select { flex: 1; width: 100%; }', '.select { border: 0; }', '/* a select */ .a { color: red; user-select: none; }'])(
  'accepts the style %s',
  (rule) => expect(findRestyledControls(SHEET, rule)).toEqual([]),
);

it.each([
  ['<select className={controls.button} />', 'gives a select a class'],
  ['<dialog />', 'use Dialog'],
  ['<footer />', 'use DialogActions'],
  ['<Dialog><form>{isValid && <SubmitButton />}</form></Dialog>', 'outside DialogActions'],
  ['<DialogActions><Button kind="primary" />{canStop && <Button />}</DialogActions>', 'not the last action'],
  ['<button><Icon name="close" /></button>', 'use CloseButton'],
  ['<><CloseButton />{isWide && <MaximizeButton />}</>', 'Close before Maximize'],
])('rejects %s', (jsx, why) => {
  expect(errorsOf(jsx)).toEqual([expect.stringContaining(why)]);
});

it.each([
  '<Dialog><form><select /><DialogActions><p /><Button /><SubmitButton /></DialogActions></form></Dialog>',
  '<header><MaximizeButton /><CloseButton /></header>',
  '<span><Icon name="close" /></span>',
])('accepts %s', (jsx) => expect(errorsOf(jsx)).toEqual([]));
