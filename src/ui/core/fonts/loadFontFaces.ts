/** Loads fonts into a font set. The page and the painter worker each have their own. */

export interface WebFont {
  readonly family: string;
  readonly url: string;
  readonly weight: string;
}

/** Resolves when each font has loaded or failed. Text is drawn in a system font until then, and after a failure. */
export async function loadFontFaces(set: Pick<FontFaceSet, 'add'>, fonts: readonly WebFont[]): Promise<void> {
  const faces = fonts.map(({ family, url, weight }) => new FontFace(family, `url("${url}")`, { weight, display: 'swap' }));
  for (const face of faces) set.add(face);
  await Promise.allSettled(faces.map((face) => face.load()));
}
