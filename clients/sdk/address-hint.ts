/**
 * A sentence for the end of an error, if the address lacks the path of the API; otherwise empty. The SDK does not add the path
 * itself, because a proxy may serve the API anywhere.
 */
export function addressHint(url: string): string {
  const { origin, pathname } = new URL(url);
  return pathname.endsWith("/graphql") ? "" : ` The url needs the path of the API, usually ${origin}/graphql.`;
}
