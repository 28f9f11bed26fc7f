/** Ranks entries against a query in English, Chinese or both, ignoring case, character width and word order. Pure. */

/** An entry's texts, each in all languages. */
export interface SearchTexts {
  readonly titles: readonly string[];
  /** Other names for it, which are not shown. */
  readonly aliases: readonly string[];
  /** Its group and section. */
  readonly categories: readonly string[];
  readonly notes: readonly string[];
}

/**
 * A word of a query also matches the other words of its row in the same script, with a lower score. A translation would stray too
 * far: "heal" is 恢复, which also means "reset".
 */
const SYNONYMS: readonly (readonly string[])[] = [
  ['crash', 'stop', 'kill', '宕机', '停止', '崩溃', '杀掉', '停掉'],
  ['start', 'restart', 'reboot', 'revive', '启动', '重启'],
  ['partition', 'split', '分区', '脑裂'],
  ['cut', 'disconnect', '切断', '断开', '断网'],
  ['heal', 'repair', 'fix', 'reconnect', 'rejoin', '修复', '恢复', '重连'],
  ['pause', 'freeze', 'suspend', '暂停', '挂起', '冻结'],
  ['resume', 'unpause', 'unfreeze'],
  ['put', 'write', '写入'],
  ['dark', 'night', '深色', '暗色', '夜间', '暗黑'],
  ['presentation', 'projector', 'large', '演示', '投影', '大屏'],
  ['maximize', 'maximise', 'fullscreen', '最大化', '全屏'],
  ['console', 'terminal', 'shell', '终端', '控制台'],
  ['member', 'node', 'server', '节点', '成员'],
  ['speed', 'slow', 'fast', '速度', '倍速'],
  ['language', 'chinese', '语言'],
  ['remove', 'delete', '移除', '删除'],
  ['election', 'elect', '选举', '选主'],
  ['transaction', 'txn', '事务'],
  ['image', 'picture', 'screenshot', '图片', '截图'],
];

const FILLER_WORDS = ['a', 'an', 'the', 'to', 'of', 'is', 'what', 'how', 'do', 'i', 's', 'show', '的', '把', '让'];
/** Chinese has no spaces, so these are cut out of a query's words. */
const CHINESE_FILLERS = /怎么|怎样|如何|我要|我想|一下/g;
const WEIGHTS = { titles: 4, aliases: 3.5, categories: 3, notes: 1 } as const;
const SYNONYM_FACTOR = 0.8;
/**
 * Added if the query is most of a title, so that "term" comes before "term of an entry". Smaller shares leave the order as it is.
 */
const COVERAGE_BONUS = 3;
const MIN_COVERAGE = 0.7;

const HAN = /\p{Script=Han}/u;
/** A run of Chinese characters, a fraction such as 1/50, or a run of other letters and digits. */
const WORD = /\p{Script=Han}+|\d+\/\d+|(?:(?!\p{Script=Han})[\p{L}\p{N}])+/gu;

/** The entries that match every word of the query, best first and otherwise in their given order. A blank query matches all. */
export function search<Entry extends SearchTexts>(entries: readonly Entry[], query: string): readonly Entry[] {
  if (query.trim() === '') return entries;
  const typed = wordsOf(query.replace(CHINESE_FILLERS, ' '));
  const words = typed.every(isFiller) ? typed : typed.filter((word) => !isFiller(word));
  return entries
    .map((entry) => ({ entry, score: scoreOf(entry, words) }))
    .filter(({ score }) => score > 0)
    .sort((a, b) => b.score - a.score)
    .map(({ entry }) => entry);
}

function scoreOf(entry: SearchTexts, words: readonly string[]): number {
  // A title may list several names, as in "quorum, majority".
  const names = entry.titles.flatMap((title) => [title, ...title.split(/[,、(（]/)]);
  const titles = [...names, ...entry.aliases].map((title) => wordsOf(title).filter((word) => !isFiller(word)));
  const fields = [
    { weight: WEIGHTS.titles, words: entry.titles.flatMap(wordsOf) },
    { weight: WEIGHTS.aliases, words: entry.aliases.flatMap(wordsOf) },
    { weight: WEIGHTS.categories, words: entry.categories.flatMap(wordsOf) },
    { weight: WEIGHTS.notes, words: entry.notes.flatMap(wordsOf) },
  ];
  /** The words that matched, after splitting and replacing by synonyms. */
  const matched: string[] = [];

  function scoreWord(word: string): number {
    let best = { score: 0, form: word };
    for (const form of [word, ...synonymsOf(word)])
      for (const field of fields) {
        const score = field.weight * matchQuality(field.words, form) * (form === word ? 1 : SYNONYM_FACTOR);
        if (score > best.score) best = { score, form };
      }
    if (best.score > 0) matched.push(best.form);
    return best.score > 0 || !HAN.test(word) ? best.score : scoreParts(word);
  }

  /** Chinese has no spaces: 深色主题 matches if its longest matching prefix of two or more characters and the rest both do. */
  function scoreParts(word: string): number {
    for (let end = word.length - 2; end >= 2; end--) {
      const head = word.slice(0, end);
      if (fields.some((field) => [head, ...synonymsOf(head)].some((form) => matchQuality(field.words, form) > 0)))
        return Math.min(scoreWord(head), scoreWord(word.slice(end)));
    }
    return 0;
  }

  const scores = words.map(scoreWord);
  if (scores.length === 0 || scores.includes(0)) return 0;
  const coverage = titles.map((title) => {
    const covered = matched.filter((word) => matchQuality(title, word) > 0);
    return Math.min(1, covered.join('').length / Math.max(1, title.join('').length));
  });
  return (
    scores.reduce((sum, score) => sum + score) + COVERAGE_BONUS * Math.max(0, ...coverage.filter((share) => share >= MIN_COVERAGE))
  );
}

/** 1 for a whole word (or its singular) and for any part of a Chinese text, less for the start of a word, 0 for no match. */
function matchQuality(words: readonly string[], word: string): number {
  if (HAN.test(word)) return words.some((each) => each.includes(word)) ? 1 : 0;
  if (words.includes(word) || (word.length > 3 && words.includes(word.replace(/s$/, '')))) return 1;
  return words.some((each) => each.startsWith(word)) ? 0.75 : 0;
}

function synonymsOf(word: string): readonly string[] {
  const row = SYNONYMS.find((each) => each.includes(word) || each.includes(word.replace(/s$/, ''))) ?? [];
  return row.filter((other) => other !== word && HAN.test(other) === HAN.test(word));
}

function isFiller(word: string): boolean {
  return FILLER_WORDS.includes(word);
}

function wordsOf(text: string): readonly string[] {
  return text.normalize('NFKC').toLowerCase().match(WORD) ?? [];
}
