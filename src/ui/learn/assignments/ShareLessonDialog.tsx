/** The dialog that offers a teacher's lesson as one HTML file, as a link, and for homework. */

import { useMemo } from 'react';
import { digestOf, documentOfLesson, type OwnLesson, writeDocumentFile } from '../../../assignments/index.ts';
import { formatDocumentError } from '../../../i18n/index.ts';
import { Button } from '../../components/Button.tsx';
import { Dialog } from '../../components/Dialog.tsx';
import { DialogActions } from '../../components/DialogActions.tsx';
import content from '../../components/dialogContent.module.css';
import { SingleFileOffer } from '../../components/SingleFileOffer.tsx';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useDisclosure } from '../../core/disclosureContext.tsx';
import { useLanguage } from '../../core/hooks.ts';
import { safeFileName } from '../../persistence/importExport/runFile.ts';
import { loadDraft, saveDraft } from '../../persistence/storedDraft.ts';
import { ownLessons } from '../../persistence/storedLessons.ts';
import { lastGoodVersion } from '../editor/playPreview.ts';
import styles from './Assignments.module.css';
import { DocumentExport } from './DocumentExport.tsx';

export interface ShareLessonProps {
  readonly lesson: OwnLesson;
  /** Its draft has errors, so this is an earlier version. */
  readonly hasErrors?: boolean;
  /** Given if it stands in for the dialog that shares the run. */
  readonly onShareRun?: () => void;
}

/** The editor's preview of a version with errors is never shared, not even as a run. */
export function ShareLessonDialog(props: ShareLessonProps) {
  const { share, lessonEditor } = useMessages();
  const { title } = props.lesson;
  const close = useCloseShare();
  const language = useLanguage();
  const good = lastGoodVersion(props.lesson);
  if (good !== undefined) return good === props.lesson ? <LessonOffer {...props} /> : <LessonOffer lesson={good} hasErrors />;
  return (
    <Dialog title={share.lesson.title(title[language])} size="text" onClose={close}>
      <p className={styles.content}>{lessonEditor.noGoodVersion}</p>
    </Dialog>
  );
}

/** The dialog opens as either overlay. */
function useCloseShare(): () => void {
  const { overlay } = useApp();
  return () => overlay.getState().close('share' in overlay.getState().opened ? 'share' : 'shareLesson');
}

function LessonOffer({ lesson, hasErrors, onShareRun }: ShareLessonProps) {
  const messages = useMessages();
  const texts = messages.share.lesson;
  const { open } = useApp().overlay.getState();
  const close = useCloseShare();
  const { internals } = useDisclosure();
  const title = lesson.title[useLanguage()];
  const shared = useMemo(() => documentOfLesson(lesson), [lesson]);
  const file = useMemo(() => writeDocumentFile(shared), [shared]);
  const otherVersion = useMemo(
    () => ownLessons.all().find((each) => each.id === lesson.id && digestOf(documentOfLesson(each)) !== digestOf(shared)),
    [lesson, shared],
  );

  function addToHomework(version: OwnLesson): void {
    const { picks } = loadDraft();
    const withId = (ids: readonly string[]) => [...new Set([...ids, version.id])];
    ownLessons.put(version);
    saveDraft({
      picks: { ...picks, lesson: withId(picks.lesson), ...(version.challenge && { challenge: withId(picks.challenge) }) },
    });
    open('assignments');
  }

  return (
    <Dialog title={texts.title(title)} size="page" onClose={close}>
      <div className={styles.content}>
        {file.ok ? (
          <>
            <p className={hasErrors ? styles.warning : content.intro}>{hasErrors ? texts.lastGood : texts.intro}</p>
            <SingleFileOffer name={safeFileName(title) || 'lesson'} assignment={shared} />
            <p className={content.intro}>{texts.jsonFile}</p>
            <DocumentExport content={shared} title={title} />
          </>
        ) : (
          <p className={styles.warning}>{formatDocumentError(messages, file.error)}</p>
        )}
        {otherVersion && <p className={styles.warning}>{texts.otherVersion}</p>}
        <DialogActions>
          {onShareRun && (
            <Button kind="quiet" onClick={onShareRun}>
              {texts.shareRun}
            </Button>
          )}
          {onShareRun && internals && (
            <Button kind="quiet" onClick={() => open('imageExport')}>
              {messages.share.exportImage}
            </Button>
          )}
          {otherVersion && <Button onClick={() => addToHomework(otherVersion)}>{texts.addStored}</Button>}
          {file.ok && (
            <Button onClick={() => addToHomework(lesson)}>{otherVersion ? texts.replaceStored : texts.addToHomework}</Button>
          )}
        </DialogActions>
      </div>
    </Dialog>
  );
}
