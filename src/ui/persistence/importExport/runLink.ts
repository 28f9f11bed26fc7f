/** Builds and parses `#run=` links. */

/**
 * @param address from `encodeRunLink`
 * @param unsafe the run's switches, which the link names only for its readers
 */
export function runLinkUrl(pageUrl: string, address: string, unsafe: readonly string[] = []): string {
  const query = unsafe.length === 0 ? '' : `?unsafe=${unsafe.join(',')}`;
  return `${pageUrl}${query}#run=${address}`;
}

/** The value of `#run=`, if the hash has one. */
export function runParamOf(hash: string): string | undefined {
  return /^#run=(.*)$/s.exec(hash)?.[1];
}

/** Whether the hash holds an assignment or a submission. */
export function isDocumentLink(hash: string): boolean {
  return /^#(?:assignment|submission)=/.test(hash);
}
