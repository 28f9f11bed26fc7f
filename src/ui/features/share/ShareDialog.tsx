/**
 * The share dialog: offers the current state of the run as a file, as a link if this copy makes links, and as a QR code if a phone
 * can open that.
 */

import { type ReactNode, useEffect, useMemo, useRef, useState } from 'react';
import { queuedCommands } from '../../../console/index.ts';
import { formatRunReadError } from '../../../i18n/index.ts';
import { playingChallenge } from '../../../lessons/index.ts';
import {
  loadRunFormat,
  type Run,
  type RunReadError,
  replaceHiddenPasswords,
  type SavedRun,
  switchesOf,
} from '../../../workers/index.ts';
import { Button } from '../../components/Button.tsx';
import { CopyButton } from '../../components/CopyButton.tsx';
import controls from '../../components/controls.module.css';
import { Dialog } from '../../components/Dialog.tsx';
import { DialogActions } from '../../components/DialogActions.tsx';
import { FrameDownloadNote } from '../../components/FrameDownloadNote.tsx';
import { LinkField } from '../../components/LinkField.tsx';
import { PartialLessonNote } from '../../components/PartialLessonNote.tsx';
import { PasswordNote } from '../../components/PasswordNote.tsx';
import { useSingleFlight } from '../../core/actions/useSingleFlight.ts';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useDisclosure } from '../../core/disclosureContext.tsx';
import { formatClock } from '../../core/format/formatTime.ts';
import { useBranches, useRun } from '../../core/hooks.ts';
import { opensOnOtherDevices, thisCopy } from '../../core/hosting/thisCopy.ts';
import { exportToPlayhead, exportWholeRun } from '../../persistence/importExport/exportRun.ts';
import { addResultDigests } from '../../persistence/importExport/resultDigests.ts';
import { downloadRunFile } from '../../persistence/importExport/runFile.ts';
import { runLinkUrl } from '../../persistence/importExport/runLink.ts';
import { challengeOfRun } from '../../session/challengeOfRun.ts';
import { fetchNetworkUrls } from './networkUrls.ts';
import { QrCode } from './QrCode.tsx';
import styles from './ShareDialog.module.css';
import { buildShareLink, MAX_PROJECTED_QR_LENGTH, MAX_QR_LENGTH } from './shareLink.ts';

/** How long the link and the file wait for the run's state digests. */
const DIGEST_TIMEOUT_MS = { link: 700, file: 5_000 };

export function ShareDialog() {
  const allMessages = useMessages();
  const messages = useShareMessages();
  const title = allMessages.persistence.share;
  const { actions, overlay, sessions } = useApp();
  const run = useRun();
  const { internals, switches } = useDisclosure();
  // Captured when the dialog opens, because playback may continue.
  const [upToPlayhead] = useState(() => exportToPlayhead(run, sessions(run), allMessages));
  const [whole] = useState(() => exportWholeRun(run, sessions(run), allMessages));
  const [hasQueue] = useState(() => sessions(run)?.tabs.some(({ session }) => queuedCommands(session.queue).length > 0));
  const hasBranches = useBranches((branches) => branches.tree !== undefined);
  const [isWhole, setWhole] = useState(false);
  const fromStart = useMemo(() => ({ ...whole, place: { at: 0, isPlaying: true } }), [whole]);
  const challenge = useMemo(() => challengeStartOf(run), [run]);
  const [hasAttempt, setHasAttempt] = useState(false);
  const start = hasAttempt ? undefined : challenge;
  const linkRun = start ?? (isWhole ? fromStart : upToPlayhead);
  const fileRun = start ?? (isWhole ? fromStart : whole);
  const exports = useMemo(() => [linkRun, fileRun].map(replaceHiddenPasswords), [linkRun, fileRun]);
  const intro = start
    ? messages.sendChallenge
    : (isWhole ? messages.sendWhole : messages.introAtPlayhead)(formatClock(linkRun.end));
  const [link, setLink] = useState<string | 'tooLong'>();
  const [networkUrls, setNetworkUrls] = useState<readonly string[]>();
  const [chosenUrl, chooseUrl] = useState<string>();
  const networkUrl = chosenUrl ?? networkUrls?.[0];
  const pageUrl = networkUrl ?? thisCopy().linkUrl;
  const fileOnly = thisCopy().place === 'private' ? messages.privateUrl : messages.fileOnly;
  const noLinkReason = pageUrl === undefined ? fileOnly : link === 'tooLong' ? messages.tooLong : undefined;
  const shownLink = noLinkReason === undefined ? link : undefined;
  useEffect(() => void fetchNetworkUrls().then(setNetworkUrls), []);
  const close = () => overlay.getState().close('share');
  useEffect(() => {
    if (networkUrls === undefined || pageUrl === undefined) return;
    Promise.all([loadRunFormat(), addResultDigests(run, linkRun, DIGEST_TIMEOUT_MS.link)]).then(
      ([format, digested]) => {
        const linkWith = (address: string) => runLinkUrl(pageUrl, address, switches ? switchesOf(run.scenario) : []);
        setLink(buildShareLink(format, digested, linkWith) ?? 'tooLong');
      },
      () => {
        overlay.getState().close('share');
        actions.reportChunkError();
      },
    );
  }, [run, linkRun, actions, overlay, switches, networkUrls, pageUrl]);
  return (
    <Dialog title={title} size="content" onClose={close}>
      {(shownLink ?? noLinkReason) !== undefined && (
        <div className={styles.content}>
          {shownLink !== undefined && opensOnOtherDevices(shownLink) && <LinkQrCode link={shownLink} />}
          <div className={styles.options}>
            <PasswordNote exports={exports} className={styles.local} />
            <p>{noLinkReason ?? intro}</p>
            <p>{start ? messages.challengeFileContent : messages.fileContent(formatClock(fileRun.end))}</p>
            {hasQueue && start === undefined && <p>{messages.queueNotShared}</p>}
            <PartialLessonNote className={styles.local} />
            {challenge && (
              <label className={controls.choice}>
                <input type="checkbox" checked={hasAttempt} onChange={(event) => setHasAttempt(event.target.checked)} />
                {messages.withAttempt}
              </label>
            )}
            {start === undefined && (
              <label className={controls.choice}>
                <input type="checkbox" checked={isWhole} onChange={(event) => setWhole(event.target.checked)} />
                {messages.playFromStart}
              </label>
            )}
            {hasBranches && start === undefined && <p>{messages.activeBranchOnly}</p>}
            {networkUrl === undefined ? (
              <LinkTargetNotice />
            ) : (
              <NetworkChoice urls={networkUrls ?? []} chosen={networkUrl} onChoose={chooseUrl} />
            )}
            <LinkAndActions link={shownLink}>
              {internals && <Button onClick={() => overlay.getState().open('imageExport')}>{messages.exportImage}</Button>}
              <SaveFileButton sharedRun={fileRun} />
            </LinkAndActions>
          </div>
        </div>
      )}
      <FrameDownloadNote />
    </Dialog>
  );
}

