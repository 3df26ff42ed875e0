/**
 * Formats the query string of a URL as plain `key=value` pairs, leaving `/ : , @` unescaped. Values are not
 * JSON-encoded, and a space is not written as `+`. A znode path with `%`, `#`, `?` or `&` must parse back unchanged.
 */
export function searchText(search: Readonly<Record<string, unknown>>): string {
  const pairs = Object.entries(search)
    .filter(([, value]) => typeof value === 'string' && value !== '')
    .map(([key, value]) => `${encodeURIComponent(key)}=${readable(String(value))}`);
  return pairs.length === 0 ? '' : `?${pairs.join('&')}`;
}

export function parseSearchText(text: string): Record<string, string> {
  const search = new Map<string, string>();
  for (const pair of text.replace(/^\?/, '').split('&')) {
    const equals = pair.indexOf('=');
    if (equals <= 0) continue;
    search.set(decode(pair.slice(0, equals)), decode(pair.slice(equals + 1)));
  }
  return Object.fromEntries(search);
}

function readable(value: string): string {
  return encodeURIComponent(value).replace(/%(2F|3A|2C|40)/g, (escaped) => decodeURIComponent(escaped));
}

/** Percent-decodes a part of the query; returns it unchanged if it contains an invalid escape, such as a lone `%`. */
function decode(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch (error) {
    if (!(error instanceof URIError)) throw error;
    return text;
  }
}

/**
 * Wraps `validate` so that unknown query parameters are removed. The router merges the validated parameters over those
 * in the URL, so a parameter must be set to undefined to remove it.
 */
export function knownOnly<T extends object>(validate: (search: Record<string, unknown>) => T) {
  return (search: Record<string, unknown>): T => ({
    ...Object.fromEntries(Object.keys(search).map((key) => [key, undefined])),
    ...validate(search),
  });
}
