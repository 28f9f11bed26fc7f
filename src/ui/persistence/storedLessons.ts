/**
 * Persists teachers' compiled lessons, each as its file. Those from links and files are kept apart, so that they never replace the
 * author's version.
 */
import { documentOfLesson, lessonOfDocument, type OwnLesson, readDocuments, writeDocumentFile } from '../../assignments/index.ts';
import { digestOf } from '../../base/index.ts';
import { objectOf, string } from './parsers.ts';
import { type JsonKey, WEB_STORAGE } from './storage.ts';
import { listBy } from './storedRecord.ts';

/** Characters of JSON. Browsers give a site about five million, which homework needs too. */
const MAX_KEPT_SIZE = 1_000_000;

/** The latest version of each lesson that was compiled in this browser or added to homework, by id. */
export const ownLessons = createLessonList(WEB_STORAGE.ownLessons, ({ id }) => id, Infinity);
/** The version of each received lesson that was opened last. */
export const keptLessons = createLessonList(WEB_STORAGE.keptLessons, ({ id }) => id, Infinity);
/** Those that this tab has opened. Every version has its own record, for Undo and Back. */
export const receivedLessons = createLessonList(WEB_STORAGE.receivedLessons, digestOf, 10);

/** Prefers the version with this digest, and then the author's. */
export function findLesson(id: string, digest?: string): OwnLesson | undefined {
  const versions = [...ownLessons.all(), ...receivedLessons.all(), ...keptLessons.all()].filter((lesson) => lesson.id === id);
  return versions.find((lesson) => digestOf(lesson) === digest) ?? versions[0];
}

/** Stores a normalized lesson of a link or a file. @returns false if it lasts only for this tab */
export function receiveLesson(lesson: OwnLesson): boolean {
  receivedLessons.put(lesson);
  const own = ownLessons.all().find(({ id }) => id === lesson.id);
  return (own !== undefined && digestOf(own) === digestOf(lesson)) || keptLessons.putWithin(MAX_KEPT_SIZE, lesson);
}

/** The lesson as it is read back from its file, so that a reload does not change its digest. Unchanged if no file can hold it. */
export function normalizeLesson(lesson: OwnLesson): OwnLesson {
  const file = writeDocumentFile(documentOfLesson(lesson));
  return (file.ok ? readLesson(file.value) : undefined) ?? lesson;
}

function readLesson(file: string): OwnLesson | undefined {
  const [read] = readDocuments(file);
  return read?.ok === true && read.value.type === 'assignment' ? lessonOfDocument(read.value.assignment) : undefined;
}

function createLessonList(storageKey: JsonKey, keyOf: (lesson: OwnLesson) => string, maxCount: number) {
  /** By key. The homework form lists the lessons at every keystroke. */
  const cache = new Map<string, { readonly file: string; readonly lesson: OwnLesson | undefined }>();
  function parse(json: unknown, key: string): OwnLesson | undefined {
    const { file } = objectOf({ key: string, file: string })(json);
    if (cache.get(key)?.file !== file) cache.set(key, { file, lesson: readLesson(file) });
    return cache.get(key)?.lesson;
  }
  function serialize(lesson: OwnLesson, key: string) {
    const file = writeDocumentFile(documentOfLesson(lesson));
    return file.ok ? { key, file: file.value } : undefined;
  }
  const record = storageKey.open(parse, { layout: listBy('key', maxCount), serialize });
  return {
    /** Newest first. */
    all: (): readonly OwnLesson[] => record.entries().map(([, lesson]) => lesson),
    isStored: record.isStored,
    put(lesson: OwnLesson): void {
      // If the new version does not fit, homework would silently use the outdated one after a reload.
      record.write(undefined, keyOf(lesson));
      record.write(lesson, keyOf(lesson));
    },
    /** Changes nothing and returns false if the list would exceed this size, or storage refuses it. */
    putWithin(maxSize: number, lesson: OwnLesson): boolean {
      const key = keyOf(lesson);
      const others = record.entries().flatMap(([other]) => (other === key ? [] : { key: other, file: cache.get(other)?.file }));
      const isStored = JSON.stringify([serialize(lesson, key), ...others]).length <= maxSize && record.write(lesson, key);
      if (!isStored) record.revert(key);
      return isStored;
    },
    keyOf,
    has: (key: string): boolean => record.read(key) !== undefined,
    remove: (key: string): void => void record.write(undefined, key),
  };
}