function challengeStartOf(run: Run): SavedRun | undefined {
  const challenge = challengeOfRun(run);
  return challenge && playingChallenge(challenge);
}

/** Saves the whole run, also past the playhead. If the file could not be opened again, reports that while the run still exists. */
function SaveFileButton({ sharedRun }: { readonly sharedRun: SavedRun }) {
  const allMessages = useMessages();
  const messages = useShareMessages();
  const { actions } = useApp();
  const run = useRun();
  const [error, setError] = useState<RunReadError>();
  const once = useSingleFlight();
  const save = async () => {
    const digested = await addResultDigests(run, sharedRun, DIGEST_TIMEOUT_MS.file);
    setError(await downloadRunFile(digested));
  };
  const errorText = error && formatRunReadError(allMessages, error);
  return (
    <>
      <Button onClick={() => void once('save', save).catch(() => actions.reportChunkError())}>{messages.save}</Button>
      {errorText !== undefined && (
        <p className={styles.unsaved} role="alert">
          {messages.unsaved} {errorText.why} <code translate="no">{errorText.where}</code>
        </p>
      )}
    </>
  );
}

function useShareMessages() {
  return useMessages().share;
}

/** Notice for a page that other machines cannot reach. */
function LinkTargetNotice() {
  const messages = useShareMessages();
  const { place, linkUrl, hasLocalLinks } = thisCopy();
  if (place === 'host' || linkUrl === undefined) return undefined;
  const published = hasLocalLinks ? undefined : linkUrl;
  return (
    <p className={styles.local} data-published={published}>
      {published === undefined ? messages.local : messages.published[place](new URL(published).host)}
    </p>
  );
}

interface NetworkChoiceProps {
  readonly urls: readonly string[];
  readonly chosen: string;
  readonly onChoose: (url: string) => void;
}

/** Names the address in the link, and offers the others where the machine is on several networks. */
function NetworkChoice({ urls, chosen, onChoose }: NetworkChoiceProps) {
  const messages = useShareMessages();
  return (
    <div className={styles.local}>
      <p>{messages.network(new URL(chosen).host)}</p>
      {urls.length > 1 && (
        <label>
          {messages.networkAddress}{' '}
          <select value={chosen} onChange={(event) => onChoose(event.target.value)}>
            {urls.map((url) => (
              <option key={url} value={url}>
                {new URL(url).hostname}
              </option>
            ))}
          </select>
        </label>
      )}
    </div>
  );
}

function LinkQrCode({ link }: { readonly link: string }) {
  const messages = useShareMessages();
  if (link.length > MAX_QR_LENGTH) return <p className={styles.note}>{messages.tooLongForQrCode}</p>;
  return (
    <figure className={styles.figure}>
      <QrCode text={link} label={messages.code} />
      {link.length > MAX_PROJECTED_QR_LENGTH && <figcaption className={styles.note}>{messages.dense}</figcaption>}
    </figure>
  );
}

/** @param children the dialog's other buttons */
function LinkAndActions({ link, children }: { readonly link: string | undefined; readonly children: ReactNode }) {
  const messages = useShareMessages();
  const field = useRef<HTMLInputElement>(null);
  const copyButton = useRef<HTMLButtonElement>(null);
  const hasLink = link !== undefined;
  // Focus the most likely action. A modal dialog would otherwise focus its first control.
  useEffect(() => {
    if (hasLink) copyButton.current?.focus();
  }, [hasLink]);
  return (
    <>
      {hasLink && <LinkField ref={field} className={styles.link} label={messages.link} link={link} />}
      <DialogActions>
        {children}
        {hasLink && <CopyButton ref={copyButton} field={field} text={link} labels={messages} />}
      </DialogActions>
    </>
  );
}
