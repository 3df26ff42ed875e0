// Ids of the `digest` scheme, as Apache's DigestAuthenticationProvider reads them.

/** True if Apache accepts `id` as `user:digest`: it has two colon-separated parts, ignoring trailing colons. */
export function isDigestId(id: string): boolean {
  const parts = id.split(':');
  while (parts.at(-1) === '') parts.pop();
  return parts.length === 2;
}

/** Returns `user:x`, which clients without admin permission see instead of the digest id. */
export function maskedDigestId(id: string): string {
  return id.replace(/:.*/g, ':x');
}
