/**
 * A minimal JSX runtime that creates DOM elements directly, for static components without hooks. The first-paint build uses it in
 * place of `react/jsx-runtime` (`vite.config.ts`).
 */
type Child = Node | string | number | boolean | null | undefined | readonly Child[];
type Props = Readonly<Record<string, unknown>> & { readonly children?: Child };

const SVG_TAGS = ['svg', 'g', 'circle', 'path', 'text'];

export function jsx(type: string | ((props: Props) => Child), props: Props): Child {
  if (typeof type !== 'string') return type(props);
  const element = SVG_TAGS.includes(type)
    ? document.createElementNS('http://www.w3.org/2000/svg', type)
    : document.createElement(type);
  const { children, ...attributes } = props;
  for (const [name, value] of Object.entries(attributes)) {
    if (value !== undefined) element.setAttribute(attributeOf(name), String(value));
  }
  append(element, children);
  return element;
}

export const jsxs = jsx;

export function Fragment({ children }: Props): Child {
  return children;
}

function append(parent: Element, child: Child): void {
  if (Array.isArray(child)) for (const each of child) append(parent, each);
  else if (child instanceof Node || typeof child === 'string') parent.append(child);
  else if (typeof child === 'number') parent.append(String(child));
}

/** Converts React's camelCase prop names to SVG's hyphenated attribute names. */
function attributeOf(name: string): string {
  return name === 'className'
    ? 'class'
    : name.replace(/^(stroke|font|text)([A-Z])/, (_, a: string, b: string) => `${a}-${b.toLowerCase()}`);
}
