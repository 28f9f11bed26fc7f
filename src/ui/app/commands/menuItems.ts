/** Turns a group of the command table into the items of a menu. */

import type { MenuItem } from '../../components/popups/Menu.tsx';
import { commandsOf, type PageCommand, type PageCommandContext, runCommand } from './command.ts';
import { MENUS } from './commandTable.ts';

export function menuItemsOf(menu: keyof typeof MENUS, context: PageCommandContext): readonly MenuItem[] {
  const itemsOf = (commands: readonly PageCommand[]): readonly MenuItem[] =>
    commands.map((command, i) => {
      const { id, text, note, disabledReason, chosen, isToggle = false, keys, section, submenu } = command;
      return {
        id,
        text,
        note,
        disabledReason,
        chosen,
        isToggle,
        choose: () => runCommand(context.app, command),
        keys,
        ...(section !== undefined && section !== commands[i - 1]?.section && { heading: section }),
        ...(submenu !== undefined && { submenu: itemsOf(submenu) }),
      };
    });
  return itemsOf(commandsOf(MENUS[menu], context).filter(({ home }) => home === undefined));
}
