/** Puts a command's result into words. No view has a wording of its own. */
import { memberName } from '../base/index.ts';
import type { CommandResult } from '../view/index.ts';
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

/** The names of the members, and of the clients of the page's run. */
export function resultNames(messages: Messages): Names {
  return { member: memberName, client: messages.clientName };
}

export function formatResult(messages: Messages, result: CommandResult): ResultTexts {
  const [short, ...sentences] = messages.results.describe(result, resultNames(messages));
  return { short, full: sentences.filter(Boolean).join(messages.diagnoses.sentenceSeparator) };
}
