/** A mistake in a lesson's source. Its message is `FILE:LINE: reason`. */
export class LessonError extends Error {
  /** From 1. */
  readonly line: number;
  readonly reason: string;

  constructor(file: string, line: number, reason: string) {
    super(`${file}:${line}: ${reason}`);
    this.line = line;
    this.reason = reason;
  }
}

/** A mistake in YAML's syntax whose line and cause are certain. */
export class SyntaxMistake extends LessonError {}

/** The YAML parser gave up at this line. The mistake may be on another. */
export class UnreadableLine extends LessonError {}
