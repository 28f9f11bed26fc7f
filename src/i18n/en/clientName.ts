/** How a client is named: by its number, or by the name that a lesson or a run gives it. */

/** Where a name stands: alone (the default), alone and capitalized, at the start of a sentence, or within one. */
export type NamePlace = 'label' | 'title' | 'start' | 'within';
export type ClientName = (client: number, place?: NamePlace) => string;

/** The names that a sentence needs, by ordinal and by client number. */
export interface Names {
  member(member: number): string;
  readonly client: ClientName;
}

/** @param given see `nameClients` */
export function clientName(client: number, place: NamePlace = 'label', given?: string): string {
  if (given === undefined) return `${place === 'start' || place === 'title' ? 'Client' : 'client'} ${client}`;
  // Sentences are in the third person, so "You" fits only as a label.
  if (place === 'label' || place === 'title' || given.toLowerCase() !== 'you') return given;
  return place === 'start' ? 'Your client' : 'your client';
}
