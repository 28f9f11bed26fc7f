/** The commented example that a new lesson starts from. Its lines fit an editor of 55 columns. */
import type { Language } from '../../i18n/index.ts';
import { headerLines, START_TEXTS } from './texts.ts';

export function exampleLesson(id: string, language: Language): string {
  const text = (en: string, zh: string): string => ({ en, zh })[language];
  return `${headerLines(id, text('One member crashes', '一个节点宕机'), START_TEXTS[language]).join('\n')}
scenario:
  members: 3
  # ${text('n1 times out first, so it becomes the leader.', 'n1 最先选举超时，所以它会成为 Leader。')}
  electionTimeouts: {1: [10], 2: [13], 3: [17]}

steps:
  # ${text('until: plays until a condition holds.', 'until：一直运行，直到条件成立。')}
  - until: all(n => commit(n) >= 1)

  # ${text('say: stops and shows a caption. Change this one!', 'say：暂停并显示说明文字。改改这一句试试！')}
  - say: "${text('Three members. n1 is their leader.', '集群有 3 个节点，n1 是 Leader。')}"
    draw: simple

  # ${text('do: runs an etcdctl command, here at n1.', 'do：执行 etcdctl 命令，这里发给 n1。')}
  - do: n1$ put pet cat
  - do: wait 300ms
  - say: "${text('All three have `pet=cat` in their logs.', '3 个节点的日志里都有了 `pet=cat`。')}"
    of: log

  # ${text('A fault. Others: start n3, isolate n1, heal.', '注入故障。还可以写 start n3、isolate n1、heal。')}
  - do: stop n3

  # ${text('ask: a question. reveal: shows its answer.', 'ask：提问。reveal：揭晓答案。')}
  - ask: "${text('n3 has crashed. Will a put succeed?', 'n3 宕机了，写入还能成功吗？')}"
    answers:
      - text: "${text('Yes', '能')}"
        isRight: true
        why: "${text('n1 and n2 are a majority.', 'n1 和 n2 构成多数派。')}"
      - text: "${text('No', '不能')}"
        why: "${text('A write needs only two of three.', '写入只需要 3 个节点中的 2 个确认。')}"
  - do: n1$ put pet dog
  - do: wait 300ms

  # ${text('expect: an error if an edit makes this false.', 'expect：如果修改后条件不再成立，就会报错。')}
  - expect: commit(n1) == last(n1)
  - reveal:

# ${text('Shown at the end.', '在课程结束时显示。')}
summary: "${text('Three members tolerate one crash.', '3 节点集群可以容忍 1 个节点宕机。')}"
`;
}
