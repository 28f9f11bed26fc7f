/**
 * Persists teachers' compiled lessons, each as its file. Those from links and files are kept apart and for one tab, so that they never
 * replace the author's version.
 */
import { documentOfLesson, lessonOfDocument, type OwnLesson, readDocuments, writeDocumentFile } from '../../assignments/index.ts';
import { digestOf } from '../../base/index.ts';
import { objectOf, string } from './parsers.ts';
import { type JsonKey, WEB_STORAGE } from './storage.ts';
import { listBy } from './storedRecord.ts';

/** The latest version of each lesson that was compiled in this browser or added to homework, by id. */
export const ownLessons = createLessonList(WEB_STORAGE.ownLessons, ({ id }) => id, Infinity);
/** Every version has its own record, for Undo and Back. */
export const receivedLessons = createLessonList(WEB_STORAGE.receivedLessons, digestOf, 10);

/** Prefers the version with this digest, and then the author's. */
export function findLesson(id: string, digest?: string): OwnLesson | undefined {
  const versions = [...ownLessons.all(), ...receivedLessons.all()].filter((lesson) => lesson.id === id);
  return versions.find((lesson) => digestOf(lesson) === digest) ?? versions[0];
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
  const record = storageKey.open(parse, {
    layout: listBy('key', maxCount),
    serialize(lesson, key) {
      const file = writeDocumentFile(documentOfLesson(lesson));
      return file.ok ? { key, file: file.value } : undefined;
    },
  });
  return {
    /** Newest first. */
    all: (): readonly OwnLesson[] => record.entries().map(([, lesson]) => lesson),
    isStored: record.isStored,
    put(lesson: OwnLesson): void {
      // If the new version does not fit, homework would silently use the outdated one after a reload.
      record.write(undefined, keyOf(lesson));
      record.write(lesson, keyOf(lesson));
    },
    remove: (key: string): void => void record.write(undefined, key),
  };
}
