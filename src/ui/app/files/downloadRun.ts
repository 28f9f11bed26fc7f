/** Downloads the current run without a dialog or a query to the workers, either of which may be what has failed. */
import type { Messages } from '../../../i18n/index.ts';
import type { AppServices } from '../../core/appContext.tsx';
import { download } from '../../core/files/downloadFile.ts';
import { exportWholeRun } from '../../persistence/importExport/exportRun.ts';
import { encodeRunFile, fileNameOf } from '../../persistence/importExport/runFile.ts';

/** @returns false if the run does not fit the file format */
export async function downloadRun({ runs, sessions }: AppServices, messages: Messages): Promise<boolean> {
  const { run } = runs.getState();
  const whole = exportWholeRun(run, sessions(run), messages);
  const file = await encodeRunFile(whole);
  if (file.ok) download(fileNameOf(whole), file.value);
  return file.ok;
}
