/** @module-tag long */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { describe, expect, it, onTestFinished } from 'vitest';
import { collect } from '../../src/assignments/index.ts';
import { type Input, readInputs } from '../../src/assignments/inputs/index.ts';
import { type Bytes, utf8Encode } from '../../src/base/index.ts';
import { soleAssignment } from '../../src/ui/learn/assignments/grading/openDocuments.ts';
import { scriptOf } from '../cli/support.ts';
import { scaled } from '../scale.ts';
import { attachment, bufferOf, linkOf, mail, mailbox, multipart, pack, part, wrap, zip } from './containers.ts';
import { ASSIGNMENT, bytesOf, pathOf, submissionFile } from './support.ts';

const ANN = linkOf('Ann');
const BO = linkOf('Bo');
const BO_FILE = submissionFile({ name: 'Bo' });
const ASSIGNMENT_LINK = bytesOf('assignment-1.txt').trim();
const HOMEWORK_FILE = `<!doctype html><script type="application/json" id="assignment">${bytesOf('assignment-1.json').replaceAll('<', '\\u003c')}</script>`;
const QUOTE = `\r\nOn Monday you wrote:\r\n> ${wrap(ASSIGNMENT_LINK, 72, '\r\n> ')}\r\n`;

const input = (file: Bytes, name = 'f'): Input => ({ name, read: async () => bufferOf(file) });
const folder = (name: string, ...inputs: Input[]): Input => ({ name, list: async () => inputs });
const utf16 = (text: string): Bytes => Buffer.from(`\ufeff${text}`, 'utf16le').toString('latin1');
const scanned = (link: string) => `https://scanner.example/?url=${encodeURIComponent(link)}&data=05`;
const plain = (text: Bytes) => part('text/plain', text);
const word = (xml: string) => zip({ '[Content_Types].xml': '<Types/>', 'word/document.xml': `<w:p>${xml}</w:p>` });
const FRAGMENT = ANN.slice(ANN.indexOf('#') + 1);

/** A line for each result: the graded, the not graded, the skipped. */
async function outcome(file: Bytes | Input): Promise<readonly string[]> {
  const { accepted, rejected, skipped } = collect(ASSIGNMENT, await readInputs([typeof file === 'string' ? input(file) : file]));
  return [
    ...accepted.map(({ source, submission }) => `${source}: ${submission.name}`),
    ...rejected.map(({ source, cause }) => `${source}: ${cause.code === 'limit' ? cause.limit : cause.code}`),
    ...skipped.map(({ source, cause }) => `${source}: skipped, ${cause.code}`),
  ];
}

