/** The notices of a page that is opening a link. They are shown before a language has loaded, so they are not in its messages. */

const en = {
  lesson: 'Opening the lesson…',
  drill: 'Opening the incident drill…',
  scene: 'Opening the scene…',
  lab: 'Opening the lab run…',
  logs: 'Opening the log editor…',
  practice: 'Opening Practice…',
  /** Only the decoded link tells which it is. */
  assignment: 'Opening the homework or lesson…',
  submission: 'Opening the submission…',
};

const zh: typeof en = {
  lesson: '正在打开课程…',
  drill: '正在打开故障演练…',
  scene: '正在打开场景…',
  lab: '正在打开实验…',
  logs: '正在打开日志编辑器…',
  practice: '正在打开练习…',
  assignment: '正在打开作业或课程…',
  submission: '正在打开学生提交的作业…',
};

export const OPENING_NOTICES = { en, zh };
