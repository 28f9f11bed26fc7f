/** A button that opens a challenge's runbook in a dialog: "On a real cluster", or with the hints before it, "Solution". */

import { useState } from 'react';
import { createPortal } from 'react-dom';
import { type Challenge, commandBlocksOf } from '../../../lessons/index.ts';
import { Button } from '../../components/Button.tsx';
import { copyTextToClipboard } from '../../components/copyToClipboard.ts';
import { Dialog } from '../../components/Dialog.tsx';
import content from '../../components/dialogContent.module.css';
import { useMessages } from '../../core/appContext.tsx';
import { useLanguage } from '../../core/hooks.ts';
import { useKeptState } from '../../core/keptState.ts';
import { InlineMarkup } from '../../regions/annotations/InlineMarkup.tsx';
import styles from './RunbookButton.module.css';

/** A backslash that continues a line stays with the word before it. */
const BETWEEN_WORDS = /(\s+)(?!\\)/;

interface RunbookProps {
  readonly runbook: NonNullable<Challenge['runbook']>;
}

interface RunbookButtonProps extends RunbookProps {
  readonly isPrimary: boolean;
  /** The drill's hints, whose commands solve it when typed in order. They make the dialog its solution. */
  readonly hints?: Challenge['hints'];
}

export function RunbookButton({ runbook, isPrimary, hints }: RunbookButtonProps) {
  const texts = useMessages().challenge;
  const label = hints && texts.solution;
  const title = label ?? texts.runbook.title;
  const [isOpen, setOpen] = useKeptState(`runbook.isOpen ${label}`, false);
  return (
    <>
      <Button kind={isPrimary ? 'primary' : undefined} data-action="runbook" aria-haspopup="dialog" onClick={() => setOpen(true)}>
        {title}
      </Button>
      {/* The portal keeps the banner's styles out of the dialog. */}
      {isOpen &&
        createPortal(
          <Dialog title={title} size={62} onClose={() => setOpen(false)}>
            <div className={styles.runbook}>
              {hints && <ConsoleSteps hints={hints} />}
              <RunbookContent runbook={runbook} stepsTitle={hints ? texts.runbook.title : texts.runbook.steps} />
            </div>
          </Dialog>,
          document.body,
        )}
    </>
  );
}

function ConsoleSteps({ hints }: Pick<Challenge, 'hints'>) {
  const texts = useMessages().challenge;
  const language = useLanguage();
  return (
    <>
      <h3>{texts.inThisConsole}</h3>
      <p className={content.intro}>{texts.solutionIntro}</p>
      <ol>
        {hints.map((hint) => (
          <li key={hint.en}>
            {/* The prompt is behind the dialog, so the commands are plain code. */}
            <InlineMarkup>{hint[language].replaceAll('`{prompt}', '`')}</InlineMarkup>
          </li>
        ))}
      </ol>
    </>
  );
}

function RunbookContent({ runbook: { clues, steps, guide }, stepsTitle }: RunbookProps & { readonly stepsTitle: string }) {
  const texts = useMessages().challenge.runbook;
  const language = useLanguage();
  const [copied, setCopied] = useState<string>();
  return (
    <>
      {clues.length > 0 && (
        <>
          <h3>{texts.clues}</h3>
          <ul>
            {[...clues.entries()].map(([position, clue]) => (
              <li key={position}>
                <InlineMarkup>{clue[language]}</InlineMarkup>
              </li>
            ))}
          </ul>
        </>
      )}
      <h3>{stepsTitle}</h3>
      <p className={content.intro}>
        <InlineMarkup>{texts.adapt}</InlineMarkup>
      </p>
      <ol>
        {[...steps.entries()].map(([position, { text, warning, commands }]) => (
          <li key={position}>
            <InlineMarkup>{text[language]}</InlineMarkup>
            {warning && (
              <p className={styles.warning}>
                <b>{texts.warning}</b> <InlineMarkup>{warning[language]}</InlineMarkup>
              </p>
            )}
            {[...(commands ? commandBlocksOf(commands) : []).entries()].map(([i, { place, lines }]) => (
              <div key={i} className={styles.commands}>
                {place && <b className={styles.place}>{place}</b>}
                <pre translate="no">
                  {[...lines.split(BETWEEN_WORDS).entries()].map(([j, part]) => (j % 2 === 0 ? <span key={j}>{part}</span> : part))}
                </pre>
                <Button
                  title={texts.copyStep(position + 1)}
                  onClick={() =>
                    void copyTextToClipboard(lines).then((isDone) => setCopied(isDone ? `${position}.${i}` : undefined))
                  }
                >
                  <span aria-live="polite">{copied === `${position}.${i}` ? texts.copied : texts.copy}</span>
                </Button>
              </div>
            ))}
          </li>
        ))}
      </ol>
      {guide && (
        <p className={content.note}>
          {texts.guide}{' '}
          <a href={guide} target="_blank" rel="noreferrer">
            {guide}
          </a>
        </p>
      )}
    </>
  );
}
