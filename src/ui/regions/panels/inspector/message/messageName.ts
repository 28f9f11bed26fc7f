/** The paper's name of a message type. */
import type { Messages } from '../../../../../i18n/index.ts';
import type { MessageName } from '../../../../../view/index.ts';

export function messageNameOf(texts: Messages['inspector']['message'], type: MessageName['type']): string {
  const names: Partial<Record<MessageName['type'], string>> = texts.names;
  return names[type] ?? texts.otherName;
}
