/** The button that returns to where the last link to a cause was followed. */
import type { ReactNode } from 'react';

/** Renders nothing until a link has been followed. */
export function WhyBack(): ReactNode {
  return null;
}
