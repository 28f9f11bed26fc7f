/** Separates the query parameters of the server that hosts the single file, such as an access token, from etcdscope's own. */

const OWN = /^(unsafe|seed|quota|preset|embed|theme|language|notes|live|lesson|drill|scene|lab|logs|practice|file)(=|$)/;
const TRACKING = /^(utm_\w+|fbclid|gclid)=/;

/**
 * The parameters are not decoded, because a signature may cover their spelling.
 * @param search `location.search`
 */
export function hostParamsOf(search: string): readonly string[] {
  return search
    .slice(1)
    .split('&')
    .filter((param) => param !== '' && !OWN.test(param) && !TRACKING.test(param));
}

/** For the user's own navigation, never for a link that is shared. @param href starts with `?` */
export function withHostParams(href: string, search: string): string {
  return `?${[...hostParamsOf(search), href.slice(1)].join('&')}`;
}