describe('one link', () => {
  it.each([
    ['glued to a word', `${ANN}thanks`],
    ['glued to a student number, and wrapped', wrap(`${ANN}20260001_Ann`, 50, '\n')],
    ['glued to itself', ANN + ANN],
    ['above a quoted mail', `${ANN}\n-----Original Message-----`],
    ['through two scanners', scanned(scanned(ANN))],
    ['through three, with lower-case escapes', scanned(scanned(scanned(ANN))).replace('253D', '253d')],
    [
      'through Proofpoint 2',
      `https://scanner.example/v2/url?u=${ANN.replace(/[-_#=:]/g, (c) => `-${c.charCodeAt(0).toString(16).toUpperCase()}`)}&d=1`,
    ],
    ['through Proofpoint 3', `https://scanner.example/v3/__${ANN.replace('#', '*')}__;Iw!!x$`],
    ['as target and text', `<p><a href="${ANN}">${ANN}</a></p>`],
    ['with a shortened text', `<a href="${scanned(ANN).replace('&', '&amp;')}">${ANN.slice(0, 60)}…</a>`],
    ['whose first line became the target', `<a href="${ANN.slice(0, 70)}">${ANN.slice(0, 70)}</a><br>${ANN.slice(70)}`],
    ['with <br>', `<div>${wrap(ANN, 35, '<br />\n&gt; ')}</div>`],
    ['with <wbr> and spans', `<span>${wrap(ANN, 9, '<wbr></span><span class="x">')}</span>`],
    ['with entities', ANN.replace('#', '&#35;').replace('=', '&#x3d;&shy;')],
    ['in angle brackets beside a tag', `<${ANN}><br>`],
    ['in UTF-16', utf16(`老师好 ${ANN}`)],
    ['in the JSON of a chat', JSON.stringify({ messages: [{ text: ANN }] })],
    ['in a Word document', word(`<w:t>${wrap(ANN, 40, '</w:t><w:t>')}</w:t>`)],
    ['behind a label in Word', word(`<w:hyperlink r:id="rId4" w:anchor="${FRAGMENT}"><w:t>My work</w:t></w:hyperlink>`)],
    ['in Word with a cut target', word(`<w:hyperlink w:anchor="${FRAGMENT.slice(0, 50)}"><w:t>${ANN}</w:t></w:hyperlink>`)],
    [
      'in a Word field',
      word(`<w:instrText>${wrap(`HYPERLINK "a" \\l "${FRAGMENT}"`, 9, '</w:instrText><w:instrText>')}</w:instrText>`),
    ],
    ['in a simple Word field', word(`<w:fldSimple w:instr="HYPERLINK &quot;a&quot; \\l &quot;${FRAGMENT}&quot;"/>`)],
    ['in a field of RTF', `{\\rtf1{\\field{\\*\\fldinst HYPERLINK "a" \\\\l "${FRAGMENT}"}}}`],
    ['in an Outlook message', `\xd0\xcf\x11\xe0${utf16(ANN)}`],
    ['in a base64 mail', mail(multipart('alternative', plain(ANN), part('text/html', `<a href="${ANN}">link</a>`)))],
    [
      'in a mail whose plain part has cut it',
      mail(multipart('alternative', plain(ANN.slice(0, 80)), part('text/html', `<a href="${ANN}">x</a>`))),
    ],
    [
      'in a quoted-printable mail',
      mail(
        `Content-Transfer-Encoding: quoted-printable\r\n\r\n${wrap(ANN, 20, '\n').replace('=', '=3D').replaceAll('\n', '=\r\n')}`,
      ),
    ],
    ['in a flowed mail', mail(part('text/plain; format=flowed; delsp=yes', wrap(ANN, 37, ' \r\n')))],
    ['in a GB18030 mail', mail(part('text/plain; charset=gb18030', `\xc0\xcf\x81\x30\x81\x30${ANN}\xd0\xbb`))],
    ['in a UTF-16 part', mail(part('text/plain; charset=utf-16', utf16(ANN)))],
    ['in a mail whose lines end in CR', mail(plain(ANN)).replaceAll('\n', '')],
    ['in a mail saved as UTF-16', utf16(mail(plain(ANN)))],
    ['in a subject', `From: ann@example.org\nSubject: =?utf-8?b?${bufferOf(ANN).toString('base64')}?=\n\n`],
    ['below lines that resemble headers', `From: Ann\nLink: ${ANN}`],
  ])('is one submission %s', async (_, file) => {
    expect(await outcome(file)).toEqual(['f: Ann']);
  });

  it('is found wherever a line break falls', async () => {
    for (let width = 20; width < 130; width++)
      expect(await outcome(wrap(scanned(scanned(ANN)), width, '\r\n> '))).toEqual(['f: Ann']);
  });
});

