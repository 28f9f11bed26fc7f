/**
 * Installs a default Trusted Types policy. Under `require-trusted-types-for 'script'`, a worker starts only from a URL that a
 * policy has approved. Worker URLs are the page's only script URLs, so the policy approves all same-origin ones.
 */
interface TrustedTypesScope {
  readonly location: { readonly href: string; readonly origin: string };
  readonly trustedTypes?: {
    readonly defaultPolicy: unknown;
    createPolicy(
      name: 'default',
      rules: Readonly<Record<'createScriptURL' | 'createHTML', (text: string) => string | undefined>>,
    ): unknown;
  };
}

export function installTrustedTypesPolicy(): void {
  // A window or a worker; the DOM library lacks `trustedTypes`.
  const { location, trustedTypes } = globalThis as unknown as TrustedTypesScope;
  if (trustedTypes === undefined || trustedTypes.defaultPolicy !== null) return;
  trustedTypes.createPolicy('default', {
    createScriptURL: (address) => (new URL(address, location.href).origin === location.origin ? address : undefined),
    // A dependency of the shell parses an empty string on load, as a feature test. Image export starts from a blank iframe.
    createHTML: (text) => (text === '' || text === '<!doctype html>' ? text : undefined),
  });
}
