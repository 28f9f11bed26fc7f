/** Looks up the translated `--help` text of an etcdctl command or flag. */
import type { HelpKey } from '../console/index.ts';
import type { Messages } from './en/messages.ts';

/** Falls back to the name of the command or flag if it has no description. */
export function describeHelp(messages: Messages, key: HelpKey): string {
  const { commands, descriptions, examples, flags, remarks } = messages.etcdctlHelp;
  switch (key.kind) {
    case 'command':
      return commands[key.command] ?? key.command;
    case 'description':
      return descriptions[key.command] ?? commands[key.command] ?? key.command;
    case 'examples':
      return examples[key.command] ?? `etcdctl ${key.command}`;
    case 'remark':
      return remarks[key.command] ?? key.text;
    case 'flag':
      return flags[`${key.command} --${key.flag}`] ?? flags[`--${key.flag}`] ?? key.flag;
  }
}