it.each<[string, Bytes | Input, readonly string[]]>([
  ['a reply with a file', mail(multipart('mixed', plain(QUOTE), attachment('bo.json', BO_FILE))), ['f/bo.json: Bo']],
  ['a reply with a link and a cut quote', mail(plain(ANN + QUOTE.slice(0, 200))), ['f #1: Ann']],
  ['a reply with nothing', mail(plain(`See attached${QUOTE}`)), ['f: onlyAssignment']],
  ['such a reply as text', `See attached${QUOTE}`, ['f: onlyAssignment']],
  [
    'the assignment in a course system',
    zip({ 'Bo/homework.json': bytesOf('assignment-1.json') }),
    ['f/Bo/homework.json: onlyAssignment'],
  ],
  ["the teacher's link", ASSIGNMENT_LINK, ['f: skipped, onlyAssignment']],
  ["the teacher's homework file", HOMEWORK_FILE, ['f: skipped, onlyAssignment']],
  ['a homework file sent back', mail(attachment('h.html', HOMEWORK_FILE)), ['f/h.html: onlyAssignment']],
  ['a cut link beside a whole one', `<p>${ANN}<p>${BO.slice(0, -9)}`, ['f #1: Ann', 'f #2: damaged']],
  ['a text and a target that differ', `<a href="${BO}">${ANN}</a>`, ['f #1: Ann', 'f #2: Bo']],
  [
    'a mail with a link, its file, a logo and a PDF',
    mail(multipart('mixed', plain(BO), attachment('bo.json', BO_FILE), part('image/png', 'PNG'), attachment('a.pdf', '%PDF-1.7'))),
    ['f: Bo', 'f/a.pdf: opaque', 'f/bo.json: skipped, duplicate', 'f/2 (image/png): skipped, mailPart'],
  ],
  [
    'forwarded mails',
    mail(multipart('mixed', `Content-Type: message/rfc822\r\n\r\n${mail(plain(ANN))}`, attachment('2.eml', mail(plain('Sorry'))))),
    ['f/1 (message/rfc822): Ann', 'f/2.eml: emptyMail'],
  ],
  [
    'a mailbox',
    mailbox(mail(plain(ANN)), mail('\nFrom here on\nI am late'), mail(attachment('=?gb2312?b?1/fStQ==?=', zip({ b: BO_FILE })))),
    ['f #1 (ann@example.org): Ann', 'f #3 (ann@example.org)/作业/b: Bo', 'f #2 (ann@example.org): emptyMail'],
  ],
  ...Object.entries({
    base64: mail(plain(ANN)),
    'plain text': mail(`\r\n${ANN}\r\nFrom: Teacher\r\nSubject: Quoted\r\n\r\n`),
    'parts and no last line break': mail(multipart('mixed', plain(ANN))).trimEnd(),
  }).map(([kind, first]): [string, Bytes, string[]] => [
    `mails that are concatenated to one with ${kind}`,
    `${first}Received: by a\r\n\tfor b\r\n${mail(multipart('mixed', attachment('b', BO_FILE)))}${mail(plain('Sorry'))}`,
    ['f #1 (ann@example.org): Ann', 'f #2 (ann@example.org)/b: Bo', 'f #3 (ann@example.org): emptyMail'],
  ]),
  [
    'an archive',
    zip({
      '\xd5\xc5\xc8\xfd/a.txt': ANN,
      [utf8Encode('李四.zip')]: zip({ '../b.json': BO_FILE }),
      '__MACOSX/._a.txt': 'x',
      '.DS_Store': 'x',
      locked: { ...pack(ANN), flags: 1 },
      changed: { ...pack(ANN), crc: 1 },
      lzma: { ...pack(ANN), method: 14 },
      'c.rar': 'Rar!\x1a\x07',
      video: { ...pack(''), size: 3e9 },
    }),
    [
      'f/张三/a.txt: Ann',
      'f/李四.zip/../b.json: Bo',
      'f/locked: encrypted',
      'f/changed: damagedArchive',
      'f/lzma: compression',
      'f/c.rar: archive',
      'f/video: long',
    ],
  ],
  ['half an archive', zip({ a: ANN }).slice(0, 100), ['f: damagedArchive']],
  ['an empty archive', zip({}), ['f: empty']],
  ['JSON in GBK', zip({ a: '{"name": "\xd5\xc5\xc8\xfd"}' }), ['f/a: encoding']],
  ['deep nesting', [1, 2, 3, 4, 5, 6].reduce((inner) => zip({ z: inner }), ANN), ['f/z/z/z/z/z: depth']],
  ['too many mails', mailbox(...Array(10_001).fill('To: a\n')), ['f: parts']],
  ['too many links', Array.from({ length: 10_002 }, (_, i) => `#submission=x${i}.`).join(''), ['f: parts']],
  ['too many lines', mail('\n'.repeat(5_000_001)), ['f: lines']],
  ['a page without text', '<p><br></p>', ['f: foreign']],
  ['too large a file', { name: 'f', size: 3e8, read: () => Promise.reject() }, ['f: long']],
  [
    'a folder',
    folder('d', folder('d/b', input(ANN, 'd/b/a')), folder('d/c'), folder('d/.git', input(BO)), input('', 'd/Thumbs.db'), {
      name: 'd/gone',
      read: () => Promise.reject(new Error('deleted')),
    }),
    ['d/b/a: Ann', 'd/gone: unreadable', 'd/.git: skipped, hidden', 'd/c: skipped, emptyFolder'],
  ],
  ['too large a folder', folder('d', ...Array(10_001).fill(input(ANN))), ['d: files']],
])('accounts for %s', async (_, file, expected) => {
  expect(await outcome(file)).toEqual(expected);
});

