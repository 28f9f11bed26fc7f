/** Finds the key that typed commands refer to. The stage shows that key's value at every member. */
import { keyOfLine } from '../../../console/index.ts';

/** The key of the last line that puts, gets or deletes a single key, if there is one. */
export function followedKeyOf(text: string): string | undefined {
  return text
    .split('\n')
    .map(keyOfLine)
    .findLast((key) => key !== undefined);
}
