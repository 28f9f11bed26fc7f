/** Messages of the dialog that shows the last console command as Go code. */
import { lazyGroup } from './lazyGroup.ts';

export const goCode = {
  title: 'The same in Go',
  lead: (line: string) => `${line}, as a program asks it by etcd’s own client library.`,
  start: 'Once, in the folder of your program:',
  code: 'Go program',
  copy: 'Copy the program',
  copied: 'Copied',
  nothing: 'Type a command first: what was asked last stands here as a Go program.',
  noProgram: (line: string) => `${line} has no short program: it is for the command line.`,
  close: 'Close',
};

export const goCodeMessages = lazyGroup('goCode', goCode);
