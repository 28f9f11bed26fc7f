/** Downloads the current run without a dialog or a query to the workers, either of which may be what has failed. */
import type { Messages } from '../../../i18n/index.ts';
import type { AppServices } from '../../core/appContext.tsx';
import { exportWholeRun } from '../../persistence/importExport/exportRun.ts';
import { downloadRunFile } from '../../persistence/importExport/runFile.ts';

/** @returns false if the run does not fit the file format */
export async function downloadRun({ runs, sessions }: AppServices, messages: Messages): Promise<boolean> {
  const { run } = runs.getState();
  const error = await downloadRunFile(exportWholeRun(run, sessions(run), messages));
  return error === undefined;
}
