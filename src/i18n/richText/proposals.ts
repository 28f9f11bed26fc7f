/** Messages that propose commands. They are lists of parts and are never parsed, so a user's text cannot become markup. */

/** A command that the page offers to write into the prompt. */
export interface CommandProposal {
  readonly line: string;
  /** A shorter text for its button. */
  readonly label: string;
}

export type RichText = string | readonly (string | CommandProposal)[];

/** @param line a complete command, with its arguments quoted for the shell */
export function propose(line: string): RichText {
  return proposeAs(line, line);
}

export function proposeAs(label: string, line: string): RichText {
  return [{ line, label }];
}

/** The tag for a template that contains proposals. */
export function rich(strings: TemplateStringsArray, ...values: readonly RichText[]): RichText {
  return strings.flatMap((text, at) => [text, ...partsOf(values[at] ?? '')]);
}

/** Empty texts are left out. */
export function joinRich(texts: readonly RichText[], separator: string): RichText {
  return texts.filter((text) => text.length > 0).flatMap((text, at) => [at === 0 ? '' : separator, ...partsOf(text)]);
}

export function partsOf(text: RichText): readonly (string | CommandProposal)[] {
  return typeof text === 'string' ? [text] : text;
}

export function toPlainText(text: RichText): string {
  return partsOf(text)
    .map((part) => (typeof part === 'string' ? part : part.line))
    .join('');
}
