/** Chinese messages of the saved runs dialog. */
import type { library as english } from '../en/library.ts';

export const library: typeof english = {
  lead: '保存本页上的运行',
  name: '名称',
  save: '保存',
  suggested: (members, clock) => `${members}，${clock}`,
  list: '已保存的运行',
  none: '保存在这里的内容留在这个浏览器里，打开时回到离开的那一刻。',
  lasts: (clock) => `时长 ${clock}`,
  unnamed: '未命名',
  more: (name) => `${name}：重命名、存为文件、删除`,
  compare: '与页面上的运行并排显示',
  rename: '重命名',
  export: '存为文件',
  oneFuture: (name) => `${name}：这次运行有几个未来，文件里只有当时页面上的那一个。`,
  delete: '删除',
  deleted: (name) => `已删除：${name}`,
  undo: '撤销',
  add: '添加文件',
  drop: '或拖到这里',
  close: '关闭',
  unkept: '浏览器不为本页保存任何内容。请把运行存为文件：在这里或别处都能用本页重新打开。',
  full: '浏览器里放不下这次运行。请把它存为文件：在这里或别处都能用本页重新打开。',
  refused: '这次运行无法保存，它照常继续。',
  gone: (name) => `${name} 已经不在了：可能在另一个标签页里被删除了。`,
};
