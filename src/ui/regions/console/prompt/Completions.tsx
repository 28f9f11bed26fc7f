/** Applies Tab completions to the input, and lists the candidates when several match. */
import { type Completion, commonPrefix } from '../../../../console/index.ts';
import { useMessages } from '../../../core/appContext.tsx';
import styles from './Completions.module.css';
import type { EditableLine } from './lineEditing.ts';

/** Completion candidates, valid while the input of session `client` is still `text`. */
export interface CompletionList {
  readonly client: number;
  readonly text: string;
  readonly completion: Completion;
}

/** Inserts the candidates' common prefix. A single candidate is inserted whole, followed by a space. */
export function applyCompletion(line: EditableLine, { from, to, candidates }: Completion): EditableLine {
  const prefix = commonPrefix(candidates);
  if (candidates.length !== 1 && prefix.length <= to - from) return line;
  const rest = line.text.slice(to);
  // No space after a flag's `=` or after a `/`, since the argument continues.
  const gap = candidates.length === 1 && !/[=/]$/.test(prefix) && !rest.startsWith(' ') ? ' ' : '';
  const at = from + prefix.length + gap.length;
  return { text: line.text.slice(0, from) + prefix + gap + rest, from: at, to: at };
}

interface CompletionsProps {
  readonly completion: Completion;
  /** Maximum number of candidates to show. */
  readonly max: number;
  readonly onPick: (candidate: string) => void;
}

/** A live region for screen readers. Candidates can be clicked; keyboard users continue typing. */
export function Completions({ completion: { candidates, labels }, max, onPick }: CompletionsProps) {
  const messages = useMessages().console;
  return (
    <div className={styles.candidates} role="status" aria-label={messages.completions(candidates.length)}>
      {candidates.slice(0, max).map((candidate) => (
        <button
          key={candidate}
          type="button"
          tabIndex={-1}
          className={styles.candidate}
          translate="no"
          onClick={() => onPick(candidate)}
        >
          {candidate}
          {labels?.has(candidate) === true && <span className={styles.alias}> {labels.get(candidate)}</span>}
        </button>
      ))}
      {candidates.length > max && <span className={styles.more}>{messages.more(candidates.length - max)}</span>}
    </div>
  );
}
