/** The page's messages, the lessons and the tutorial use the standard terms of GLOSSARY.md instead of the wordings listed here. */
import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

const RETIRED: readonly (readonly [retired: RegExp, standard: string])[] = [
  [/\b(another|new|old|its) futures?\b(?! revision| leader)/i, 'branch'],
  [/\bPace\b/, 'Speed'],
  [/\bStop (leader|\$\{)/, 'Crash'],
  [/\b(the|a) split\b(?! vote)/i, 'partition'],
  [/\b(Member|Replicated) log\b/, 'Server log, Raft log'],
  [/\ba rehearsal\b|\byeses\b/i, 'PreVote'],
  [/\btimers? (runs?|ran|has run) out\b|\bpatience\b/i, 'election timeout'],
  [/\bto resign\b|\bit resigns\b/i, 'step down'],
  [/\bbeing copied\b/, 'being replicated'],
  [/\b(whoever|somebody)\b/i, 'the name of the subject'],
  // The paper has more than Figure 2: the no-op entry is in §8, and the rejection hints are in §5.3.
  [
    /\b(unlike in|as in|not in|volatile in|follow) the (Raft )?paper\b(?!’s Figure)|\bthe paper (would|also|decrements)/i,
    'Figure 2',
  ],
  [/与论文(的差异|不同|一致)|论文(为准|中没有|只减|的做法)/, '图 2'],
  [/个成员|投票成员/, '节点'],
  [/["'`]复制日志["'`]/, 'Raft 日志'],
  [/修订版本/, 'revision'],
  [/提交位置/, 'commit index'],
  [/块磁盘的确认/, '节点落盘确认'],
  [/在途(?!中)/, '发送中、传输中'],
  [/(个|的)未来/, '分支'],
  [/回到实时/, '回到最新'],
  [/您/, '你'],
  [/控制台|(?<!锁|持锁者的)会话/, '终端'],
  [/(?<!添加|移除|修改|集群|现有|需要)成员(?!变更|管理)/, '节点'],
  [/(name\}|members\)\}|节点) ?(已停止|崩溃)|(stopped|down): '已停止'|停机|未运行/, '宕机, or 未启动 if it has never started'],
  [
    /暂停 ?(\$\{|n\d|Alice|节点|进程|客户端)|(\}|n\d|进程|节点|客户端) ?(已|未|被|没有)?暂停|暂停的(节点|进程)/,
    '挂起; 暂停 is for playback',
  ],
  [/同步到 (\d|\$\{)|已有条目 \$\{|saved: '已保存'/, '确认'],
  [/["'，。]应用(["，。在向用想]|可以|不再|负责)|[个的让]应用(?!程序)/, '应用程序; 应用 is for entries'],
  [/空白条目|noop: '空日志'/, '空条目'],
  [/不变量/, '不变式'],
  [/播放头/, '播放位置'],
  [/[入出]站/, '入向、出向'],
  [/我们能看到/, '实际上'],
  [/对得上/, '匹配'],
  [/条(空|新的|已提交的)?日志|(?<!Raft |服务)日志 (\d|\$\{)|日志中的一条记录/, '条目'],
  [/服务端日志/, '服务日志'],
  [/(保存|最近)的记录/, '运行记录'],
  [/预投票/, 'PreVote'],
  [/(then|else) 分支|\b(then|else) branch/, 'success, failure'],
  [/能选举|可选主|['"`]能提交['"`]/, '可选出 Leader、可写入'],
  [/消息发不到|联系不上/, '失联'],
  [/多数节点/, '多数派'],
  [/不变式(\\u200b)?成立/, '安全检查通过'],
  [/回复/, '响应'],
  [/回放/, '重放'],
  [/扣留/, '拦截'],
];

const FILES = [
  ...['src/i18n/en', 'src/i18n/zh', 'src/lessons/sources', 'src/runs/faults/families'].flatMap((folder) =>
    readdirSync(folder, { recursive: true, encoding: 'utf8' })
      .filter((name) => /\.\w+$/.test(name))
      .map((name) => `${folder}/${name}`),
  ),
  ...['introduction', 'raft', 'dataModel', 'usage'].map((name) => `src/ui/learn/tutorial/rows/${name}.ts`),
];

test('no message, lesson or tutorial row uses a retired term', () => {
  const findings = FILES.flatMap((file) => {
    const withoutComments = readFileSync(file, 'utf8').replace(/^\s*(\/\*|\*|\/\/|#).*$/gm, '');
    return RETIRED.flatMap(([retired, standard]) => {
      const match = retired.exec(withoutComments);
      return match === null ? [] : [`${file}: “${match[0]}”, use ${standard}`];
    });
  });
  expect(findings).toEqual([]);
});
