/** Renders text as an SVG QR code. It is black on white in every theme, so that any phone can scan it. */
import { encode } from 'uqr';
import styles from './ShareDialog.module.css';

/** @param text ASCII, at most `MAX_QR_LENGTH` characters (`shareLink.ts`) */
export function QrCode({ text, label }: { readonly text: string; readonly label: string }) {
  const { data, size } = encode(text, { ecc: 'L', border: 4 });
  const path = data.flatMap((row, y) => runsIn(row).map(([x, width]) => `M${x} ${y}h${width}v1h-${width}z`)).join('');
  return (
    <svg className={styles.code} viewBox={`0 0 ${size} ${size}`} role="img" aria-label={label} shapeRendering="crispEdges">
      <rect width={size} height={size} fill="#fff" />
      <path d={path} fill="#000" />
    </svg>
  );
}

/** The runs of adjacent dark modules in a row, as [start, length]. */
function runsIn(row: readonly boolean[]): (readonly [number, number])[] {
  const runs: (readonly [number, number])[] = [];
  for (let x = 0; x < row.length; x++) {
    const from = x;
    while (row[x] === true) x++;
    if (x > from) runs.push([from, x - from]);
  }
  return runs;
}
