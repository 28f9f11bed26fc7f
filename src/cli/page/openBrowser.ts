/** Opens a URL in the user's default browser. */
import { spawn } from 'node:child_process';

/** Does nothing if there is no browser or no display. */
export function openBrowser(url: string): void {
  const program = openerOf(process);
  if (program === undefined) return;
  const child = spawn(program, [url], { stdio: 'ignore', detached: true });
  child.on('error', () => undefined); // no opener is installed; the URL has been printed
  child.unref();
}

function openerOf({ platform, env }: NodeJS.Process): string | undefined {
  if (platform === 'darwin') return 'open';
  if (platform === 'win32') return 'explorer.exe';
  const hasScreen = env.DISPLAY !== undefined || env.WAYLAND_DISPLAY !== undefined;
  return hasScreen ? 'xdg-open' : undefined;
}
