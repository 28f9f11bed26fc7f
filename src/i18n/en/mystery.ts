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
  isBug: (decision: string) => `This decision breaks Figure 2. ${decision}`,
  isDeparture: (rule: string) => `Not the bug: etcd departs from Figure 2 here on purpose. ${rule}`,
  isCorrect: (decision: string, departures: readonly string[]) =>
    `Not the bug: in this state, a correct member does the same. ${decision}${departures.length > 0 ? ` etcd’s own departures here: ${departures.join(', ')}.` : ''}`,
};
