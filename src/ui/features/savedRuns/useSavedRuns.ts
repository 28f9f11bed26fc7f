/** State and operations of the dialogs that list saved runs. A deletion can be undone there, or from a toast afterwards. */

import { useCallback, useEffect, useRef, useState } from 'react';
import type { Bytes } from '../../../base/index.ts';
import { loadRunFormat, type RunReadError, type SavedRun, switchesOf } from '../../../workers/index.ts';
import { useSingleFlight } from '../../core/actions/useSingleFlight.ts';
import { type AppServices, useMessages } from '../../core/appContext.tsx';
import { disclosureOf } from '../../core/disclosureContext.tsx';
import { download } from '../../core/files/downloadFile.ts';
import { useRun } from '../../core/hooks.ts';
import { thumbnailDataOf } from '../../core/run/thumbnailData.ts';
import { useSlots } from '../../core/slots.ts';
import type { RecentRun } from '../../core/stores/recentRuns.ts';
import { readTree, savedKey, setTemporary, writeTree } from '../../persistence/branchDb.ts';
import { exportSerializedRun, exportWholeRun } from '../../persistence/importExport/exportRun.ts';
import { isRunFile } from '../../persistence/importExport/fileHead.ts';
import { addResultDigests } from '../../persistence/importExport/resultDigests.ts';
import { downloadRunFile, encodeRunFile, fileNameOf } from '../../persistence/importExport/runFile.ts';
import { bytesOfFile } from '../../persistence/importExport/snapshotFile.ts';
import { trackStorage } from '../../persistence/pendingStorage.ts';
import { openSavedRunDb, type SavedRunDb } from '../../persistence/savedRunDb.ts';
import { normalizeName, type SavedRunSummary } from '../../persistence/savedRunSummary.ts';
import { useMayEvict } from '../../persistence/useMayEvict.ts';
import { importRun } from '../../session/importRun.ts';
import { beginOpenRequest } from '../../session/openRequests.ts';
import { loadRecentManager } from '../../session/recentRuns/loadManager.ts';
import { openRecentRun } from '../../session/replaceRun.ts';

/** How long saving waits for the result digests, ms. */
const DIGEST_TIMEOUT_MS = 2_000;

/** Browsers drop downloads that start in quick succession. */
const DOWNLOAD_INTERVAL_MS = 200;

/** Why an operation failed. */
export type SavedRunsError =
  | { readonly kind: 'full' }
  | { readonly kind: 'refused'; readonly readError: RunReadError }
  | { readonly kind: 'missing'; readonly name: string };

export interface SavedRuns {
  /** 'none': IndexedDB is unavailable. Undefined: still loading. */
  readonly summaries: readonly SavedRunSummary[] | 'none' | undefined;
  /** The files of deleted runs by id, held for Undo. */
  readonly deleted: ReadonlyMap<number, Bytes>;
  /** Edited runs that were replaced, or whose tab was closed. */
  readonly recent: readonly RecentRun[];
  /** The user has worked in the run on the page. */
  readonly isCurrentEdited: boolean;
  /** The browser has not promised to keep this site's storage. */
  readonly mayEvict: boolean;
  readonly error: SavedRunsError | undefined;
  /** Name of the last exported run if it has other branches, which the file omits. */
  readonly partialExport: string | undefined;
  save(name: string): Promise<void>;
  /** Exports the current run as a file, for when it cannot be saved. */
  download(name: string): Promise<void>;
  open(summary: SavedRunSummary): Promise<void>;
  /** Compares it with the current run side by side. */
  compare(summary: SavedRunSummary): Promise<void>;
  rename(summary: SavedRunSummary, name: string): Promise<void>;
  export(summary: SavedRunSummary): Promise<void>;
  openRecent(run: RecentRun): Promise<void>;
  exportRecent(run: RecentRun): Promise<void>;
  /** Downloads every listed run and, if it is edited, the run on the page, one file each. */
  exportAll(): Promise<void>;
  delete(summary: SavedRunSummary): Promise<void>;
  undelete(summary: SavedRunSummary): Promise<void>;
  add(files: readonly File[]): Promise<void>;
  close(): void;
}

