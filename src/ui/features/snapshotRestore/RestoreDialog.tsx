/**
 * The snapshot restore dialog: summarizes a snapshot file and asks for the cluster size and options, or explains why the file is
 * invalid.
 */

import { useEffect, useId, useRef, useState } from 'react';
import { memberName, utf8Decode } from '../../../base/index.ts';
import type { Messages } from '../../../i18n/index.ts';
import { membersToRestore, restoreFaults } from '../../../view/index.ts';
import { readRestoreOptions, type SnapshotSummary } from '../../../workers/index.ts';
import { Button, SubmitButton } from '../../components/Button.tsx';
import { chooseFile } from '../../components/chooseFile.ts';
import { Dialog } from '../../components/Dialog.tsx';
import { DialogActions } from '../../components/DialogActions.tsx';
import notice from '../../components/dialogContent.module.css';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { carrySessions } from '../../core/consoles/carriedSessions.ts';
import { useDisclosure } from '../../core/disclosureContext.tsx';
import { CLUSTER_SIZES } from '../../core/format/clusterSizes.ts';
import { useRun, useTimedFrame } from '../../core/hooks.ts';
import { useHistoryQuery } from '../../core/playhead/useHistoryQuery.ts';
import { backupOf } from '../../core/run/backup.ts';
import { isDrill } from '../../core/run/drill.ts';
import { useSlots } from '../../core/slots.ts';
import type { OverlayProps, SnapshotFile, SnapshotOpenError } from '../../core/stores/overlay.ts';
import { Field } from '../../regions/panels/inspector/parts/parts.tsx';
import { replaceRun } from '../../session/replaceRun.ts';
import styles from './RestoreDialog.module.css';

export function RestoreDialog({ file: snapshotFile }: OverlayProps['restore']) {
  const { overlay } = useApp();
  const labels = useMessages().snapshotRestore;
  const content = useRef<HTMLDivElement>(null);
  // Focus the primary button; a modal dialog would focus its first control.
  // biome-ignore lint/correctness/useExhaustiveDependencies: runs again for each file
  useEffect(() => content.current?.closest('dialog')?.querySelector<HTMLElement>('[data-kind="primary"]')?.focus(), [snapshotFile]);
  const dismiss = () => overlay.getState().close('restore');
  return (
    <Dialog title={(snapshotFile.outcome.ok ? labels.title : labels.refused)(snapshotFile.name)} size="text" onClose={dismiss}>
      <div ref={content}>
        {snapshotFile.outcome.ok && (
          <RestoreForm
            key={`${snapshotFile.outcome.value.token} ${snapshotFile.initialCluster}`}
            snapshotFile={snapshotFile}
            store={snapshotFile.outcome.value}
            onDone={dismiss}
          />
        )}
        {!snapshotFile.outcome.ok && <InvalidFile fileError={snapshotFile.outcome.error} />}
      </div>
    </Dialog>
  );
}

function RestoreForm({
  snapshotFile,
  store,
  onDone,
}: {
  readonly snapshotFile: SnapshotFile;
  readonly store: SnapshotSummary;
  readonly onDone: () => void;
}) {
  const messages = useMessages();
  const app = useApp();
  const run = useRun();
  const formId = useId();
  const isWithinRun = isDrill(run) || store.file === backupOf(run);
  const { internals } = useDisclosure();
  const [listedMembers] = useState(() => membersToRestore(run.frame(), run.scenario, snapshotFile.initialCluster));
  const [members, setMembers] = useState(listedMembers.length);
  const ordinals = isWithinRun ? listedMembers : Array.from({ length: members }, (_, i) => i + 1);
  const destroyed = ordinals.find((ordinal) => isWithinRun && run.frame().members[ordinal - 1]?.isDestroyed);
  const first = memberName(ordinals[0]);
  const [bump, setBump] = useState(snapshotFile.bump === '0' ? '' : snapshotFile.bump);
  const [marksCompacted, setMarksCompacted] = useState(snapshotFile.bump !== '0');
  const bumpInput = useRef<HTMLInputElement>(null);
  const options = readRestoreOptions(bump.trim(), marksCompacted, store.revision);
  const labels = messages.snapshotRestore;
  const urls = ordinals.map((ordinal) => `${memberName(ordinal)}=http://${memberName(ordinal)}:2380`).join(',');
  const flags = `${bump.trim() === '' ? '' : ` \\\n  --bump-revision=${bump.trim()}`}${marksCompacted ? ' \\\n  --mark-compacted' : ''}`;
  return (
    <form
      id={formId}
      onSubmit={(event) => {
        event.preventDefault();
        if (!options.ok) {
          bumpInput.current?.focus();
          return;
        }
        if (destroyed !== undefined) return;
        onDone();
        const restore = { snapshot: store.file, members: listedMembers, bumpRevision: options.value.bumpRevision };
        if (isWithinRun)
          app.actions.scheduleFaults(
            (target) => target.actAll(restoreFaults(target.frame(), target.scenario, restore), 'user'),
            ({ snapshotRestore }) => snapshotRestore.doneWithinRun(snapshotFile.name),
          );
        else {
          const restored = app.runs.getState().start(members, { snapshot: store.file, options: options.value });
          const sessions = app.sessions(run);
          replaceRun(app, {
            run: restored,
            sessions: sessions && carrySessions(run, restored, sessions),
            toast: ({ chrome }) => chrome.restored(snapshotFile.name),
          });
        }
      }}
    >
      <p className={notice.intro}>{isWithinRun ? labels.leadWithinRun(listedMembers.map(memberName)) : labels.lead}</p>
      <dl className={styles.facts}>
        <Field name={labels.revision}>
          {store.revision}
          {store.compactRevision > 0 && <small> {labels.compacted(store.compactRevision)}</small>}
        </Field>
        <Field name={labels.keys}>{store.keyCount}</Field>
        <Field name={labels.leases}>{store.leaseCount}</Field>
        <Field name={labels.size}>{labels.bytes(snapshotFile.size)}</Field>
      </dl>
      {internals && <LostWrites fileId={store.fileId} />}
      {store.hasAuth && <p className={notice.note}>{labels.auth}</p>}
      {!isWithinRun && (
        <fieldset className={styles.sizes}>
          <legend>{labels.members}</legend>
          {[...new Set([...CLUSTER_SIZES, listedMembers.length])].sort().map((size) => (
            <label key={size} className={styles.size}>
              <input type="radio" name="members" value={size} checked={size === members} onChange={() => setMembers(size)} />
              {size}
            </label>
          ))}
        </fieldset>
      )}
      <div className={styles.option}>
        <label htmlFor="restore-bump">{labels.bump}</label>
        <input
          ref={bumpInput}
          id="restore-bump"
          className={styles.number}
          inputMode="numeric"
          autoComplete="off"
          placeholder="0"
          value={bump}
          aria-describedby="restore-bump-why restore-refusal"
          aria-invalid={!options.ok}
          onChange={(event) => setBump(event.target.value)}
        />
        <p id="restore-bump-why">{labels.bumpWhy}</p>
      </div>
      <div className={styles.option}>
        <label htmlFor="restore-mark">{labels.mark}</label>
        <input
          id="restore-mark"
          type="checkbox"
          checked={marksCompacted}
          aria-describedby="restore-mark-why restore-refusal"
          onChange={(event) => setMarksCompacted(event.target.checked)}
        />
        <p id="restore-mark-why">{labels.markWhy}</p>
      </div>
      <p id="restore-refusal" className={styles.refusal} role="status">
        {options.ok ? destroyed && labels.destroyed(memberName(destroyed)) : `Error: ${options.error}`}
      </p>
      <p className={styles.heading}>{labels.command(first)}</p>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable element must be reachable by keyboard */}
      <pre translate="no" className={styles.command} tabIndex={0}>
        {`etcdutl snapshot restore backup.db --name=${first} \\\n  --initial-advertise-peer-urls=http://${first}:2380 \\\n  --initial-cluster=${urls} \\\n  --initial-cluster-token=${store.token}${flags}`}
      </pre>
      <DialogActions>
        <Button onClick={onDone}>{labels.cancel}</Button>
        <SubmitButton form={formId}>{labels.start}</SubmitButton>
      </DialogActions>
    </form>
  );
}

