/** Undefined unless the text is an integer in the range. Accepts the full-width digits of a Chinese input method. */
export function parseWholeNumber(text: string, min: number, max: number): number | undefined {
  const digits = text.normalize('NFKC').trim();
  const value = Number(digits);
  return /^\d+$/.test(digits) && value >= min && value <= max ? value : undefined;
}
