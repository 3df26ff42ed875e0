// Syntax of the ids of the `sasl` and `x509` schemes.

/**
 * True for a Kerberos principal (`name@REALM` or `name/host@REALM`), and for any id that contains no "@". Source:
 * Apache's KerberosName.
 */
export function isKerberosName(id: string): boolean {
  return !id.includes('@') || /^[^/@]*(\/[^/@]*)?@[^/@]*$/.test(id);
}

/** Attribute keywords that Java's X500Principal accepts. */
const KEYWORDS = new Set(
  (
    'CN C L S ST O OU T IP STREET DC DNQUALIFIER DNQ SURNAME GIVENNAME INITIALS GENERATION ' +
    'EMAIL EMAILADDRESS UID SERIALNUMBER'
  ).split(' '),
);

// Matches one attribute and the separator after it. An attribute is a type, "=", and a value. The value is quoted,
// hexadecimal, or plain text with escaped special characters. No two adjacent parts of the pattern can both match
// whitespace, so the match never backtracks.
const ATTRIBUTE =
  /\s*([A-Za-z][A-Za-z0-9-]*|(?:OID\.)?[0-9]+(?:\.[0-9]+)+)\s*=\s*("(?:[^"\\]|\\.)*"\s*|#(?:[0-9a-fA-F]{2})+\s*|(?:[^\s,;+"\\<>#=]|\\.)(?:[^,;+"\\<>]|\\.)*|)([,;+]|$)/suy;

/** True for a distinguished name in RFC 2253 syntax. Accepts the empty name, like Java. */
export function isDistinguishedName(id: string): boolean {
  if (id.trim() === '') return true;
  let at = 0;
  for (;;) {
    ATTRIBUTE.lastIndex = at;
    const match = ATTRIBUTE.exec(id);
    const [all, type, , end] = match ?? [];
    if (all === undefined || type === undefined) return false;
    if (!/^(OID\.)?[0-9]/.test(type) && !KEYWORDS.has(type.toUpperCase())) return false;
    at += all.length;
    if (end === '') return true;
  }
}
