/** Chinese texts that only a screen reader speaks. */
import type { announcements as english } from '../en/announcements.ts';

export const announcements: typeof english = {
  output: (client, command, output) => `${client === undefined ? '' : `${client}，`}${command}：${output}`,
  dialog: (title, button) => `已打开对话框“${title}”，焦点在“${button}”按钮上。`,
  running: '命令正在执行。',
  state: (isOn) => (isOn ? '已开启' : '已关闭'),
  switched: (name, state) => `${name}：${state}`,
  noOutput: '没有输出',
  interrupted: '已按 Ctrl-C 停止',
  longOutput: (lineCount, start) => `${lineCount === 1 ? '输出是很长的一行' : `共 ${lineCount} 行`}，开头是“${start}”。`,
  table: (rowCount, columnCount) => `一张 ${rowCount} 行 ${columnCount} 列的表格。`,
  tables: (count) => `共 ${count} 张表格。`,
  readInConsole: '完整内容在输入框前面的终端输出里。',
  secondConsole: '这个终端正忙。按 Ctrl+反斜杠可以再开一个终端。',
  consolePlace: (client, member, side, hasQuorum) =>
    `${client}，连接 ${member}，位于 ${side} 侧${hasQuorum === undefined ? '' : `，该侧${hasQuorum ? '' : '不'}是多数派`}`,
  otherConsole: (place) => `另一个终端是${place}。`,
  typingIn: (place) => `当前输入的终端是${place}。`,
  queued: (button) => `这一行正在排队，要等当前命令结束。输入框前面有“${button}”按钮。`,
  offer: (text, button) => `${text}输入框前面有“${button}”按钮。`,
};
