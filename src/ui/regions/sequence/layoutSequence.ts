/** Lays out the sequence diagram in the form that its input asks for, for the screen and the exports alike. */
import { layoutDiagram } from './layout/layoutDiagram.ts';
import type { Diagram, DiagramInput } from './layout/primitives.ts';
import { layoutExchange } from './plain/layoutExchange.ts';

export function layoutSequence(input: DiagramInput): Diagram {
  return input.exchange === undefined ? layoutDiagram(input) : layoutExchange(input, input.exchange);
}
