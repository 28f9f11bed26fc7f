/** Judges typed commands as an attempt at a built-in lesson's challenge. */
import { readFileSync } from 'node:fs';
import { expect } from 'vitest';
import { playScene, withBackup } from '../../src/compiler/compile.ts';
import { readSource } from '../../src/compiler/readLessonFile.ts';
import { judgeChallenge, loadLesson } from '../../src/lessons/index.ts';
import { withChallenge } from './withChallenge.ts';

/** Plays the commands at a follower's prompt, in place of the solution. Returns the outcome and the feedback. */
export async function attemptChallenge(id: string, commands: readonly string[]): Promise<string> {
  const yaml = readFileSync(new URL(`../../src/lessons/sources/${id}.yaml`, import.meta.url), 'utf8');
  const lines = commands.flatMap((command) => [`n2$ ${command}`, 'wait 100ms']);
  const text = yaml.replace(/ {2}solution:.*(?=\n {2}temptation:)/s, () => `  solution:\n    - do: ${JSON.stringify(lines)}`);
  const source = readSource(text, id).challenge ?? expect.fail(`${id} has a challenge`);
  const opening = await withBackup(source, []);
  const { player } = await playScene({ ...opening, steps: [...opening.steps, ...source.solution] }, []);
  const { challenge } = withChallenge(await loadLesson(id));
  const { outcome, miss } = judgeChallenge(challenge, [...player.run.kernel.journal], player.at + 1);
  return miss === undefined ? outcome : `${outcome}: ${challenge.missed[miss]?.text.en}`;
}

export const txn = (compares: string, success: string, failure = ''): string =>
  `printf '${[compares, success, failure].map((part) => (part === '' ? '\\n' : `${part}\\n\\n`)).join('')}' | etcdctl txn`;
