/** Recognizes the name that a lesson gives to the student's own client, in either language. */
export function isStudentName(name: string): boolean {
  return ['you', '你', '您'].includes(name.toLowerCase());
}
