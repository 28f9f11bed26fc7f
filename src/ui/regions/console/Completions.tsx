/** Applies Tab completions to the input, and lists the candidates when several match. */
import { type Completion, commonPrefix } from '../../../console/index.ts';
import { useWords } from '../../core/appContext.tsx';
import type { Line } from './lineEditing.ts';
import styles from './Completions.module.css';

/** Completion candidates, valid while the input of session `client` is still `text`. */
export interface Offer {
  readonly client: number;
  readonly text: string;
  readonly completion: Completion;
}

/** Inserts the candidates' common prefix. A single candidate is inserted whole, followed by a space. */
export function applyCompletion(line: Line, { from, to, candidates }: Completion): Line {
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
export function Offers({ completion: { candidates, called }, max, onPick }: CompletionsProps) {
  const words = useWords().console;
  return (
    <div className={styles.offers} role="status" aria-label={words.offers(candidates.length)}>
      {candidates.slice(0, max).map((candidate) => (
        <button key={candidate} type="button" tabIndex={-1} className={styles.offer} onClick={() => onPick(candidate)}>
          {candidate}
          {called?.has(candidate) === true && <span className={styles.alias}> {called.get(candidate)}</span>}
        </button>
      ))}
      {candidates.length > max && <span className={styles.more}>{words.more(candidates.length - max)}</span>}
    </div>
  );
}
