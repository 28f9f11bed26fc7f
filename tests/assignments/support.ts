/** The frozen assignment and submission of `testdata/`, and variations of the submission. */
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { type Assignment, type ReadDocument, readDocuments, type Submission } from '../../src/assignments/index.ts';
import { assert, type Bytes, utf8Decode, utf8Encode } from '../../src/base/index.ts';

export const pathOf = (name: string): string => fileURLToPath(new URL(`testdata/${name}`, import.meta.url));
export const bytesOf = (name: string): Bytes => readFileSync(pathOf(name), 'latin1');

export function readOne(file: Bytes): ReadDocument {
  const [read, another] = readDocuments(file);
  assert(read !== undefined && another === undefined, 'the file has one document');
  return read;
}

export function assignmentIn(file: Bytes): Assignment {
  const read = readOne(file);
  assert(read.ok && read.value.type === 'assignment', JSON.stringify(read));
  return read.value.assignment;
}

export function submissionIn(file: Bytes): Submission {
  const read = readOne(file);
  assert(read.ok && read.value.type === 'submission', JSON.stringify(read));
  return read.value.submission;
}

/** A lesson with two questions, a challenge and a question. The challenge starts at 2 s with n2 and n3 down, and allows 10 s. */
export const ASSIGNMENT = assignmentIn(bytesOf('assignment-1.json'));

/** The frozen submission's file, with other fields. */
export function submissionFile(fields: object): Bytes {
  return utf8Encode(JSON.stringify({ ...JSON.parse(utf8Decode(bytesOf('submission-1.json'))), ...fields }));
}
