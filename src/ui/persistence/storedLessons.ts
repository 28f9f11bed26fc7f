/**
 * Persists teachers' compiled lessons, each as its file. Those from links and files are kept apart and for one tab, so that they never
 * replace the author's version. If storage refuses a lesson, it lasts as long as the page.
 */
import { documentOfLesson, lessonOfDocument, type OwnLesson, readDocuments, writeDocumentFile } from '../../assignments/index.ts';
import { digestOf } from '../../base/index.ts';
import { type StorageItem, WEB_STORAGE } from './storage.ts';

interface LessonRecord {
  readonly key: string;
  readonly file: string;
}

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

function createLessonList(item: StorageItem, keyOf: (lesson: OwnLesson) => string, maxCount: number) {
  const unstored = new Map<string, OwnLesson>();
  /** By file. The homework form lists the lessons at every keystroke. */
  let parsed = new Map<string, OwnLesson | undefined>();

  function recordsWithout(keys: readonly string[]): readonly LessonRecord[] {
    const value = item.read();
    return Array.isArray(value) ? value.filter(isRecord).filter(({ key }) => !keys.includes(key)) : [];
  }

  return {
    /** Newest first. Invalid records are ignored. */
    all(): readonly OwnLesson[] {
      parsed = new Map(recordsWithout([...unstored.keys()]).map(({ file }) => [file, parsed.get(file) ?? readLesson(file)]));
      return [...[...unstored.values()].reverse(), ...parsed.values()].filter((lesson) => lesson !== undefined);
    },
    isStored: (): boolean => unstored.size === 0,
    put(lesson: OwnLesson): void {
      const key = keyOf(lesson);
      const file = writeDocumentFile(documentOfLesson(lesson));
      const others = recordsWithout([key]);
      unstored.delete(key);
      if (file.ok && item.write([{ key, file: file.value }, ...others].slice(0, maxCount))) return;
      unstored.set(key, lesson);
      // After a reload, homework would silently use the outdated version.
      item.write(others);
    },
    remove(key: string): void {
      unstored.delete(key);
      item.write(recordsWithout([key]));
    },
  };
}

function isRecord(value: Partial<LessonRecord> | null): value is LessonRecord {
  return typeof value?.key === 'string' && typeof value.file === 'string';
}
