/**
 * The panel at the left of the player: the ways to start a lesson, or one draft. It is outside the layout, which a new run
 * remounts.
 */
import { useEffect, useMemo, useState } from 'react';
import { Button, CloseButton } from '../../components/Button.tsx';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useIsOperatorView } from '../../core/disclosureContext.tsx';
import { useArrangement } from '../../core/hooks.ts';
import { documentUrl } from '../../core/hosting/thisCopy.ts';
import type { OverlayProps } from '../../core/stores/overlay.ts';
import { DraftEditor } from './DraftEditor.tsx';
import styles from './LessonEditor.module.css';
import { listDrafts } from './lessonDrafts.ts';
import { type EditorTools, loadEditorTools } from './loadEditorTools.ts';
import { StartChoices } from './StartChoices.tsx';

export function LessonEditor({ draftId, lessonId, cursor, remarks = [] }: OverlayProps['lessonEditor']) {
  const { actions, overlay } = useApp();
  const { lessonEditor: texts } = useMessages();
  const { open, close } = overlay.getState();
  const [tools, setTools] = useState<EditorTools>();
  const draft = useMemo(
    () => listDrafts().find((each) => each.id === draftId || (lessonId && each.lessonId === lessonId)),
    [draftId, lessonId],
  );
  const isInTheWay = [useIsOperatorView(), useArrangement(({ isProjected }) => isProjected)].includes(true);
  useEffect(() => {
    if (isInTheWay) return close('lessonEditor');
    loadEditorTools().then(setTools, () => {
      close('lessonEditor');
      actions.reportChunkError();
    });
  }, [isInTheWay, actions, close]);

  return (
    <aside className={styles.panel} aria-label={texts.title} data-region="lessonEditor">
      <div className={styles.row}>
        <h2>{texts.title}</h2>
        {draft && (
          <Button kind="quiet" onClick={() => open('lessonEditor', {})}>
            {texts.allDrafts}
          </Button>
        )}
        <a href={documentUrl(texts.guideUrl)} target="_blank" rel="noreferrer">
          {texts.guide}
        </a>
        <CloseButton label={texts.close} title={texts.close} onClick={() => close('lessonEditor')} />
      </div>
      {tools === undefined ? (
        <p className={styles.status} role="status">
          {texts.loading}
        </p>
      ) : draft === undefined ? (
        <StartChoices tools={tools} />
      ) : (
        <DraftEditor key={draft.id} tools={tools} initial={draft} cursor={cursor} remarks={remarks} />
      )}
    </aside>
  );
}
