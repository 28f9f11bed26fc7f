/** The moment on the page as a link, as a code for everybody in the room, and as a file. */
import { useEffect, useMemo, useRef, useState } from 'react';
import { sayRunRefusal, sendingWords } from '../../i18n/index.ts';
import { type KeptRun, loadRunFormat, type RunRefusal } from '../../workers/index.ts';
import { CopyButton } from '../frame/CopyButton.tsx';
import { useHouse, useWords } from '../frame/context.tsx';
import controls from '../frame/controls.module.css';
import { Dialog } from '../frame/Dialog.tsx';
import { DialogHead } from '../frame/DialogHead.tsx';
import { useBranches, useRun } from '../frame/hooks.ts';
import { isLocal, linkTo, publishedAt } from '../kept/link.ts';
import { withMeaning } from '../kept/meaning.ts';
import { momentOf, wholeOf } from '../kept/moment.ts';
import { contentOf, fileNameOf } from '../kept/runFile.ts';
import { download } from '../stores/download.ts';
import { formatClock } from '../units/format.ts';
import { fetchNetworkUrls } from './networkUrls.ts';
import { QrCode } from './QrCode.tsx';
import styles from './SendDialog.module.css';
import { MOST_CODED, MOST_FROM_AFAR, shortLink } from './shortLink.ts';

/** So long the link, and the file, wait for what the run means, ms. */
const PATIENCE = { link: 700, file: 5_000 };

export function SendDialog() {
  const all = useWords();
  const words = useSending();
  const title = all.kept.send;
  const { acts, arrivals, sessions } = useHouse();
  const run = useRun();
  // Time may go on behind it: what is sent is the moment at which somebody asked.
  const [now] = useState(() => momentOf(run, sessions(run), all));
  const [whole] = useState(() => wholeOf(run, sessions(run), all));
  const hasFutures = useBranches((branches) => branches.tree !== undefined);
  const [isWhole, setWhole] = useState(false);
  const fromStart = useMemo(() => ({ ...whole, place: { at: 0, isPlaying: true } }), [whole]);
  const moment = isWhole ? fromStart : now;
  const [link, setLink] = useState<string | 'tooLong'>();
  const [networkUrls, setNetworkUrls] = useState<readonly string[]>();
  const [chosenUrl, chooseUrl] = useState<string>();
  const networkUrl = chosenUrl ?? networkUrls?.[0];
  useEffect(() => void fetchNetworkUrls().then(setNetworkUrls), []);
  const close = () => arrivals.getState().open(undefined);
  useEffect(() => {
    if (networkUrls === undefined) return;
    Promise.all([loadRunFormat(), withMeaning(run, moment, PATIENCE.link)]).then(
      ([format, meant]) => {
        const linkWith = (address: string) => linkTo(window.location, address, networkUrl ?? publishedAt(document));
        setLink(shortLink(format, meant, linkWith) ?? 'tooLong');
      },
      () => {
        arrivals.getState().open(undefined);
        acts.missPart();
      },
    );
  }, [run, moment, acts, arrivals, networkUrls, networkUrl]);
  return (
    <Dialog labelledBy="send-title" size="room" onClose={close}>
      <DialogHead id="send-title" title={title} close={words.close} onClose={close} />
      {link !== undefined && (
        <div className={styles.content}>
          {link === 'tooLong' ? undefined : <Code link={link} />}
          <div className={styles.ways}>
            <p>{link === 'tooLong' ? words.tooLong : (isWhole ? words.sendWhole : words.sendLead)(formatClock(moment.end))}</p>
            <label>
              <input type="checkbox" checked={isWhole} onChange={(event) => setWhole(event.target.checked)} /> {words.whole}
            </label>
            {hasFutures && <p>{words.oneFuture}</p>}
            {networkUrl === undefined ? (
              isLocal(window.location.hostname) && <Local />
            ) : (
              <NetworkChoice urls={networkUrls ?? []} chosen={networkUrl} onChoose={chooseUrl} />
            )}
            {link !== 'tooLong' && <Link link={link} />}
            <Save moment={isWhole ? fromStart : whole} />
            <button type="button" className={controls.button} onClick={() => arrivals.getState().open('picture')}>
              {words.picture}
            </button>
          </div>
        </div>
      )}
    </Dialog>
  );
}

/** The file has all of it, also what came after the moment; where no page could open it, that is said now, while the run is still there. */
function Save({ moment }: { readonly moment: KeptRun }) {
  const all = useWords();
  const words = useSending();
  const { acts } = useHouse();
  const run = useRun();
  const [refusal, setRefusal] = useState<RunRefusal>();
  const save = async () => {
    const file = await contentOf(await withMeaning(run, moment, PATIENCE.file));
    if (file.ok) download(fileNameOf(moment), file.value);
    setRefusal(file.ok ? undefined : file.error);
  };
  const said = refusal && sayRunRefusal(all, refusal);
  return (
    <>
      <button type="button" className={controls.button} onClick={() => void save().catch(() => acts.missPart())}>
        {words.save}
      </button>
      {said !== undefined && (
        <p role="alert">
          {words.unsaved} {said.why} <code>{said.where}</code>
        </p>
      )}
    </>
  );
}

function useSending() {
  return sendingWords(useWords());
}

/** Nobody else reaches this page. */
function Local() {
  const words = useSending();
  const published = publishedAt(document);
  return (
    <p className={styles.local} data-published={published}>
      {published === undefined ? words.local : words.published(new URL(published).host)}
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
  const words = useSending();
  return (
    <div className={styles.local}>
      <p>{words.network(new URL(chosen).host)}</p>
      {urls.length > 1 && (
        <label>
          {words.networkAddress}{' '}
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

function Code({ link }: { readonly link: string }) {
  const words = useSending();
  if (link.length > MOST_CODED) return <p className={styles.note}>{words.uncoded}</p>;
  return (
    <figure className={styles.figure}>
      <QrCode text={link} label={words.code} />
      {link.length > MOST_FROM_AFAR && <figcaption className={styles.note}>{words.dense}</figcaption>}
    </figure>
  );
}

function Link({ link }: { readonly link: string }) {
  const words = useSending();
  const field = useRef<HTMLInputElement>(null);
  const first = useRef<HTMLButtonElement>(null);
  // What is most likely wanted; a modal dialog takes its first control.
  useEffect(() => first.current?.focus(), []);
  return (
    <>
      <input
        ref={field}
        className={styles.link}
        aria-label={words.link}
        readOnly
        value={link}
        onFocus={(event) => event.currentTarget.select()}
      />
      <CopyButton ref={first} field={field} words={words} />
    </>
  );
}
