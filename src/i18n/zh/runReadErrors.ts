/** Chinese messages for invalid run files and links. */
import type { runReadErrors as english } from '../en/runReadErrors.ts';

const CHARACTER_NAMES: Readonly<Record<string, string>> = {
  'U+00A0': '不换行空格',
  'U+00AD': '软连字符',
  'U+200B': '零宽空格',
  'U+202F': '窄不换行空格',
  'U+3000': '全角空格',
  'U+FEFF': '字节顺序标记',
};

export const runReadErrors: typeof english = {
  encoding: (encoding) => `文件不是有效的 ${encoding} 文本。`,
  syntax: (found) => `JSON 格式错误：此处不应出现“${found}”。`,
  nonAscii: (found, code, ascii) =>
    `JSON 格式错误：此处不应出现非 ASCII 字符“${found}”（${code}）${ascii === undefined ? '。' : `，请改为半角的 ${ascii}`}`,
  invisible: (code, isSpace) =>
    `JSON 格式错误：此处不应出现${CHARACTER_NAMES[code] ?? (isSpace ? '特殊空格' : '不可见字符')}（${code}），${isSpace ? '请改为普通空格' : '请删除'}。`,
  lineBreakInString: 'JSON 格式错误：字符串中不能换行。请用 " 结束字符串，或把换行写成 \\n。',
  tabInString: 'JSON 格式错误：字符串中不能有制表符，请写成 \\t。',
  unexpectedEnd: 'JSON 格式错误：内容不完整。',
  foreign: '这不是 etcdscope 的运行记录：文件应以“"format": "etcdscope run 1"”开头。',
  newer: (version, known) =>
    `该运行记录来自更新版本的 etcdscope（格式 ${version}），本页最高支持格式 ${known}。请刷新页面或使用最新版本。`,
  damaged: '链接不完整或已损坏，请复制完整的链接。',
  long: {
    bytes: (most) => `运行记录过大，上限为 ${most} 字节。`,
    characters: (most) => `超出链接长度上限（${most} 个字符），请改为保存成文件。`,
    things: (most) => `运行记录中的值过多，上限为 ${most} 个。`,
  },
  line: (line) => `第 ${line} 行`,
  column: (line, column) => `第 ${line} 行第 ${column} 列`,
  byte: (line, byte) => `第 ${line} 行，第 ${byte} 字节`,
  missing: '缺少必填字段。',
  unknown: '当前版本不支持该字段，忽略它会改变运行结果。',
  misspelled: (suggestion) => `未知字段。是不是想写“${suggestion}”？`,
  kind: {
    number: '应为数字。',
    integer: '应为整数。',
    text: '应为字符串。',
    flag: '应为 true 或 false。',
    list: '应为数组：[ … ]。',
    object: '应为对象：{ … }。',
    bytes: '应为字符串或 {"base64": "…"}。',
    id: '应为 16 位十六进制 ID。',
    links: '应为链路，例如 "1-3"、"1>3" 或 "1,2-3,4,5"。',
    cause: '应为切断原因：hand、isolate:N 或 wall:N。',
    saying: '应为字符串，或中英文各一份：{"en": "…", "zh": "…"}。',
  },
  range: (least, most) => `应在 ${least} 和 ${most} 之间。`,
  longest: (most) => `长度超出上限 ${most}。`,
  shortest: (least) => `长度至少为 ${least}。`,
  word: (words) => `应为 ${words.join('、')} 之一。`,
  act: (words) => `以下字段必须有且只有一个：${words.join('、')}。`,
  order: '顺序错误：时间早于上一项。',
  twice: (value) => `${value} 重复。`,
  version: (version) => `此项需要第 ${version} 版格式，请改为“"format": "etcdscope run ${version}"”。`,
  latency: '延迟必须大于抖动。',
  logs: '预置日志无效：仅 lean 启动方式支持预置，任期不能递减，且各节点已提交的部分必须一致。',
  flags: (why) => `节点无法用这些参数启动：${why}。`,
  snapshot: '无法用这份快照启动集群。',
  answer: '没有设置正确答案。',
};
