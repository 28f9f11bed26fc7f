/** The texts that are written into a new lesson's source. They load with the editor, not with the page's messages. */
import type { Language } from '../../i18n/index.ts';

const en = {
  copyTitle: (title: string): string => `${title} (my copy)`,
  title: 'My lesson',
  idComment: 'Keep the id: progress is stored under it.',
  timeoutsComment: 'In ticks. Fixed, so edits keep the same leaders.',
  firstCaption: 'This is our cluster.',
  captionAfter: (action: string): string => `The cluster after \`${action}\`.`,
  leftOut: (what: string): string => `Left out: ${what}`,
  leftOutMore: (count: number): string => `Left out: ${count} more`,
  noRequest: (line: string): string => `“${line}”, which sent no request`,
  noLine: (action: string): string => `“${action}”, which a lesson cannot run`,
  oneMessage: (type: string, link: string): string => `a fault on a single message (${type} ${link})`,
  laterActions: (limit: number): string => `all commands and faults after the first ${limit}`,
  selection: (stop: number): string => `the item that is selected at stop ${stop}`,
  challenge: 'the run’s challenge',
  differsAt: (stop: number): string =>
    `The outcome differs from the run’s, first at stop ${stop}. Check the captions from there on.`,
  differsAtEnd: 'The outcome differs from the run’s after the last stop.',
};

export type StartTexts = typeof en;

const zh: StartTexts = {
  copyTitle: (title) => `${title}（我的副本）`,
  title: '我的课程',
  idComment: '请保留 id：学习进度按它保存。',
  timeoutsComment: '单位是 tick。固定取值，避免修改后选出别的 Leader。',
  firstCaption: '这是我们的集群。',
  captionAfter: (action) => `执行 \`${action}\` 之后的集群。`,
  leftOut: (what) => `已省略：${what}`,
  leftOutMore: (count) => `另有 ${count} 项已省略`,
  noRequest: (line) => `“${line}”（没有发出请求）`,
  noLine: (action) => `“${action}”（课程中无法执行）`,
  oneMessage: (type, link) => `针对单条消息的故障（${type} ${link}）`,
  laterActions: (limit) => `前 ${limit} 条之后的所有命令和故障`,
  selection: (stop) => `第 ${stop} 步选中的对象`,
  challenge: '这次运行附带的挑战',
  differsAt: (stop) => `结果与原来的运行不同，最早出现在第 ${stop} 步。请检查从这一步起的说明文字。`,
  differsAtEnd: '最后一步之后的结果与原来的运行不同。',
};

export const START_TEXTS: Readonly<Record<Language, StartTexts>> = { en, zh };

/** The first lines of every new lesson. A JSON string is also a YAML string. */
export function headerLines(id: string, title: string, texts: StartTexts): readonly string[] {
  return [`title: ${JSON.stringify(title)}`, `# ${texts.idComment}`, `id: ${id}`];
}