describe('pasted JSON', () => {
  const name = '张三 "}" & Bo';
  const json = bytesOf('submission-1.json').replace(utf8Encode('"张三"'), utf8Encode(JSON.stringify(name)));
  const letter = `Dear teacher :-{ "\n${json}\nRegards }`;
  const html = letter.replaceAll('&', '&amp;').replaceAll('\n  ', '<br>&nbsp; ');

  it.each([
    ['between greetings', mail(plain(letter))],
    ['in an 8-bit mail', mail(`\r\n${letter}`)],
    ['in both parts of a mail', mail(multipart('alternative', plain(letter), part('text/html', html)))],
    ['as an inline part', mail(multipart('mixed', plain('Hi'), part('text/plain', json, 'Content-Disposition: inline\r\n')))],
    ['in HTML with indentation', html],
    ['in HTML with entities', `<pre>${json.replace('&', '&amp;')}</pre>`],
    ['in a quote', letter.replaceAll('\n', '\r\n> ')],
    ['before a signature', `${json}-- \nAnn`],
    ['repeated, and beside its link', `${letter}${letter} ${linkOf(name)}`],
  ])('is one submission %s', async (_, file) => {
    expect(await outcome(file)).toEqual([`f: ${name}`]);
  });

  it('is named if it is cut, or if its name could be misread', async () => {
    expect(await outcome(`Hi\n${json.slice(0, 150)}\n${BO_FILE}`)).toEqual(['f #2: Bo', 'f #1: syntax']);
    expect(await outcome(letter.replace(utf8Encode('张三'), '\xd5\xc5\xc8\xfd'))).toEqual(['f: garbled']);
    expect(await outcome(`\xd0\xcf\x11\xe0${letter}`)).toEqual(['f: opaque']);
    const [received] = await readInputs([input(letter.replace('"name":', '"name";'))]);
    expect(received?.read).toMatchObject({ error: { code: 'syntax', line: 6, column: 9 } });
  });
});

it.each(['_/', '/', '_'])("skips Moodle's online text only beside that student's submission (%s)", async (separator) => {
  const text = (id: number) => `Bo Li_${id}_assignsubmission_onlinetext${separator}onlinetext.html`;
  const file = `Bo Li_1_assignsubmission_file${separator}a.json`;
  const beside = (html: string) => outcome(zip({ [file]: BO_FILE, [text(1)]: html, [text(2)]: '<p>see file</p>' }));
  const others = [`f/${file}: Bo`, `f/${text(2)}: foreign`];
  expect(await beside('<p>see file</p>')).toEqual([...others, `f/${text(1)}: skipped, comment`]);
  expect(await beside(`<p>${BO}</p>`)).toEqual([...others, `f/${text(1)}: skipped, duplicate`]);
  expect(await beside(`<p>${BO.slice(0, -9)}</p>`)).toContain(`f/${text(1)}: damaged`);
});

it("skips Blackboard's receipts, unless the attempt has no submission", async () => {
  const [ann, bo, cy] = ['ann', 'bo', 'cy'].map((user) => `Homework 1_${user}_attempt_2026-01-05-10-00-00`);
  const receipt = 'Name: A student\nAssignment: Homework 1\n\nSubmission Field:\n';
  const files = {
    [`${ann}.txt`]: receipt + ANN,
    [`${ann}_a.txt`]: ANN,
    [`${bo}.txt`]: receipt,
    [`${bo}_b.json`]: BO_FILE,
    [`${cy}.txt`]: receipt,
  };
  for (const collected of [zip(files), folder('f', ...Object.entries(files).map(([name, file]) => input(file, `f/${name}`)))])
    expect(await outcome(collected)).toEqual([
      `f/${ann}.txt: Ann`,
      `f/${bo}_b.json: Bo`,
      `f/${cy}.txt: foreign`,
      `f/${ann}_a.txt: skipped, duplicate`,
      `f/${bo}.txt: skipped, receipt`,
    ]);
});

it.each<Readonly<Record<string, Bytes>>>([
  { 郑伟: '\xd6\xa3\xce\xb0' },
  { hw毛伟: 'hw\xc3\xab\xce\xb0', 张三: '\xd5\xc5\xc8\xfd' },
  { Müller: 'M\x81ller', Größe: 'Gr\x94\xe1e' },
  { José: 'Jos\x82' },
  ...['Müller', 'Dvořák', 'Иван', 'a · b', '郑伟', '김민'].map((name) => ({ [name]: utf8Encode(name) })),
])('decodes the names of an archive: %j', async (names) => {
  const archive = zip(Object.fromEntries(Object.values(names).map((name) => [name, ''])));
  expect(await outcome(archive)).toEqual(Object.keys(names).map((name) => `f/${name}: empty`));
});

