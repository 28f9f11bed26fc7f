/** Finds the links of assignments and submissions in a text, as mail and chat programs leave them. */

/** `=3D` is quoted-printable. The percent signs come from a link scanner that wraps the URL in its own. */
const START = /(?:#|%23)(?:assignment|submission)(?:=3D|=|%3D)/g;
/** A piece of a link's value, after a line break with its quote marks or quoted-printable's `=`. */
const PIECE = /[\s>\u00ad\u200b]*([\w-]+)/y;

/**
 * @param most a link's largest length
 * @returns for each link, the pieces that follow its `=`; those at the end may be other words of the text
 */
export function findLinks(mail: string, most: number): readonly (readonly string[])[] {
  const text = mail.replace(/(#(?:assignment|submission))?=\r?\n/g, (all, start) => (start === undefined ? '' : all));
  return Array.from(text.matchAll(START), (start) => {
    const pieces: string[] = [];
    PIECE.lastIndex = start.index + start[0].length;
    for (let length = 0, piece = PIECE.exec(text)?.[1]; piece !== undefined; piece = PIECE.exec(text)?.[1]) {
      length += piece.length;
      if (length > most) break;
      pieces.push(piece);
    }
    return pieces;
  });
}
