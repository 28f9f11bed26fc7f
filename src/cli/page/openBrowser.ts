/** Opens a URL in the user's default browser. */
import { spawn } from 'node:child_process';

/** Does nothing if there is no browser or no display. */
export function openBrowser(url: string): void {
  const { platform, env } = process;
  const hasScreen = env.DISPLAY !== undefined || env.WAYLAND_DISPLAY !== undefined;
  const [program, ...args] =
    platform === 'darwin' ? ['open', url] : platform === 'win32' ? ['explorer.exe', url] : hasScreen ? ['xdg-open', url] : [];
  if (program === undefined) return;
  const child = spawn(program, args, { stdio: 'ignore', detached: true });
  child.on('error', () => undefined); // no opener is installed; the URL has been printed
  child.unref();
}
