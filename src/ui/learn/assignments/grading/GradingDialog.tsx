/** The "Grade submissions" dialog: takes files and links, and shows the progress and the results. */

import { type FormEvent, useState } from 'react';
import { printable, type Rejected, writeCsv } from '../../../../assignments/index.ts';
import { csvRows, formatDocumentError, formatTooSlow } from '../../../../i18n/index.ts';
import { isChunkError } from '../../../../workers/index.ts';
import { Button } from '../../../components/Button.tsx';
import { ChunkError } from '../../../components/ChunkError.tsx';
import { chooseFiles, chooseFolder } from '../../../components/chooseFile.ts';
import controls from '../../../components/controls.module.css';
import { Dialog } from '../../../components/Dialog.tsx';
import { DialogActions } from '../../../components/DialogActions.tsx';
import content from '../../../components/dialogContent.module.css';
import { FrameDownloadNote } from '../../../components/FrameDownloadNote.tsx';
import { UpdatePrompt } from '../../../components/UpdatePrompt.tsx';
import { useSingleFlight } from '../../../core/actions/useSingleFlight.ts';
import { useApp, useMessages } from '../../../core/appContext.tsx';
import { download } from '../../../core/files/downloadFile.ts';
import { useLanguage, useStore } from '../../../core/hooks.ts';
import { safeFileName } from '../../../persistence/importExport/runFile.ts';
import styles from './Grading.module.css';
import type { GradingSession, GradingState } from './gradingSession.ts';
import { openDocuments } from './openDocuments.ts';
import { gradingSessionOf, openGrading, readLinks } from './openGrading.ts';
import { ResultsTable } from './ResultsTable.tsx';

export function GradingDialog() {
  const app = useApp();
  const messages = useMessages();
  const texts = messages.grading;
  const language = useLanguage();
  const session = gradingSessionOf(app);
  const state = useStore(session.store);
  const { received, chosen, assignmentSource, graded, rejected, skipped, progress, failure, cleared } = state;
  const close = () => app.overlay.getState().close('grading');

  function downloadCsv(): void {
    if (chosen === undefined) return;
    const name = safeFileName(texts.csvName(chosen.assignment.title));
    download(`${name}.csv`, writeCsv(csvRows(messages, language, chosen.assignment, graded)));
    session.markSaved();
  }

  return (
    <Dialog title={texts.title} size={82} onClose={close}>
      <div className={styles.content} data-region="grading">
        <p className={content.intro}>{texts.lead}</p>
        <Inputs session={session} />
        <AssignmentChoice session={session} state={state} />
        {assignmentSource !== undefined && <p className={styles.note}>{texts.assignmentSource(printable(assignmentSource))}</p>}
        <div className={styles.row}>
          <Status session={session} state={state} />
        </div>
        {(received.length > 0 || cleared !== undefined) && (
          <DialogActions>
            <Button kind="quiet" onClick={cleared === undefined ? session.clear : session.undoClear}>
              {cleared === undefined ? texts.clear : messages.assignments.undoClear}
            </Button>
            {graded.length > 0 && progress === undefined && failure === undefined && (
              <Button kind="primary" onClick={downloadCsv}>
                {texts.download}
              </Button>
            )}
          </DialogActions>
        )}
        <FrameDownloadNote />
        {chosen !== undefined && graded.length > 0 && <ResultsTable assignment={chosen.assignment} graded={graded} />}
        <NamedInputs id="not-graded" title={texts.notGraded} inputs={rejected} />
        <NamedInputs id="skipped-inputs" title={texts.skipped} inputs={skipped} />
      </div>
    </Dialog>
  );
}

interface NamedInputsProps {
  readonly id: string;
  readonly title: string;
  readonly inputs: readonly Rejected[];
}

