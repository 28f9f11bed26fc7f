/** Loads `FontFace` objects. Used by the page and by the painter worker, which each need their own. */

export interface WebFont {
  readonly family: string;
  readonly url: string;
  readonly weight: string;
}

/** Returns the fonts that loaded; text falls back to system fonts for the others. */
export async function loadFontFaces(fonts: readonly WebFont[]): Promise<readonly FontFace[]> {
  const faces = fonts.map(({ family, url, weight }) => new FontFace(family, `url("${url}")`, { weight }));
  const loads = await Promise.allSettled(faces.map((face) => face.load()));
  return loads.flatMap((each) => (each.status === 'fulfilled' ? [each.value] : []));
}
