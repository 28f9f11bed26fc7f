/** Helpers that build and inspect just-bash's syntax tree. */
import type { CommandNode, PipelineNode, ScriptNode, SimpleCommandNode, StatementNode, WordNode } from 'just-bash';

export type Redirection = SimpleCommandNode['redirections'][number];
export type VariableAssignment = SimpleCommandNode['assignments'][number];

/** The node types that the rewriting passes distinguish. */
export type TreeNode =
  | ScriptNode
  | StatementNode
  | PipelineNode
  | CommandNode
  | { readonly type: 'CommandSubstitution' | 'ProcessSubstitution'; readonly body: ScriptNode }
  | { readonly type: 'ParameterExpansion'; parameter: string; readonly operation: object | null }
  | { readonly type: 'ArithVariable'; readonly name: string }
  | { readonly type: 'ArithmeticExpression'; originalText?: string }
  | VariableAssignment
  | { readonly type: 'BraceExpansion'; items: BraceItem[] };

export type BraceItem = Extract<WordNode['parts'][number], { readonly type: 'BraceExpansion' }>['items'][number];

export function isNode(value: unknown): value is TreeNode {
  return typeof value === 'object' && value !== null && 'type' in value;
}

/** The text of a word without expansions; undefined for any other. */
export function literalOf(given: WordNode | null | undefined): string | undefined {
  let text = '';
  const add = (parts: WordNode['parts']): boolean =>
    parts.every((part) => {
      if (part.type === 'DoubleQuoted') return add(part.parts);
      if (part.type !== 'Literal' && part.type !== 'SingleQuoted' && part.type !== 'Escaped') return false;
      text += part.value;
      return true;
    });
  return given != null && add(given.parts) ? text : undefined;
}

/** The words of a command, with `?` for each one that has expansions. */
export function wordsOf({ name, args }: SimpleCommandNode): string[] {
  return [name, ...args].map((each) => literalOf(each) ?? '?');
}

export function word(value: string): WordNode {
  return { type: 'Word', parts: [{ type: 'Literal', value }] };
}

/** `$?`. */
export function lastStatus(): WordNode {
  return { type: 'Word', parts: [{ type: 'ParameterExpansion', parameter: '?', operation: null }] };
}

export function command(name: string, ...args: readonly string[]): SimpleCommandNode {
  return { type: 'SimpleCommand', assignments: [], name: word(name), args: args.map(word), redirections: [] };
}

/** A command that only sets variables. */
export function assign(assignments: VariableAssignment[]): SimpleCommandNode {
  return { ...command(''), name: null, assignments };
}

export function pipeline(...commands: CommandNode[]): PipelineNode {
  return { type: 'Pipeline', commands, negated: false };
}

/** @param operators between the pipelines; without them there is one */
export function statement(pipelines: PipelineNode | PipelineNode[], operators: StatementNode['operators'] = []): StatementNode {
  return { type: 'Statement', pipelines: [pipelines].flat(), operators, background: false };
}

/** The name of a statement's first command. */
export function firstCommandName({ pipelines }: StatementNode): string | undefined {
  const first = pipelines[0]?.commands[0];
  return first?.type === 'SimpleCommand' ? literalOf(first.name) : undefined;
}

/** Whether a statement defines a function. */
export function isDefinition({ pipelines }: StatementNode): boolean {
  return pipelines[0]?.commands[0]?.type === 'FunctionDef';
}

/** The source text of the functions that the statements define, by name. */
export function sourcesIn(statements: readonly StatementNode[]): ReadonlyMap<string, string> {
  return new Map(
    statements.flatMap(({ pipelines, sourceText = '' }) => {
      const first = pipelines[0]?.commands[0];
      return first?.type === 'FunctionDef' ? [[first.name, sourceText] as const] : [];
    }),
  );
}

/** The command name, if the statement is a single word. */
export function nameOf(statement: StatementNode | undefined): string | undefined {
  const [command, ...others] = (statement?.pipelines ?? []).flatMap(({ commands }) => commands);
  return command?.type === 'SimpleCommand' && others.length === 0 && command.args.length === 0
    ? literalOf(command.name)
    : undefined;
}

/** A node's line number, from 1. */
export function lineOf(node: unknown): number {
  let line = 0;
  const visit = (value: unknown): void => {
    if (line > 0) return;
    if (Array.isArray(value)) value.forEach(visit);
    else if (typeof value === 'object' && value !== null) {
      if ('line' in value && typeof value.line === 'number') line = value.line;
      else Object.values(value).forEach(visit);
    }
  };
  visit(node);
  return Math.max(1, line);
}
