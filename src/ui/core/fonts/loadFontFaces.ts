/** Loads `FontFace` objects. Used by the page and by the painter worker, which each need their own. */

export interface Letters {
  readonly family: string;
  readonly address: string;
  readonly weight: string;
}

/** Returns the fonts that loaded; text falls back to system fonts for the others. */
export async function loadFaces(fonts: readonly Letters[]): Promise<readonly FontFace[]> {
  const faces = fonts.map(({ family, address, weight }) => new FontFace(family, `url("${address}")`, { weight }));
  const loads = await Promise.allSettled(faces.map((face) => face.load()));
  return loads.flatMap((each) => (each.status === 'fulfilled' ? [each.value] : []));
}
