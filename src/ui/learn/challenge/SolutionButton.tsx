/** A button that opens the solution of a lesson's challenge in a dialog. */
import { useState } from 'react';
import { createPortal } from 'react-dom';
import { type BilingualText, loadSolution } from '../../../lessons/index.ts';
import { Button } from '../../components/Button.tsx';
import { Dialog } from '../../components/Dialog.tsx';
import content from '../../components/dialogContent.module.css';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useLanguage } from '../../core/hooks.ts';
import { InlineMarkup } from '../../regions/annotations/InlineMarkup.tsx';
import styles from './RunbookButton.module.css';

export function SolutionButton({ lessonId }: { readonly lessonId: string }) {
  const { actions } = useApp();
  const texts = useMessages().challenge;
  const language = useLanguage();
  const [solution, setSolution] = useState<BilingualText>();
  const open = () => void loadSolution(lessonId).then(setSolution, actions.reportChunkError);
  return (
    <>
      <Button data-action="solution" aria-haspopup="dialog" onClick={open}>
        {texts.solution}
      </Button>
      {/* The portal keeps the banner's styles out of the dialog. */}
      {solution &&
        createPortal(
          <Dialog title={texts.solution} size={36} onClose={() => setSolution(undefined)}>
            <p className={content.intro}>{texts.solutionIntro}</p>
            <p className={styles.runbook}>
              <InlineMarkup>{solution[language]}</InlineMarkup>
            </p>
          </Dialog>,
          document.body,
        )}
    </>
  );
}