it("opens the assignment in a teacher's mail for the student, and no mail with a submission", async () => {
  const open = async (...parts: Bytes[]) => soleAssignment(await readInputs([input(mail(multipart('mixed', ...parts)))]));
  expect(await open(plain(ASSIGNMENT_LINK), attachment('notes.pdf', '%PDF'), part('image/png', 'PNG'))).toEqual(ASSIGNMENT);
  expect(await open(plain(QUOTE), attachment('bo.json', BO_FILE))).toBeUndefined();
});

describe('random inputs', () => {
  type Tree = { readonly leaf: number } | { readonly container: 'zip' | 'mail' | 'mailbox'; readonly children: readonly Tree[] };
  const trees = (depth: number): fc.Arbitrary<Tree> => {
    const leaf = fc.record({ leaf: fc.nat(7) });
    if (depth === 0) return leaf;
    const children = fc.array(trees(depth - 1), { minLength: 1, maxLength: 3 });
    return fc.oneof(leaf, fc.record({ container: fc.constantFrom('zip', 'mail', 'mailbox'), children }));
  };

  /** The first four kinds of leaf are submissions, each of another student. */
  function build(root: Tree): { readonly file: Bytes; readonly students: readonly string[]; readonly leaves: number } {
    const students: string[] = [];
    let leaves = 0;
    function fileOf(tree: Tree): Bytes {
      if ('leaf' in tree) {
        const name = `Student ${++leaves}`;
        if (tree.leaf < 4) students.push(name);
        const link = linkOf(name);
        const graded = [
          submissionFile({ name }),
          `${link}bye${QUOTE}`,
          `<a href="${scanned(link)}">${link}</a>`,
          mail(plain(link)),
        ];
        return [...graded, link.slice(0, -7), '', QUOTE, '\x89PNG\0'][tree.leaf] ?? '';
      }
      const files = tree.children.map(fileOf);
      if (tree.container === 'zip') return zip(Object.fromEntries(files.entries()));
      const attached = files.map((file, i) => attachment(`${i}`, file));
      return tree.container === 'mail' ? mail(multipart('mixed', plain(QUOTE), ...attached)) : mailbox(...attached.map(mail));
    }
    return { file: fileOf(root), students, leaves };
  }

  it('are each graded or named', async () => {
    const property = fc.property(trees(3), async (tree) => {
      const { file, students, leaves } = build(tree);
      const { accepted, rejected, skipped } = collect(ASSIGNMENT, await readInputs([input(file)]));
      expect(accepted.map(({ submission }) => submission.name)).toEqual(students);
      expect(accepted.length + rejected.length + skipped.length).toBe(leaves);
    });
    await fc.assert(property, { numRuns: scaled(30) });
  });

  it('are still answered after random damage', async () => {
    const edits = fc.array(fc.tuple(fc.nat(), fc.nat(40), fc.string({ unit: 'binary-ascii' })), { minLength: 1, maxLength: 4 });
    const property = fc.property(trees(2), edits, async (tree, changes) => {
      const file = changes.reduce((bytes, [place, removed, added]) => {
        const at = place % (bytes.length + 1);
        // An odd count overwrites, which keeps the offsets of an archive.
        return bytes.slice(0, at) + added + bytes.slice(at + (removed % 2 === 1 ? added.length : removed));
      }, build(tree).file);
      expect(await outcome(file)).not.toEqual([]);
    });
    await fc.assert(property, { numRuns: scaled(30) });
  });
});

it('refuses archives that unpack to gigabytes, under a heap of 200 MB', { timeout: 120_000 }, () => {
  const directory = mkdtempSync(join(tmpdir(), 'grade-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const zeros = pack(Buffer.alloc(19_000_000));
  const copies = (count: number, entry: typeof zeros) => Object.fromEntries(Array.from({ length: count }, (_, i) => [i, entry]));
  const bombs = {
    flat: zip(copies(200, zeros)),
    nested: zip({ inner: zip(copies(200, zeros)) }),
    percent: zip({ escapes: '%41'.repeat(6_000_000) }),
    understated: zip({ small: { ...zeros, size: 100 } }),
  };
  for (const [name, file] of Object.entries(bombs)) writeFileSync(join(directory, name), file, 'latin1');
  const args = ['--max-old-space-size=200', scriptOf('grade'), pathOf('assignment-1.json'), directory, '--json'];
  const { status, stdout } = spawnSync(process.execPath, args, { encoding: 'utf8' });
  expect(JSON.parse(stdout).rejected).toMatchObject([
    { cause: 'limit' },
    { cause: 'limit' },
    { cause: 'foreign' },
    { cause: 'damagedArchive' },
  ]);
  expect(status).toBe(1);
});
