import { describe, expect, it } from 'vitest';
import {
  type Assignment,
  challengeItem,
  digestOf,
  encodeDocumentLink,
  inLanguage,
  lessonItem,
  MAX_DOCUMENT_LINK_CHARACTERS,
  readDocuments,
  type Submission,
  writeDocumentFile,
} from '../../src/assignments/index.ts';
import { below, createPrng, ok, utf8Decode, utf8Encode } from '../../src/base/index.ts';
import { DRILLS, LESSONS, loadDrill, loadLesson } from '../../src/lessons/index.ts';
import { withChallenge } from '../lessons/withChallenge.ts';
import { ASSIGNMENT, assignmentIn, bytesOf, readOne, submissionFile, submissionIn } from './support.ts';

const SUBMISSION = submissionIn(bytesOf('submission-1.json'));
const LINK = bytesOf('submission-1.txt').trim();

describe('version 1', () => {
  it('keeps its digest', () => {
    expect(digestOf(ASSIGNMENT)).toBe('c65d3228639a66c5');
    expect(SUBMISSION).toMatchObject({ assignment: digestOf(ASSIGNMENT), name: '张三' });
  });

  it.each([
    ['assignment-1', ASSIGNMENT, assignmentIn],
    ['submission-1', SUBMISSION, submissionIn],
  ])('reads and writes the file and the link of %s', (name, content, read) => {
    const link = bytesOf(`${name}.txt`).trim();
    expect(read(link)).toEqual(content);
    expect(writeDocumentFile(content)).toEqual(ok(bytesOf(`${name}.json`)));
    expect(encodeDocumentLink(content)).toEqual(ok(link.slice(link.indexOf('#'))));
  });
});

describe('timing out first', () => {
  const fileOf = (json: object) => utf8Encode(JSON.stringify(json));
  const formatOf = (content: Assignment | Submission) => {
    const file = writeDocumentFile(content);
    return file.ok && JSON.parse(utf8Decode(file.value)).format;
  };

  it('needs version 3 of a submission', () => {
    const file = (version: number, action: object) =>
      submissionFile({
        format: `etcdscope submission ${version}`,
        items: [{ attempt: { journal: [{ at: 3, ...action }], end: 4 } }],
      });
    const submission = submissionIn(file(3, { first: 2 }));
    const link = encodeDocumentLink(submission);
    expect(link.ok && submissionIn(link.value)).toEqual(submission);
    expect([submission, submissionIn(file(3, { wipe: 2 }))].map(formatOf)).toEqual([
      'etcdscope submission 3',
      'etcdscope submission 1',
    ]);
    expect(readOne(file(2, { first: 2 })).ok).toBe(false);
  });

  it('needs version 5 of an assignment, also in a shared lesson', () => {
    const file = (version: number, journal: readonly object[]) => {
      const scene = { format: 'etcdscope run 5', journal, marks: [{ at: 3, say: 'a' }] };
      const items = [{ type: 'lesson', id: 'own:a', title: 'a', scenes: [scene] }];
      return fileOf({ format: `etcdscope assignment ${version}`, isLesson: true, items });
    };
    const journal = [{ at: 3, first: 2 }];
    expect([file(5, journal), file(5, [])].map(assignmentIn).map(formatOf)).toEqual([
      'etcdscope assignment 5',
      'etcdscope assignment 4',
    ]);
    expect(readOne(file(4, journal)).ok).toBe(false);
  });
});

describe('an assignment', () => {
  it('has the same digest for its teacher and its students, with every built-in lesson and drill', async () => {
    const lessons = await Promise.all(LESSONS.map(({ id }) => loadLesson(id)));
    const drills = await Promise.all(DRILLS.map(({ id }) => loadDrill(id)));
    const fullAssignment: Assignment = {
      title: 'All',
      items: [...lessons.map(lessonItem), ...[...lessons.slice(1).map(withChallenge), ...drills].map(challengeItem)],
    };
    const file = writeDocumentFile(fullAssignment);
    expect(file.ok && digestOf(assignmentIn(file.value))).toBe(digestOf(fullAssignment));
  });

  it('can be reduced to one language', () => {
    const file = writeDocumentFile(inLanguage(ASSIGNMENT, 'zh'));
    const text = file.ok ? utf8Decode(file.value) : '';
    expect(text).toContain('"text": "把 x 改为 1。"');
    expect(text).not.toContain('"en"');
  });

  it('is refused as a link above the limit, and can still be a file', () => {
    const prng = createPrng(1, 'title');
    const text = Array.from({ length: 34_000 }, () => String.fromCharCode(40 + below(prng, 50))).join('');
    const answers = [true, false].map((isRight) => ({ text: 'a', isRight, why: '' }));
    const long: Assignment = { title: '', items: [{ type: 'question', text, answers }] };
    expect(encodeDocumentLink(long)).toMatchObject({ error: { code: 'long', most: MAX_DOCUMENT_LINK_CHARACTERS } });
    expect(writeDocumentFile(long).ok).toBe(true);
  });

  it('names the line and path of an error in a run that it holds', () => {
    const file = bytesOf('assignment-1.json').replace('"limit": 10', '"limit": -1');
    const line = file.slice(0, file.indexOf('"limit"')).split('\n').length;
    expect(readOne(file)).toMatchObject({ error: { path: 'items[1].challenge.challenge.limit', line } });
  });
});

describe('a submission', () => {
  const text = utf8Decode(bytesOf('submission-1.json'));
  const wrapped = (separator: string) => (LINK.match(/^.{60}|.{1,30}/g) ?? []).join(separator);

  it.each([
    ['UTF-16 with CRLF', Buffer.from(`\ufeff${text.replaceAll('\n', '\r\n')}`, 'utf16le').toString('latin1')],
    ['a sentence', utf8Encode(`老师好：${LINK}。谢谢`)],
    ['a mail with a signature', `Hello,\n\n${LINK}\n\nBest regards\nSan\n`],
    ['a quoted and wrapped mail', `> ${wrapped('\r\n> ')}\r\n> Thanks`],
    ['quoted-printable', wrapped('=\r\n').replace('submission=', 'submission=3D')],
    ['HTML', `<a href="${LINK}">here</a>`],
    ['a link scanner', `https://example.com/?url=${encodeURIComponent(LINK)}&data=1`],
    ['GBK', `\xc0\xcf\xca\xa6 ${LINK}`],
  ])('is read from %s', (_, file) => {
    expect(submissionIn(file)).toEqual(SUBMISSION);
  });

  it('is read from each link of a text, also after a truncated one, and once', () => {
    expect(readDocuments(`${LINK.slice(0, -5)}\n${LINK}\n${LINK}`).map((read) => read.ok)).toEqual([false, true]);
  });

  it.each([
    ['empty', ' \n'],
    ['syntax', bytesOf('submission-1.json').slice(0, 200)],
    ['syntax', `Here it is:\n${bytesOf('submission-1.json').slice(1)}`],
    ['encoding', '{"name": "\xd5\xc5\xc8\xfd"}'],
    ['damaged', LINK.slice(0, -9)],
    ['foreign', '{"name": "etcdscope"}'],
    ['foreign', 'Dear teacher'],
    ['run', '{"format": "etcdscope run 1"}'],
    ['run', 'https://example.org/#run=1abcdef'],
    ['newer', submissionFile({ format: 'etcdscope submission 4' })],
    ['content', submissionFile({ name: ' ' })],
    ['content', submissionFile({ items: [{ answer: [0] }, {}, {}] })],
  ])('is refused as %s', (code, file) => {
    expect(readOne(file)).toMatchObject({ ok: false, error: { code } });
  });
});
