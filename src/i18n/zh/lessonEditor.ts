/** Chinese messages of the lesson editor. */
import type { lessonEditor as english } from '../en/lessonEditor.ts';

export const lessonEditor: typeof english = {
  title: '编写课程',
  menuNote: '从示例、内置课程或当前运行开始',
  close: '关闭编辑器',
  guide: '编写指南',
  guideUrl: 'guide/lessons.zh-CN.html',
  loading: '正在加载编辑器…',
  example: '从示例开始',
  exampleNote: '一节带注释的简短课程。',
  copy: '编辑副本',
  original: '要复制的课程',
  fromRun: '从当前运行生成',
  fromRunNote: '把你的命令、故障和备注转成步骤。',
  leaveLessonFirst: '请先点 × 退出当前课程。',
  cannotStart: (reason) => `无法生成课程：${reason}`,
  openFile: '打开 YAML 文件…',
  allDrafts: '新建或打开…',
  untitled: '未命名',
  source: '课程的 YAML',
  keys: 'Tab 键缩进。先按 Esc 再按 Tab 可离开编辑器。',
  completions: '补全建议',
  insert: '插入',
  snippets: {
    caption: { name: '说明', yaml: '- say: "«说明文字»"' },
    question: {
      name: '提问',
      yaml: `- ask: "«你的问题»"
  answers:
    - text: "正确答案"
      isRight: true
      why: "为什么对"
    - text: "错误答案"
      why: "为什么错"`,
    },
    command: { name: '命令', yaml: '- do:\n    - n1$ «put color blue»\n    - wait 200ms' },
    fault: { name: '故障', yaml: '# 还可以写 start n3、isolate leader、cut 1-2、heal\n- do:\n    - «stop n3»\n    - wait 200ms' },
    wait: { name: '等待', yaml: '- do: wait «1s»' },
    challenge: {
      name: '挑战',
      yaml: `challenge:
  text: "«让一个节点宕机，再成功写入一次。»"
  steps:
    - until: leader()
  goal: did(stop) > 0 && answered() > 0
  why: "写入只需要多数派确认。"
  hints:
    - "把 put 发给还在运行的节点。"`,
    },
  },
  saveYaml: '保存为 YAML',
  share: '分享课程…',
  play: '关闭并播放',
  compiling: '正在编译…',
  ready: '没有错误。右侧画面跟随光标。',
  problem: (line, message) => `第 ${line} 行：${message}`,
  notUpdated: (count) => `共 ${count} 处错误，改正后右侧画面才会更新。`,
  playsWithErrors: (count) => `有 ${count} 项检查未通过，右侧预览仍跟随光标。`,
  usesLastGood: '分享、上课和作业用的是最近一个没有错误的版本。',
  noGoodVersion: '改正错误之后才能分享或上课。',
  refusals: {
    size: '课程文本不能超过 1 MB。',
    time: '编译超过 30 秒，已停止。请缩短等待时间，或去掉负载和循环。',
  },
  unavailable: '编译器加载失败。请检查网络后重试。',
  notInThisFile: '这份 etcdscope 不含课程编辑器，请使用网站或完整的 etcdscope.html。',
  stored: '已自动保存在当前浏览器。',
  mayEvict: '已自动保存，但浏览器可能清除数据，建议另存一份 YAML。',
  notStored: '浏览器无法保存草稿，离开前请保存为 YAML。',
};
