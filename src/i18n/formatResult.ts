/** Puts a command's result into words. No view has a wording of its own. */
import type { CommandResult, Frame } from '../view/index.ts';
import type { ClientName, Names } from './en/clientName.ts';
import type { Messages } from './en/messages.ts';

export interface ResultTexts {
  /** A label beside the command. */
  readonly short: string;
  /** Stands alone. */
  readonly full: string;
}

/** The naming function for a run that names some of its clients. */
export function nameClients({ clientName }: Messages, given: ReadonlyMap<number, string>): ClientName {
  return (client, place) => clientName(client, place, given.get(client));
}

/** The names of the frame's members, and of the clients of the page's run. */
export function resultNames(messages: Messages, frame?: Pick<Frame, 'members'>): Names {
  return { member: (member) => frame?.members[member - 1]?.name ?? `n${member}`, client: messages.clientName };
}

export function formatResult(messages: Messages, result: CommandResult, names = resultNames(messages)): ResultTexts {
  const [short, ...sentences] = messages.results.describe(result, names);
  return { short, full: sentences.filter(Boolean).join(messages.diagnoses.sentenceSeparator) };
}
