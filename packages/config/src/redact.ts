// Removes secrets from texts that are printed.

export const REDACTED = '***';

/** Hides the passwords of the addresses in a text: `//user:password@host`, and `?password=…` as Dubbo writes it. */
export function withoutPasswords(text: string): string {
  return text
    .replace(/(:\/\/[^\s:/@]*:)(?!\d+[/,?])\S+@/g, `$1${REDACTED}@`)
    .replace(/([?&][\w.-]*(?:password|passwd|pwd|secret|token|key)=)[^\s&"]+/gi, `$1${REDACTED}`);
}

/** Keeps only the scheme and the host of a webhook's address, because any other part can be its token. */
export function withoutToken(address: string): string {
  const [, scheme = '', rest = ''] = /^(\S*?:\/\/)?(.*)$/s.exec(address) ?? [];
  const [host = ''] = rest.split(/[/?#]/);
  if (rest.slice(host.length).includes('@')) return scheme + REDACTED;
  return (
    scheme + host.replace(/^.*@/s, `${REDACTED}@`) + (rest.length > host.length + 1 ? `/${REDACTED}` : '')
  );
}

/** Whether a text is written as the names of variables are. Any other may be a secret in the place of such a name. */
export function looksLikeVariable(text: string): boolean {
  return /^(?:[A-Z]{1,12}|[A-Z][A-Z\d]*(?:_[A-Z\d]+)+)$/.test(text);
}

/** The same for the path of a file. */
export function looksLikePath(text: string): boolean {
  return /^(?:\.{0,2}|~|[A-Za-z]:)[/\\]/.test(text);
}
