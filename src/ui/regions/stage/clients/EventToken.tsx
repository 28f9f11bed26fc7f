/** A watch event as a token in the colour of its entry's term. */
import { termHue } from '../../../core/theme/termHue.ts';
import { round } from '../geometry/svgPaths.ts';
import styles from './Card.module.css';
import type { PlacedToken } from './tokenPlace.ts';

/** React's types lack this attribute for SVG. */
export const UNTRANSLATED = { translate: 'no' };

export function EventToken({ token, term }: { readonly token: PlacedToken; readonly term: number }) {
  const { x, y, width, height, text, fontSize } = token;
  return (
    // biome-ignore lint/a11y/noAriaHiddenOnFocusable: a group cannot take the focus, and the list of changes tells the event
    <g className={styles.token} data-event-token data-hue={termHue(term)} aria-hidden="true">
      <rect x={round(x)} y={round(y)} width={round(width)} height={round(height)} rx={round(height / 2)} />
      {text !== '' && (
        <text x={round(x + width / 2)} y={round(y + height / 2 + 0.36 * fontSize)} fontSize={fontSize} {...UNTRANSLATED}>
          {text}
        </text>
      )}
    </g>
  );
}
