/** Opens a prepared run of the lab without its title and captions. */
import { loadLabRun } from '../../../../lessons/index.ts';
import type { AppServices } from '../../../core/appContext.tsx';
import { openSaved } from '../../../session/importRun.ts';
import { followFirstKey } from '../../lessons/player/followFirstKey.ts';
import { MYSTERIES } from './mysteries.ts';

/**
 * @param number from 1
 * @returns false if there is no such mystery
 */
export async function openMystery(app: AppServices, number: number, signal: AbortSignal): Promise<boolean> {
  const name = MYSTERIES[number - 1];
  if (name === undefined) return false;
  const { run } = await loadLabRun(name);
  if (signal.aborted) return true;
  const untitled = { ...run, title: `mystery-${number}`, marks: [], place: { at: run.place.at, isPlaying: false } };
  openSaved(app, untitled, { activity: { type: 'mystery', number, status: 'open' } });
  followFirstKey(app, run);
  return true;
}