function NamedInputs({ id, title, inputs }: NamedInputsProps) {
  const messages = useMessages();
  if (inputs.length === 0) return undefined;
  return (
    <section className={styles.rejected} aria-labelledby={id}>
      <h3 id={id}>{title}</h3>
      <ul>
        {inputs.map(({ source, cause }, i) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: two files may have the same name.
          <li key={i}>
            <b>{printable(source)}:</b> {printable(formatDocumentError(messages, cause))}
          </li>
        ))}
      </ul>
      <UpdatePrompt errors={inputs.map(({ cause }) => cause)} />
    </section>
  );
}

function Inputs({ session }: { readonly session: GradingSession }) {
  const app = useApp();
  const messages = useMessages();
  const texts = messages.grading;
  const [links, setLinks] = useState('');
  const [hasNoLinks, setHasNoLinks] = useState(false);
  const once = useSingleFlight();

  const addFiles = (files: readonly File[]) => void openDocuments(app, files).catch(app.actions.reportChunkError);

  function submit(event: FormEvent): void {
    event.preventDefault();
    once(links, addLinks).catch(app.actions.reportChunkError);
  }

  async function addLinks(): Promise<void> {
    const received = await readLinks(session, links, messages);
    const isLinkless = received.every(({ read }) => !read.ok && (read.error.code === 'foreign' || read.error.code === 'empty'));
    setHasNoLinks(isLinkless);
    if (isLinkless) return;
    setLinks('');
    await openGrading(app, { received });
  }

  return (
    <form className={styles.row} onSubmit={submit}>
      <Button onClick={() => chooseFiles(addFiles)}>{texts.choose}</Button>
      <Button onClick={() => chooseFolder(addFiles)}>{texts.chooseFolder}</Button>
      <textarea
        rows={1}
        aria-label={texts.links}
        placeholder={texts.links}
        spellCheck={false}
        value={links}
        onChange={(event) => setLinks(event.target.value)}
      />
      <button type="submit" className={controls.button}>
        {texts.addLinks}
      </button>
      {hasNoLinks && <p role="alert">{texts.noLinks}</p>}
    </form>
  );
}

interface StateProps {
  readonly session: GradingSession;
  readonly state: GradingState;
}

function AssignmentChoice({ session, state: { candidates, chosen } }: StateProps) {
  const texts = useMessages().grading;
  if (chosen === undefined) return undefined;
  const choose = (digest: string) => session.choose((candidates.find((each) => each.digest === digest) ?? chosen).assignment);
  return (
    <label className={styles.row}>
      {texts.assignment}
      <select value={chosen.digest} onChange={(event) => choose(event.target.value)}>
        {candidates.map(({ assignment, digest, submissions }) => (
          <option key={digest} value={digest}>
            {texts.assignmentOption(printable(assignment.title) || texts.untitled, digest.slice(0, 6), submissions)}
          </option>
        ))}
      </select>
    </label>
  );
}

function Status({ session, state: { received, chosen, graded, rejected, reading, progress, failure } }: StateProps) {
  const messages = useMessages();
  const texts = messages.grading;
  const submissions = received.flatMap(({ read }) => (read.ok && read.value.type === 'submission' ? read.value.submission : []));
  const [first] = submissions;
  let text = '';
  if (reading > 0) text = texts.reading;
  else if (failure !== undefined) text = texts.failed(failure);
  else if (chosen === undefined && first !== undefined)
    text = texts.needsAssignment(submissions.length, printable(first.title) || texts.untitled);
  else if (received.length > 0 && progress === undefined)
    text = [texts.summary(graded.length, rejected.length), ...formatTooSlow(messages, graded)].join(' ');
  return (
    <div className={styles.status}>
      {progress !== undefined && (
        <label>
          {texts.progress(progress.done, progress.count)} <progress value={progress.done} max={progress.count} />
        </label>
      )}
      {isChunkError(failure) ? <ChunkError /> : <span role="status">{text}</span>}
      {failure !== undefined && <Button onClick={session.retry}>{texts.retry}</Button>}
    </div>
  );
}