function listOf(summaries: SavedRuns['summaries']): readonly SavedRunSummary[] {
  return typeof summaries === 'object' ? summaries : [];
}

/** @param dialog is closed when a run opens */
export function useSavedRuns(app: AppServices, dialog: 'savedRuns' | 'openRun'): SavedRuns {
  const { openFiles } = useSlots();
  const store = useRef<SavedRunDb | undefined>(undefined);
  const lastSaved = useRef<SavedRunSummary>(undefined);
  const once = useSingleFlight();
  const [summaries, setSummaries] = useState<SavedRuns['summaries']>();
  const [deleted, setDeleted] = useState<ReadonlyMap<number, Bytes>>(new Map());
  const [failure, setFailure] = useState<SavedRunsError>();
  const [partialExport, setPartialExport] = useState<string>();
  const [recent, setRecent] = useState<readonly RecentRun[]>([]);
  const [hasSaved, setHasSaved] = useState(false);
  const mayEvict = useMayEvict(hasSaved);
  const { actions, overlay, branches, runs, sessions, toasts } = app;
  const messages = useMessages();
  const current = useRun();
  const isCurrentEdited = app.recent.getState().infoOf(current).isEdited;

  useEffect(() => {
    const listing = openSavedRunDb().then(async (opened) => {
      setSummaries(await opened.list());
      store.current = opened;
    });
    trackStorage(listing).catch(() => setSummaries('none'));
  }, []);

  useEffect(() => {
    void loadRecentManager(app).then(async (manager) => setRecent((await manager?.list()) ?? []));
  }, [app]);

  const known = listOf(summaries);
  const change = (summary: SavedRunSummary) => setSummaries(known.map((each) => (each.id === summary.id ? summary : each)));

  /** If the write fails, the dialog offers a download instead. */
  async function write(summary: Parameters<SavedRunDb['put']>[0], file: Bytes): Promise<SavedRunSummary | undefined> {
    try {
      const saved = await store.current?.put(summary, file);
      if (saved === undefined) return undefined;
      setSummaries((before) => [saved, ...listOf(before).filter(({ id }) => id !== saved.id)]);
      setFailure(undefined);
      setHasSaved(true);
      return saved;
    } catch {
      setFailure({ kind: 'full' });
      return undefined;
    }
  }

  function currentRunNamed(typed: string): Promise<SavedRun> {
    const { run } = runs.getState();
    const whole = { ...exportWholeRun(run, sessions(run), messages), title: normalizeName(typed) };
    return addResultDigests(run, whole, DIGEST_TIMEOUT_MS);
  }

  /** A second Save under the same name updates the run that this dialog has just saved. */
  async function saveCurrent(typed: string): Promise<void> {
    const thumbnail = thumbnailDataOf(runs.getState().run);
    const kept = await currentRunNamed(typed);
    const file = await encodeRunFile(kept);
    if (!file.ok) return setFailure({ kind: 'refused', readError: file.error });
    const { title: name, end: length } = kept;
    const { run } = runs.getState();
    run.setAnnotations({ ...run.state().annotations, title: name });
    const saved = await write(
      {
        ...(lastSaved.current?.name === name && { id: lastSaved.current.id }),
        name,
        savedAt: Date.now(),
        length,
        members: thumbnail?.members.length ?? 0,
        unsafe: disclosureOf(app).switches ? switchesOf(run.scenario) : [],
        sketch: thumbnail,
      },
      file.value,
    );
    if (saved === undefined) return;
    lastSaved.current = saved;
    const { tree, loadManager } = branches.getState();
    if (tree !== undefined) writeTree(savedKey(saved.id), (await loadManager())?.snapshot(run));
  }

  /** Once the user has renamed or deleted it, the next Save adds a run. */
  function forgetLastSaved({ id }: SavedRunSummary): void {
    if (lastSaved.current?.id === id) lastSaved.current = undefined;
  }

  /** @returns undefined: another tab has deleted it */
  async function fileOf({ id, name }: SavedRunSummary): Promise<Bytes | undefined> {
    const file = await store.current?.file(id);
    if (file === undefined) setFailure({ kind: 'missing', name });
    return file;
  }

  /** Adds the thumbnail of an imported run when it is first opened. */
  async function addThumbnail(summary: SavedRunSummary): Promise<void> {
    const { run } = runs.getState();
    await run.whenIdle();
    if (run.state().phase === 'ready') await store.current?.change({ ...summary, sketch: thumbnailDataOf(run) });
  }

  /** @param hasOtherBranches the file omits them, which the dialog then says */
  async function exportRun(run: SavedRun, hasOtherBranches: boolean): Promise<void> {
    const readError = await downloadRunFile(run);
    if (readError === undefined) setPartialExport(hasOtherBranches ? run.title : undefined);
    else setFailure({ kind: 'refused', readError });
  }

  async function exportCurrent(name: string): Promise<void> {
    await exportRun(await currentRunNamed(name), branches.getState().tree !== undefined);
  }

  async function exportSaved(note: SavedRunSummary): Promise<void> {
    const file = await fileOf(note);
    if (file === undefined) return;
    const { readRunFile, replaceHiddenPasswords } = await loadRunFormat();
    const read = readRunFile(file);
    const hasOtherBranches = (await readTree(savedKey(note.id))) !== undefined;
    const stored = read.ok ? read.value.run : undefined;
    if (stored !== undefined && (stored.title !== note.name || replaceHiddenPasswords(stored).run !== stored))
      return exportRun({ ...stored, title: note.name }, hasOtherBranches);
    // The stored bytes may have fields that this release ignores, or be unreadable.
    download(fileNameOf({ title: note.name, end: note.length, scenario: { members: note.members } }), file);
    setPartialExport(hasOtherBranches ? note.name : undefined);
  }

  async function exportRecent({ key, title }: RecentRun): Promise<void> {
    const savedRun = await readTree(key);
    const stored = savedRun?.left.get(savedRun.tree.present);
    if (savedRun === undefined || stored === undefined)
      return setFailure({ kind: 'missing', name: title || messages.savedRuns.unnamed });
    await exportRun(exportSerializedRun(stored, messages), savedRun.left.size > 1);
  }

  async function exportAll(): Promise<void> {
    const saved = known.filter(({ id }) => !deleted.has(id));
    const downloads = [...saved.map((summary) => () => exportSaved(summary)), ...recent.map((run) => () => exportRecent(run))];
    if (isCurrentEdited) downloads.unshift(() => exportCurrent(current.state().annotations.title));
    for (const start of downloads) {
      await start();
      await new Promise((resolve) => setTimeout(resolve, DOWNLOAD_INTERVAL_MS));
    }
  }

  /** Reports a chunk that failed to load (offline) instead of rejecting. */
  const withChunkError =
    <A extends readonly unknown[]>(work: (...args: A) => Promise<void>) =>
    (...args: A) =>
      trackStorage(work(...args)).catch(() => actions.reportChunkError());

  /** Reports a failed write in the dialog. */
  const withQuotaError =
    <A extends readonly unknown[]>(work: (...args: A) => Promise<void>) =>
    (...args: A) =>
      trackStorage(work(...args)).catch(() => setFailure({ kind: 'full' }));

  const close = useCallback(() => overlay.getState().close(dialog), [overlay, dialog]);

  return {
    summaries,
    deleted,
    recent,
    isCurrentEdited,
    mayEvict,
    error: failure,
    partialExport,
    save: withChunkError((name) => once(`save ${name}`, () => saveCurrent(name))),
    download: withChunkError((name) => once(`download ${name}`, () => exportCurrent(name))),
    open: withChunkError(async (summary) => {
      const signal = beginOpenRequest(app);
      const file = await fileOf(summary);
      if (file === undefined) return;
      const read = (await loadRunFormat()).readRunFile(file);
      const tree = await readTree(savedKey(summary.id));
      const manager = tree && (await branches.getState().loadManager());
      if (signal.aborted) return;
      close();
      const run = importRun(
        app,
        summary.name,
        read.ok ? { ...read, value: { ...read.value, run: { ...read.value.run, title: summary.name } } } : read,
      );
      if (run !== undefined && tree !== undefined) manager?.attach(run, tree);
      if (read.ok && summary.sketch === undefined) void addThumbnail(summary).catch(() => undefined); // the thumbnail is optional
    }),
    compare: withChunkError(async (summary) => {
      const file = await fileOf(summary);
      if (file === undefined) return;
      const read = (await loadRunFormat()).readRunFile(file);
      if (!read.ok) return app.overlay.getState().open('openError', { name: summary.name, error: read.error });
      close();
      (await branches.getState().loadManager())?.compareWith(read.value.run, summary.name);
    }),
    rename: withQuotaError(async (summary, typed) => {
      const name = normalizeName(typed);
      if (name === '' || name === summary.name) return;
      forgetLastSaved(summary);
      const renamed = { ...summary, name };
      await store.current?.change(renamed);
      change(renamed);
    }),
    export: withChunkError(exportSaved),
    openRecent: async ({ key }) => {
      close();
      await openRecentRun(app, key);
    },
    exportRecent: withChunkError((run) => once(`export ${run.key}`, () => exportRecent(run))),
    exportAll: withChunkError(() => once('exportAll', exportAll)),
    delete: withChunkError(async (summary) => {
      forgetLastSaved(summary);
      const file = await store.current?.file(summary.id);
      await store.current?.delete(summary.id);
      await setTemporary(savedKey(summary.id), true);
      setDeleted((before) => new Map(before).set(summary.id, file ?? ''));
    }),
    undelete: withQuotaError(async (summary) => {
      await store.current?.put(summary, deleted.get(summary.id) ?? '');
      await setTemporary(savedKey(summary.id), false);
      setDeleted((before) => new Map([...before].filter(([id]) => id !== summary.id)));
    }),
    add: withChunkError(async (files) => {
      for (const file of files) {
        if (!(await isRunFile(file)) || store.current === undefined) {
          // A snapshot, or no database: open the file as if it were dropped on the page.
          close();
          return openFiles(app, files.slice(files.indexOf(file)));
        }
        const data = await bytesOfFile(file);
        const { readRunFile, withinRowBudget } = await loadRunFormat();
        const read = withinRowBudget(readRunFile(data));
        if (!read.ok) return overlay.getState().open('openError', { name: file.name, error: read.error });
        const { title, end: length, scenario } = read.value.run;
        const name = normalizeName(title === '' ? file.name.replace(/(\.etcdscope)?\.json$/, '') : title);
        await write(
          { name, savedAt: Date.now(), length, members: scenario.members, unsafe: switchesOf(scenario), sketch: undefined },
          data,
        );
      }
    }),
    close: () => {
      close();
      const gone = known.filter((summary) => deleted.has(summary.id));
      if (gone.length === 0) return;
      const names = gone.map(({ name }) => name).join(', ');
      const undo = () => {
        const offerAgain = () =>
          toasts.getState().show({ text: (messages) => messages.savedRuns.notRestored(names), undo, tone: 'refused' });
        for (const summary of gone) {
          void store.current?.put(summary, deleted.get(summary.id) ?? '').catch(offerAgain);
          void setTemporary(savedKey(summary.id), false);
        }
      };
      toasts.getState().show({ text: (messages) => messages.savedRuns.deleted(names), undo, tone: 'done' });
    },
  };
}
