/** Texts that only a screen reader speaks. Most announcements repeat a text of the page instead. */
export const announcements = {
  /** `client` is undefined while there is only one console. */
  output: (client: string | undefined, command: string, output: string) =>
    `${client === undefined ? '' : `${client}, `}${command}: ${output}`,
  dialog: (title: string, button: string) => `Dialog: ${title}. The focus is on the button “${button}”.`,
  running: 'The command is running.',
  state: (isOn: boolean): string => (isOn ? 'on' : 'off'),
  switched: (name: string, state: string) => `${name}: ${state}`,
  noOutput: 'no output',
  interrupted: 'stopped by Ctrl-C',
  longOutput: (lineCount: number, start: string) =>
    `${lineCount === 1 ? 'a long line that begins' : `${lineCount} lines that begin`} with “${start}”.`,
  table: (rowCount: number, columnCount: number) =>
    `a table of ${rowCount} ${rowCount === 1 ? 'row' : 'rows'} and ${columnCount} columns.`,
  tables: (count: number) => `${count} tables.`,
  readInConsole: 'You can read it in the console output, before the prompt.',
  secondConsole: 'This console is busy. Press Control+Backslash to open a second console.',
  /** `hasQuorum` is undefined while an exercise hides it. */
  consolePlace: (client: string, member: string, side: string, hasQuorum: boolean | undefined) =>
    `${client} at ${member}, on side ${side}${hasQuorum === undefined ? '' : `, which has ${hasQuorum ? 'the' : 'no'} majority`}`,
  otherConsole: (place: string) => `The other console is ${place}.`,
  typingIn: (place: string) => `You are typing in ${place}.`,
  queued: (button: string) => `The line is queued behind the running command. Before the prompt is the button “${button}”.`,
  offer: (text: string, button: string) => `${text}Before the prompt is the button “${button}”.`,
};
