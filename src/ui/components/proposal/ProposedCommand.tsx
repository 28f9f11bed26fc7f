/** A command that the page proposes: a button that writes it into the prompt. Where there is no prompt, it is plain code. */
import { createContext, type KeyboardEvent, type ReactNode, useContext } from 'react';
import { partsOf, type RichText } from '../../../i18n/index.ts';
import { useMessages } from '../../core/appContext.tsx';
import { isolateBidiControls } from '../isolateBidiControls.tsx';
import { Words } from '../Words.tsx';
import styles from './ProposedCommand.module.css';

/** Writes a line into the prompt. Undefined: the page has none. */
export const FillPromptContext = createContext<((line: string) => void) | undefined>(undefined);

interface ProposedCommandProps {
  readonly line: string;
  /** Shown instead of the line. */
  readonly label?: string;
  /** False: the arrow keys reach it from another proposal of its log or toolbar. */
  readonly isTabStop?: boolean;
  readonly opensTxnForm?: boolean;
}

export function ProposedCommand({ line, label = line, isTabStop = true, opensTxnForm = line === 'txn…' }: ProposedCommandProps) {
  const fill = useContext(FillPromptContext);
  const messages = useMessages();
  if (fill === undefined) return <code translate="no">{isolateBidiControls(label)}</code>;
  return (
    <button
      type="button"
      className={styles.command}
      translate="no"
      data-proposal
      title={opensTxnForm ? messages.txnForm.open : messages.console.fillPrompt(line)}
      tabIndex={isTabStop ? undefined : -1}
      onKeyDown={moveAmongProposals}
      onClick={(event) => {
        // A click on a line of the scrollback would select its request.
        event.stopPropagation();
        fill(line);
      }}
    >
      {isolateBidiControls(label)}
    </button>
  );
}

/** @param tabStopCount how many of the proposals are in the tab order, from the first; by default all */
export function TextWithProposals({ text, tabStopCount }: { readonly text: RichText; readonly tabStopCount?: number }) {
  const parts = partsOf(text);
  const tabStops = parts.filter((part) => typeof part !== 'string').slice(0, tabStopCount);
  return parts.map((part, i) => {
    if (typeof part === 'string') {
      const start = typeof parts[i - 1] === 'object' ? closingPunctuation(part).length : 0;
      // biome-ignore lint/suspicious/noArrayIndexKey: the parts never move, and two can have the same text
      return <Words key={i}>{part.slice(start)}</Words>;
    }
    const next = parts[i + 1];
    return (
      // biome-ignore lint/suspicious/noArrayIndexKey: the parts never move, and a command may be proposed twice
      <Punctuated key={i} punctuation={typeof next === 'string' ? closingPunctuation(next) : ''}>
        <ProposedCommand {...part} isTabStop={tabStops.includes(part)} />
      </Punctuated>
    );
  });
}

/** The marks at the start of a text that must not begin a line. */
export function closingPunctuation(text = ''): string {
  return /^[，。：；、？！）”.,:;?!)]{1,2}/.exec(text)?.[0] ?? '';
}

/** Keeps a command and the punctuation after it on one line, because browsers may break a line after any button. */
export function Punctuated({ punctuation, children }: { readonly punctuation: string; readonly children: ReactNode }) {
  // Without a prompt, the command is plain code, which has to wrap.
  const isButton = useContext(FillPromptContext) !== undefined;
  return (
    <span className={isButton && punctuation !== '' ? styles.punctuated : undefined}>
      {children}
      {punctuation}
    </span>
  );
}

function moveAmongProposals(event: KeyboardEvent<HTMLElement>): void {
  const group = event.currentTarget.closest('[role="log"], [role="toolbar"]');
  if (group === null || event.altKey || event.metaKey || (event.key !== 'ArrowLeft' && event.key !== 'ArrowRight')) return;
  const proposals = [...group.querySelectorAll<HTMLElement>('[data-proposal]')];
  proposals[proposals.indexOf(event.currentTarget) + (event.key === 'ArrowLeft' ? -1 : 1)]?.focus();
  event.preventDefault();
}
