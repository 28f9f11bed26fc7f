/** *Find the bug* in the lab. */

export const mystery = {
  title: 'Find the bug',
  numbered: (number: number, count: number) => `Find the bug, ${number} of ${count}.`,
  task: (isStuck: boolean) =>
    `This is not etcd: one rule is wrong, and the cluster ${isStuck ? 'gets stuck' : 'violates safety'}. Step, and pick in the Rules panel a decision that breaks Figure 2.`,
  solved: (name: string, rule: string) => `Solved. The bug is ${name}, in the rule “${rule}”.`,
  givenUp: (name: string, rule: string) => `The bug is ${name}, in the rule “${rule}”.`,
  showRules: 'Rules panel',
  giveUp: 'Give up',
  replay: 'Replay with captions',
  next: 'Next mystery',
  close: 'Close Find the bug',
  pick: 'Pick as the bug',
  isBug: 'This decision breaks Figure 2.',
  isDeparture: 'Not the bug: etcd departs from Figure 2 here on purpose.',
  isCorrect: 'Not the bug: in this state, a correct member does the same.',
};
