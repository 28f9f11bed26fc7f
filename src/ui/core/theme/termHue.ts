/** Maps a Raft term to one of eight hues, 1 … 8; 0 (the text colour) before the first term. */
export function termHue(term: number): number {
  return term <= 0 ? 0 : ((term - 1) % 8) + 1;
}
