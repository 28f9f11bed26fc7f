/** The words that tell a member's name from a heading, a title or a variable, in English and Chinese. */
import { normalize, type Source } from './textSource.ts';

const ROLES = 'leader|follower|candidate|领导者|领导人|跟随者|追随者|候选人|候选者';
const MACHINES = 'server|node|member|peer|replica|machine|host|process|log|节点|服务器|成员|副本|日志';

/** `Term 3 leader:` is a name. */
export const CURRENT_TERM = new RegExp(
  `^(?:(?:current[ _-]?)?term|(?:当前)?任期)(?!\\p{L}| *\\d+[ 的]*(?:${ROLES})[^:]*:)\\s*[:=]?\\s*`,
  'iu',
);
export const INDEX_LABEL =
  /^(?:(?:(?:log|entry|slot)[ _-]?)?(?:index(?:es)?|indices|idx|slots?|pos(?:itions?)?|entry|number)(?: ?#| no\.?)?|#|(?:日志|条目)?(?:索引|下标|序号|槽位|位置)号?)(?![\p{L}\d_])/iu;
export const EMPTY_LOG = /^[([<]?(?:empty(?: log)?|no entries|空(?:日志)?|∅)[)\]>]?$/i;

/** The end of a row, as in `1 1 2 (leader)` or `1 1 2 <- leader`. */
export const FINAL_ROLE = new RegExp(`(?<=\\s)(?:<-+ *|← *)?[([]?(?:(?:old|new|current) )?(?:${ROLES})[)\\]]?$`, 'i');
/** Describes a member or an entry, and so is unlikely to be a command. */
export const REMARK = new RegExp(
  `^(?:${ROLES}|learner|term|(?:un)?committed|crashed|down|offline|宕机|已提交|未提交)(?![a-z=])`,
  'i',
);

const ROLE = new RegExp(`(?<![a-z])(?:${ROLES})(?![a-z])`, 'i');
const MEMBER = new RegExp(`^(?:[a-z]?#|@|(?:${MACHINES})[ _-]?(?:@|#(?: .+)?)|.+ (?:server|node|member|peer|replica)(?: [#@])?)$`);
const NOT_A_MEMBER =
  /index|commit|applied|voted|term$|(?<![a-z])(?:(?:sub)?totals?|sum|count|average|mean|length|size|quorum|majority|votes?|commands?|values?|others|rest|all|(?:server|node|member|peer|replica|follower)s)(?![a-z])|索引|提交|任期$|[合总小]计|总[和数]|平均|长度|多数派|节点数|其[他余]|命令/i;
/** `Leader of the current term` is a member, whatever words describe it. */
const DESCRIBED_MEMBER = new RegExp(`^(?:\\w+ )?(?:${ROLES}|server|node|member) (?:of|for|in|with|without|that) `, 'i');
/** `S2, S3`, `S2-S5`, `S2 S3`, `a, b`, `(a)(b)`, `Ann and Bo` and `S2 (x3)`. */
const SEVERAL_MEMBERS =
  /\d *(?:[,+~/至到-]|\.{2,}|to|through|or) *\p{L}*\d|(?<!\p{L})(\p{L}+ ?)\d+(?:,| -| to| or)? +\1\d|^\(?[a-z]\)? *[,+~/(-] *\(?[a-z](?![a-z\d])| and |[&和与]|[ (][x×] ?\d/iu;

/** The pattern of a series of names: `S#` for `S1 (leader)` and `S2`, and `@` for `a` and `b`. */
export function patternOf(name: Source): string {
  return name.syntax
    .replace(/\(_*\)|[*`]/g, '')
    .trim()
    .toLowerCase()
    .replace(/(?<![a-z\d])[a-z]$|[甲乙丙丁戊己庚辛壬]$/, '@')
    .replace(/\d+|[一二三四五六七八九]/g, '#');
}

export function hasRole(name: Source): boolean {
  return ROLE.test(name.syntax);
}

/** A lone `i` may stand for "index". */
export function isUsualName(name: Source): boolean {
  return hasRole(name) || (MEMBER.test(patternOf(name)) && name.syntax !== 'i');
}

export function namesNoMember(name: Source): boolean {
  return NOT_A_MEMBER.test(name.syntax) && !DESCRIBED_MEMBER.test(name.syntax);
}

export function namesSeveralMembers(name: Source): boolean {
  return SEVERAL_MEMBERS.test(normalize(name.text));
}
