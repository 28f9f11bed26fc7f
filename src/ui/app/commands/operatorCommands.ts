/** The commands of the operator view. Any other row could show or name the cause of a drill, so a new row is hidden by default. */
import { isOperatorView } from '../../core/operatorView.ts';
import { type CommandGroup, commandsOf, type PageCommand, type PageCommandContext } from './command.ts';

const VIEW_AND_TEACH = /^(theme|language|search|send|help|presentationMode|class|assignments|grade)$/;

/** The ids of the rows that stay, with their submenus, by the id of their menu or palette group. */
const OFFERED: Readonly<Record<string, RegExp>> = {
  cluster: /^(size|reset|restore)$/,
  runs: /^(save|library|open|openLink|backToMyRun|goBack)$/,
  teach: VIEW_AND_TEACH,
  view: VIEW_AND_TEACH,
  more: VIEW_AND_TEACH,
  ...Object.fromEntries(
    ['learn', 'page', 'playback', 'speed', 'lessons', 'drills', 'exhibits', 'glossary', 'tutorial'].map((id) => [id, /./]),
  ),
};

/** The rows of a group that the current layout offers. */
export function offeredCommands(groupId: string, group: CommandGroup, context: PageCommandContext): readonly PageCommand[] {
  const commands = commandsOf(group, context);
  return isOperatorView(context.app) ? commands.filter(({ id }) => OFFERED[groupId]?.test(id)) : commands;
}
