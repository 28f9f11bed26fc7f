/**
 * Checks that each kind of control in `src/ui` keeps its one form. Checkboxes, radio buttons, sliders and selects get their look from
 * base.css. A dialog is a `Dialog`, whose buttons are in `DialogActions` with the primary one last. A ✕ is a `CloseButton`, and
 * follows Maximize.
 */
import { blankComments } from './ownBox.ts';
import { isNode, type Node, textOf } from './syntaxTree.ts';
import type { Violation } from './violation.ts';

/** For each rule, the files in `src/ui` that it does not apply to, with the reason. */
const EXCEPTIONS = {
  nativeLook: {
    'components/styles/base.css': 'defines the look',
    'regions/console/txnForm/TxnForm.module.css': 'its selects are invisible, over the words of a command',
  },
  ownDialog: {
    'components/Dialog.tsx': 'defines the dialog',
    'features/compare/CompareDialog.tsx': 'fills the window, with playback controls in place of a title',
    'learn/classroom/ProjectorView.tsx': 'blanks the screen',
  },
  primaryInBody: {
    'learn/catalog/CatalogDialog.tsx': 'each page of the catalog begins with its next item',
    'learn/practice/PracticeDialog.tsx': '`ExerciseCard` puts its children in `DialogActions`',
  },
  ownClose: {
    'learn/assignments/StoredAssignmentList.tsx': 'the button turns into its own confirmation',
  },
} satisfies Record<string, Record<string, string>>;

function isExempt(rule: keyof typeof EXCEPTIONS, file: string): boolean {
  return file.slice('src/ui/'.length) in EXCEPTIONS[rule];
}

const SELECT = /(?<![\w.-])select(?![\w-])/;
const CHOICE = /\[type="?(?:checkbox|radio)/;
const LOOK = /(?<![\w-])(?:appearance|background|border|color|font|height|min-height|padding)[\w-]*:/;

export function findRestyledControls(file: string, text: string): Violation[] {
  if (!file.startsWith('src/ui/') || isExempt('nativeLook', file)) return [];
  const code = blankComments(text);
  // Each selector, with its declarations up to the next brace.
  return [...code.matchAll(/([^\s{};][^{};]*)\{(?=([^{}]*))/g)].flatMap(({ 1: selector = '', 2: declarations = '', index }) => {
    const isRestyled =
      declarations.includes('accent-color') || CHOICE.test(selector) || (SELECT.test(selector) && LOOK.test(declarations));
    if (!isRestyled) return [];
    return [{ file, line: code.slice(0, index).split('\n').length, why: 'restyles a native control: base.css gives it its look' }];
  });
}

/** Why a syntax node departs from the shared controls; undefined if it does not. */
export function sharedControlError(node: Node, file: string): string | undefined {
  if (!file.startsWith('src/ui/') || (node.type !== 'JSXElement' && node.type !== 'JSXFragment')) return undefined;
  const name = nameOf(node);
  const children = elementsIn(node.children);
  if (name === 'select' && attributeOf(node, 'className')) return 'gives a select a class: base.css gives it its look';
  if (name === 'dialog' && !isExempt('ownDialog', file)) return 'has its own <dialog>: use Dialog';
  if (name === 'footer' && file.endsWith('Dialog.tsx')) return 'has its own footer: use DialogActions';
  if (name === 'Dialog' && children.some(hasPrimaryInBody) && !isExempt('primaryInBody', file))
    return 'has a primary button outside DialogActions';
  if (name === 'DialogActions' && children.slice(0, -1).some(isPrimary)) return 'has a primary button that is not the last action';
  if (isOwnClose(node, children) && !isExempt('ownClose', file)) return 'has its own close button: use CloseButton';
  const names = children.map(nameOf);
  if (names.includes('CloseButton') && names.indexOf('CloseButton') < names.lastIndexOf('MaximizeButton'))
    return 'has Close before Maximize';
  return undefined;
}

function isOwnClose(element: Node, children: readonly Node[]): boolean {
  if (nameOf(element) !== 'button' && nameOf(element) !== 'Button') return false;
  return children.some((child) => nameOf(child) === 'Icon' && textOf(attributeOf(child, 'name')?.value) === 'close');
}

function isPrimary(element: Node): boolean {
  if (nameOf(element) === 'SubmitButton' || nameOf(element) === 'CopyButton') return true;
  return ['kind', 'data-kind'].some((name) => textOf(attributeOf(element, name)?.value) === 'primary');
}

function hasPrimaryInBody(element: Node): boolean {
  return nameOf(element) !== 'DialogActions' && (isPrimary(element) || elementsIn(element.children).some(hasPrimaryInBody));
}

/** The outermost JSX elements in a part of the syntax tree, including those in conditions and fragments. */
function elementsIn(part: unknown): Node[] {
  if (Array.isArray(part)) return part.flatMap(elementsIn);
  if (!isNode(part)) return [];
  return part.type === 'JSXElement' ? [part] : elementsIn(Object.values(part));
}

function nameOf({ openingElement }: Node): unknown {
  return isNode(openingElement) && isNode(openingElement.name) ? openingElement.name.name : undefined;
}

function attributeOf({ openingElement }: Node, name: string): Node | undefined {
  const attributes: unknown = isNode(openingElement) && openingElement.attributes;
  if (!Array.isArray(attributes)) return undefined;
  return attributes.filter(isNode).find((attribute) => isNode(attribute.name) && attribute.name.name === name);
}