/** The acknowledged writes of the current cluster that the snapshot lacks. */
function LostWrites({ fileId }: Pick<SnapshotSummary, 'fileId'>) {
  const texts = useMessages().snapshotRestore;
  const playhead = useTimedFrame((frame) => frame.time);
  const answer = useHistoryQuery(`${fileId} ${playhead}`, async (run, time) => ({
    writes: await run.query('writesAfterSnapshot', time, fileId),
  }));
  const describe = ({ writes }: NonNullable<typeof answer>) => {
    if (writes === undefined) return texts.unknownLoss;
    return writes.count === 0 ? texts.noLoss : texts.loss(writes.count, writes.first);
  };
  // The line is reserved, so that the buttons do not move when the result arrives.
  return (
    <p className={notice.note} data-lost-writes>
      {answer === undefined ? '\u00a0' : describe(answer)}
    </p>
  );
}

interface InvalidFileProps {
  readonly fileError: SnapshotOpenError;
}

function InvalidFile({ fileError }: InvalidFileProps) {
  const messages = useMessages();
  const { openFiles } = useSlots();
  const app = useApp();
  const labels = messages.snapshotRestore;
  const { why, where } = formatSnapshotError(messages, fileError);
  return (
    <div data-refusal={fileError.code}>
      <p className={notice.intro}>{why}</p>
      {where !== '' && (
        <pre translate="no" className={styles.command} data-wraps>
          {where}
        </pre>
      )}
      <p className={notice.note}>{labels.unchanged}</p>
      <DialogActions>
        <Button onClick={() => chooseFile((file) => void openFiles(app, [file]))}>{labels.another}</Button>
      </DialogActions>
    </div>
  );
}

/** The cause of the error, and details of where in the file it is. */
export function formatSnapshotError(
  { snapshotRestore: texts }: Messages,
  fileError: SnapshotOpenError,
): { readonly why: string; readonly where: string } {
  switch (fileError.code) {
    case 'foreign': {
      if (fileError.isDatabase) return { why: texts.database, where: '' };
      if (fileError.firstBytes === '') return { why: texts.empty, where: '' };
      return { why: texts.foreign, where: texts.begins(readable(fileError.firstBytes)) };
    }
    case 'size': {
      const { at, declared: labels, size } = fileError;
      return { why: size < labels ? texts.truncated : texts.tooLong, where: texts.sizes(at + 1, at + 4, labels, size) };
    }
    case 'hash': {
      const { at, declared: labels, computed } = fileError;
      return { why: texts.changed, where: texts.hashes(at, labels, computed) };
    }
    case 'large':
      return { why: texts.large(fileError.size, fileError.maxSize), where: '' };
    case 'edited':
      return { why: texts.edited(texts.editedAs[fileError.as]), where: '' };
    case 'state':
      return { why: texts.invalidContents, where: fileError.path };
    case 'unreadable':
      return { why: texts.unreadable, where: fileError.message };
  }
}

/** Decodes UTF-8 and replaces control characters with dots. */
function readable(bytes: string): string {
  return [...utf8Decode(bytes)].map((char) => (char < ' ' || char === '\x7f' ? '·' : char)).join('');
}
