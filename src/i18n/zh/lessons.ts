/** Chinese messages of the lesson player. */
import type { lessons as english } from '../en/lessons.ts';

export const lessons: typeof english = {
  region: (title) => `课程：${title}`,
  step: (step, steps) => `第 ${step} 步，共 ${steps} 步`,
  section: (number, title) => `第 ${number} 节：${title}`,
  continueAt: (step) => `从上次的第 ${step} 步继续`,
  back: '上一步',
  next: '下一步',
  skip: '跳过',
  autoplay: '自动播放',
  stop: '停止播放',
  autoplayTitle: '自动进入下一步，并留出阅读时间',
  leave: '退出课程',
  choose: '先选答案，再看结果。',
  firstCounts: '以第一次作答为准。先选答案，再看结果。',
  recorded: (letter) => `已记录你的答案 ${letter}。`,
  expected: '你的答案：',
  updated: '本课已更新，当前运行来自旧版课程。',
  experimenting: '集群现在由你操作，课程不受影响。',
  takeOver: '自己试试',
  backToLesson: '回到课程',
  ended: (title) => `你已学完《${title}》。`,
  ungradedTasks: '可以动手试试，这部分不计分。',
  tasks: (done, count) => `轮到你了：已完成 ${done}/${count} 个任务`,
  score({ rightCount, answeredCount, questionCount }) {
    if (answeredCount === 0) return '你还没有答题。';
    const unanswered = answeredCount < questionCount ? `，${questionCount - answeredCount} 题未答` : '';
    return `共 ${questionCount} 题，答对 ${rightCount} 题${unanswered}。`;
  },
  review: () => '回顾题目',
  reviewQuestion: (number) => `回顾第 ${number} 题`,
  backToResult: '返回答题结果',
  practise: '做配套练习',
  explore: '自由操作这个集群',
  tryIt: '开始挑战',
  choosePath: '接下来想学什么？',
  nextLesson: (title) => `下一课：${title}`,
  last: '这条路线已经学完。“学习”里还有其他路线、练习和故障演练。',
};
