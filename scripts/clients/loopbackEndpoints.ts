/**
 * Joins a server's endpoints for a real client. Throws unless all are loopback addresses, so that no client falls back to a
 * default.
 */
export function addressesFrom({ endpoints }: { readonly endpoints: readonly string[] }): string {
  const isValid = endpoints.length > 0 && endpoints.every((endpoint) => /^127\.0\.0\.1:[1-9]\d*$/.test(endpoint));
  if (!isValid)
    throw new Error(
      `not starting a client: the server printed "${endpoints.join(',')}", which is not a list of loopback addresses`,
    );
  return endpoints.join(',');
}
