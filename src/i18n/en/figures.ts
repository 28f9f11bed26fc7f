/** The verdicts about a figure of logs and the errors in its text, for the page and the command line. */
import { type Ballot, type FigureErrorCode, MAX_INDEX, MAX_MEMBERS, MAX_TERM } from '../../figures/index.ts';
import { list, plural } from './lists.ts';

const ballots: Readonly<Record<Ballot['reason'], (voter: string) => string>> = {
  self: (voter) => `${voter} votes for itself.`,
  higherLastTerm: (voter) => `${voter} votes yes: the candidate’s last term is higher.`,
  notShorter: (voter) => `${voter} votes yes: the last terms are equal, and the candidate’s log is at least as long.`,
  lowerLastTerm: (voter) => `${voter} votes no: the candidate’s last term is lower.`,
  shorter: (voter) => `${voter} votes no: the last terms are equal, and the candidate’s log is shorter.`,
};

const errors: Readonly<Record<FigureErrorCode, (text: string) => string>> = {
  noRows: () => 'there is no log. Write a row of terms for each member.',
  emptyRow: () => 'the row is empty. Write - for an empty log, or remove the row.',
  notATerm: (text) => `“${text}” is not a term from 1 to ${MAX_TERM}.`,
  missingEntry: () => 'an entry is missing before the last one. A log has no gaps.',
  unclosedCommand: () => 'a closing parenthesis is missing.',
  badCurrentTerm: () => `give the current term once, as a number from 1 to ${MAX_TERM}, such as term=4.`,
  badHeading: () => 'the indexes must count 1 2 3 and so on. Give each log from its first entry.',
  ambiguousHeading: () =>
    'this may be a heading of indexes. If so, remove the row. If it is a log, name it like the other members.',
  ambiguousRule: () => 'these dashes may be a dividing line or an empty log. Remove the row, or write a single - for an empty log.',
  loneName: (text) =>
    `“${text}” has no entries, so it may be a title. Remove the row, or put the terms, or - for an empty log, after the name.`,
  notAMember: (text) => `“${text}” does not look like one member’s log. Remove the row, or name it like the other members.`,
  severalMembers: (text) => `“${text}” may stand for several members. Give each member a row of its own.`,
  repeatedName: () => 'an earlier row has the same name. Give one figure at a time, with one row for each member.',
  unnamedRow: () => 'this row has no name or first cell, so it may not be a log. Remove it, join it to the row above, or name it.',
  numberedMembers: () => 'the first cell may be a member’s number or a term. Name the members, or remove the heading.',
  indexedEntries: () =>
    'the entries may have indexes as well as terms. Write only the terms. If / separates logs here, name each log.',
  commentedRow: () => 'only some of the logs are comments. Remove the row, or its comment sign.',
  tooManyMembers: () => `a figure has at most ${MAX_MEMBERS} members.`,
  tooManyEntries: () => `a log has at most ${MAX_INDEX} entries.`,
};

export const figures = {
  possible: 'These logs can occur.',
  possibleLater: 'These logs can occur, but only with a leader of a later term than any in the logs.',
  impossible: (rule: string) => `These logs cannot occur. ${rule}`,
  undecided: 'Undecided: the search neither found a history nor ruled one out within its limit.',
  clusterSize: (members: number, unknown: number) =>
    `This assumes a cluster of ${plural(members, 'member', 'members')}${unknown === 0 ? '' : `, with ${plural(unknown, 'unknown log', 'unknown logs')}`}.`,
  moreMembers: 'If the cluster is larger, add a row ? for each member whose log is unknown.',
  needsEveryLog: 'To say who can win and which entries are safe, every log is needed.',
  exampleLogs: 'The history shows one possibility for each unknown log.',
  termsDecrease: 'Terms never decrease along a log.',
  aboveCurrentTerm: 'No entry can have a term above the current term.',
  logMatching: (index: number, term: number) =>
    `Log Matching is broken: two logs have an entry of term ${term} at index ${index}, but are not identical up to it.`,
  termBeginsTwice: (term: number) => `Term ${term} begins at two indexes, but a term has only one leader.`,
  noMajority: (term: number) => `No majority could have elected the leader of term ${term}.`,
  noHistory: 'A complete search found no sequence of elections and AppendEntries that leads to them.',
  elected: (term: number, leader: string, voters: readonly string[]) => `Term ${term}: ${leader} is elected by ${list(voters)}.`,
  appended: (count: number) => `It appends ${plural(count, 'entry', 'entries')}.`,
  replicated: (members: readonly string[], upTo: number) => `It replicates its log up to index ${upTo} to ${list(members)}.`,
  sentences: (sentences: readonly string[]) => sentences.join(' '),
  ballots,
  errors,
  inRow: (row: number, cause: string) =>
    `Row ${row}: ${cause} A row looks like S1: 1 1 2(x=3); the name and commands are optional.`,
};
