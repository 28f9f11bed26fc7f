/**
 * Keeps React working under a browser's translator, which replaces text nodes with `<font>` elements. React still holds the text
 * nodes: it would throw on removing one, and update the others unseen. So they are put back, empty, beside their translation. When
 * React next changes that element's children, the element gets its original content back, and the browser translates it again.
 */

/** The content of a translated element as React knows it. */
interface Original {
  readonly children: Node[];
  /** The data of the text nodes that were emptied. */
  readonly texts: Map<Text, string>;
}

export function supportPageTranslation(root: Element): void {
  const originals = new WeakMap<Node, Original>();

  function update(parent: Node, records: readonly MutationRecord[]): void {
    const start = translationStart(records);
    const changes = records.slice(0, start);
    const translation = records.slice(start);
    const known = originals.get(parent);
    if (known !== undefined && changes.length > 0) {
      if (!changes.some(removesTranslation))
        for (const change of changes) splice(known.children, change.removedNodes, change.addedNodes, change.nextSibling);
      restore(parent, known);
      originals.delete(parent);
    } else if (translation.length > 0) {
      const original = known ?? { children: childrenBefore(parent, translation), texts: new Map() };
      reattachTexts(parent, original, translation);
      originals.set(parent, original);
    }
  }

  let isTranslated = false;
  const observer = new MutationObserver((records) => {
    isTranslated ||= records.some(addsTranslation);
    if (!isTranslated) return;
    for (const [parent, ofParent] of groupByParent(records)) if (!isFont(parent)) update(parent, ofParent);
    observer.takeRecords(); // discards the mutations made above
  });
  observer.observe(root, { subtree: true, childList: true, characterData: true, characterDataOldValue: true });
}

function isFont(node: Node): boolean {
  return node.nodeName === 'FONT';
}

function addsTranslation({ addedNodes }: MutationRecord): boolean {
  return [...addedNodes].some(isFont);
}

/** The browser's "Show original". React removes a translation only together with all other children. */
function removesTranslation({ removedNodes }: MutationRecord): boolean {
  return removedNodes.length > 0 && [...removedNodes].every(isFont);
}

function groupByParent(records: readonly MutationRecord[]): Map<Node, MutationRecord[]> {
  const formerParents = new Map(records.flatMap(({ removedNodes, target }) => [...removedNodes].map((node) => [node, target])));
  const groups = new Map<Node, MutationRecord[]>();
  for (const record of records) {
    const { type, target } = record;
    const parent = type === 'childList' ? target : (formerParents.get(target) ?? target.parentNode);
    if (parent === null) continue;
    if (!groups.has(parent)) groups.set(parent, []);
    groups.get(parent)?.push(record);
  }
  return groups;
}

/** The index of the translator's first record, or the length if it has none. It may begin by merging adjacent text nodes. */
function translationStart(records: readonly MutationRecord[]): number {
  if (!records.some(addsTranslation)) return records.length;
  return records.findIndex((record, index) => {
    const merged = records[index + 1]?.removedNodes[0];
    return (
      addsTranslation(record) || (merged instanceof Text && record.target.nodeValue?.startsWith(record.oldValue + merged.data))
    );
  });
}

function splice(children: Node[], removed: NodeList, added: NodeList, before: Node | null): void {
  for (const node of removed) if (children.includes(node)) children.splice(children.indexOf(node), 1);
  children.splice(before !== null && children.includes(before) ? children.indexOf(before) : children.length, 0, ...added);
}

function childrenBefore(parent: Node, records: readonly MutationRecord[]): Node[] {
  const children: Node[] = [...parent.childNodes];
  for (const record of [...records].reverse()) splice(children, record.addedNodes, record.removedNodes, record.nextSibling);
  return children;
}

function reattachTexts(parent: Node, { children, texts }: Original, translation: readonly MutationRecord[]): void {
  for (const child of children) {
    if (!(child instanceof Text) || child.parentNode === parent || texts.has(child)) continue;
    texts.set(child, translation.find(({ target }) => target === child)?.oldValue ?? child.data);
    child.replaceWith(child.data); // in case it was moved into its translation
    child.data = '';
    parent.appendChild(child);
  }
}

/** Moves an element only if the translation has reordered it, because moving it loses the focus. */
function restore(parent: Node, { children, texts }: Original): void {
  for (const child of [...parent.childNodes]) if (child instanceof Text || !children.includes(child)) child.remove();
  for (const [text, data] of texts) text.data ||= data;
  children.forEach((child, index) => {
    const current = parent.childNodes[index] ?? null;
    if (current !== child) parent.insertBefore(child, current);
  });
}
