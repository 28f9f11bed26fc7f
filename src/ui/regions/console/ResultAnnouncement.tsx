/** Tells screen readers how a command ended while the console is collapsed. When it is open, the scrollback is the live region. */
import { useState } from 'react';
import { isLogOrProgressLine, type SessionState } from '../../../console/index.ts';

/** The command and the start of its output. */
const MAX_LINES = 4;

export function ResultAnnouncement({ session: { finished, lines } }: { readonly session: SessionState }) {
  const command = finished.at(-1)?.command;
  const [commandAtMount] = useState(command);
  const texts = lines.flatMap((line) => (line.command === command && 'text' in line ? line.text : []));
  const result = texts.filter((text) => text !== '' && !isLogOrProgressLine(text)).slice(0, MAX_LINES);
  return (
    <p className="visually-hidden" aria-live="polite" translate="no">
      {command !== commandAtMount && <span key={command}>{result.join('\n')}</span>}
    </p>
  );
}
