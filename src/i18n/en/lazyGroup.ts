/**
 * Creates the accessor of a message group that belongs to a lazy-loaded feature. The group's English messages are absent from
 * `ENGLISH`: the accessor holds them, so they are bundled with the code that calls it and stay out of the first view.
 */
export function lazyGroup<Key extends string, Group>(key: Key, english: Group): (messages: Partial<Record<Key, Group>>) => Group {
  return (messages) => messages[key] ?? english;
}
