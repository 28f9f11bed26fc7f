/**
 * A minimal JSX runtime that creates DOM elements directly, for static components without hooks. The first-paint build uses it in
 * place of `react/jsx-runtime` (`vite.config.ts`).
 */
type Child = Node | string | number | boolean | null | undefined | readonly Child[];
type Props = Readonly<Record<string, unknown>> & { readonly children?: Child };

export function jsx(type: string | ((props: Props) => Child), props: Props): Child {
  if (typeof type !== 'string') return type(props);
  const element = createElement(type);
  const { children, ...attributes } = props;
  for (const [name, value] of Object.entries(attributes)) {
    if (value !== undefined) element.setAttribute(attributeOf(element, name), String(value));
  }
  append(element, children);
  return element;
}

export const jsxs = jsx;

export function Fragment({ children }: Props): Child {
  return children;
}

/** A tag that HTML does not know is SVG's. Those that both have, such as `a` and `title`, are created as HTML. */
function createElement(tag: string): HTMLElement | SVGElement {
  const element = document.createElement(tag);
  return element instanceof HTMLUnknownElement ? document.createElementNS('http://www.w3.org/2000/svg', tag) : element;
}

function append(parent: Element, child: Child): void {
  if (Array.isArray(child)) for (const each of child) append(parent, each);
  else if (child instanceof Node || typeof child === 'string') parent.append(child);
  else if (typeof child === 'number') parent.append(String(child));
}

/** SVG's presentation attributes are hyphenated like their CSS properties. Others, such as `viewBox`, keep React's spelling. */
function attributeOf(element: HTMLElement | SVGElement, name: string): string {
  if (name === 'className') return 'class';
  return name in element.style && !(name in element) ? name.replace(/[A-Z]/g, '-$&').toLowerCase() : name;
}
