/** Hashes the engine's sources into a build id. A checkpoint is only loaded by a build with the id that wrote it. */
import { createHash } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

/** The folders that a run's state and view can depend on. */
const FOLDERS = ['base', 'engine', 'sim', 'view', 'workers'];

export function engineIdOfSources(): string {
  const hash = createHash('sha256');
  for (const folder of FOLDERS.map((name) => fileURLToPath(new URL(`../../src/${name}`, import.meta.url)))) {
    const files = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((file) => file.endsWith('.ts'));
    for (const file of files.sort()) hash.update(file).update(readFileSync(`${folder}/${file}`));
  }
  return hash.digest('base64url').slice(0, 12);
}
