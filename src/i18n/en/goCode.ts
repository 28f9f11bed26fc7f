/** Messages of the dialog that shows the last console command as Go code. */

export const goCode = {
  title: 'Go code',
  lead: (line: string) => `${line}, written with etcd’s Go client (clientv3).`,
  start: 'Run once in your project directory:',
  code: 'Go program',
  copy: 'Copy code',
  copied: 'Copied',
  noRequest: 'Run a command first. The last request is shown here as a Go program.',
  noProgram: (line: string) => `${line} has no short Go equivalent.`,
};
