// Ids of the `digest` scheme, as Apache's DigestAuthenticationProvider reads them.

/** True if Apache accepts `id` as `user:digest`: it has two colon-separated parts, ignoring trailing colons. */
export function isDigestId(id: string): boolean {
  const parts = id.split(':');
  while (parts.at(-1) === '') parts.pop();
  return parts.length === 2;
}

/** Replaces the hash in `user:hash` with `x`. Clients without admin permission see digest ids in this form. */
export function maskedDigestId(id: string): string {
  return id.replace(/:.*/g, ':x');
}
