/** Text pasted at the prompt in front of a cluster, as `npm run shell` does it, and what the cluster has afterwards. */
import { readFileSync } from 'node:fs';
import { utf8Decode } from '../../src/base/index.ts';
import { Terminal } from '../../src/cli/shell/terminal.ts';
import { SECOND } from '../../src/sim/index.ts';

export interface CommandResult {
  readonly line: string;
  readonly out: string;
  readonly err: string;
  readonly hints: readonly string[];
  readonly exit: number;
}

export interface Prompt {
  readonly terminal: Terminal;
  /** Pastes, and waits for the end of it all. */
  paste(text: string, seconds?: number): Promise<CommandResult[]>;
  /** All keys with their values. */
  store(): Promise<Record<string, string>>;
}

export function openPrompt(members = 1): Prompt {
  let entered: CommandResult[] = [];
  const terminal = new Terminal({
    members,
    onDone: ({ line, stdout, stderr, hints, exit }) =>
      entered.push({ line, out: utf8Decode(stdout), err: utf8Decode(stderr), hints: hints.map(({ code }) => code), exit }),
  });
  const paste = async (text: string, seconds = 2) => {
    entered = [];
    await terminal.enter(text, seconds * SECOND);
    return entered;
  };
  return {
    terminal,
    paste,
    store: async () => {
      const [all] = await paste('/usr/bin/etcdctl get "" --prefix --write-out=json');
      const { kvs = [] } = JSON.parse(all?.out ?? '{}') as { kvs?: { key: string; value?: string }[] }; // etcdctl's own form
      const decode = (text = '') => Buffer.from(text, 'base64').toString();
      return Object.fromEntries(kvs.map(({ key, value }) => [decode(key), decode(value)]));
    },
  };
}

export function readTutorial(): string {
  return readFileSync(new URL('testdata/tutorial.txt', import.meta.url), 'utf8');
}
