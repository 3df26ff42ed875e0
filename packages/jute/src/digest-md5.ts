// SASL logins by DIGEST-MD5 (RFC 2831), as Java's provider performs them with qop "auth".

/** The MD5 function and the nonce. The caller provides them, because this package has neither MD5 nor randomness. */
export interface DigestMd5Tools {
  md5(bytes: Uint8Array): Uint8Array;
  /** Unguessable text for one login. It must not contain characters that need escaping. */
  readonly nonce: string;
}

/** Service to log in to. `host` is a fixed name, the same for every ZooKeeper server, and is also the realm. */
export interface DigestMd5Service {
  readonly protocol: string;
  readonly host: string;
}

/** SASL service that clients log in to. Source: Apache's ZooKeeperSaslServer. */
export const CLIENT_LOGIN: DigestMd5Service = { protocol: 'zookeeper', host: 'zk-sasl-md5' };
/** SASL service for logins between ensemble members. Source: Apache's QuorumAuth. */
export const QUORUM_LOGIN: DigestMd5Service = { protocol: 'zookeeper-quorum', host: 'zk-quorum-sasl-md5' };

/** Thrown if the other side refuses the login or violates the protocol. */
export class SaslError extends Error {}

/** The nonce count (`nc`) of DIGEST-MD5. It is always 1, because each nonce is used for only one request. */
const NONCE_COUNT = '00000001';
/** RFC 2831 requires a client's response to be shorter than this, in bytes. */
const RESPONSE_BYTES_MAX = 4096;

/** Logs in with a user name and a password. */
export class DigestMd5Client {
  readonly username: string;
  private readonly password: string;
  private readonly tools: DigestMd5Tools;
  private readonly uri: string;
  /** The value that the server must send to prove that it knows the password; null until we have sent our own proof. */
  private expected: string | null = null;

  constructor(username: string, password: string, tools: DigestMd5Tools, service = CLIENT_LOGIN) {
    this.username = username;
    this.password = password;
    this.tools = tools;
    this.uri = uriOf(service);
  }

  /**
   * Returns the answer to the server's challenge. Returns null once the server has proved that it knows the password.
   * @throws SaslError
   */
  respond(challenge: Uint8Array): Uint8Array | null {
    const fields = fieldsOf(new TextDecoder().decode(challenge));
    if (this.expected !== null) {
      if (fields.get('rspauth') !== this.expected) throw new SaslError('does not know the password itself');
      return null;
    }
    const nonce = fields.get('nonce');
    if (nonce === undefined) throw new SaslError('asks for another SASL mechanism than DIGEST-MD5');
    const realm = fields.get('realm') ?? '';
    const { username, password, uri, tools } = this;
    const login = { username, password, realm, nonce, clientNonce: tools.nonce, uri, authzid: null };
    this.expected = proof(login, '', tools);
    const response = [
      'charset=utf-8',
      `username=${quoted(username)}`,
      `realm=${quoted(realm)}`,
      `nonce=${quoted(nonce)}`,
      `nc=${NONCE_COUNT}`,
      `cnonce=${quoted(tools.nonce)}`,
      `digest-uri=${quoted(uri)}`,
      `response=${proof(login, 'AUTHENTICATE', tools)}`,
      'qop=auth',
    ];
    return new TextEncoder().encode(response.join(','));
  }
}

/** Checks one login by a user name and a password. */
export class DigestMd5Server {
  private readonly passwords: ReadonlyMap<string, string>;
  private readonly tools: DigestMd5Tools;
  private readonly service: DigestMd5Service;
  private state: 'fresh' | 'challenged' | 'ended' = 'fresh';
  /** The user, once logged in; null before. */
  user: string | null = null;

  constructor(passwords: ReadonlyMap<string, string>, tools: DigestMd5Tools, service = CLIENT_LOGIN) {
    this.passwords = passwords;
    this.tools = tools;
    this.service = service;
  }

  /**
   * Returns the reply to a client's token. The first call ignores the token and returns the challenge. The second call
   * checks the client's response and returns the server's own proof (`rspauth`).
   * @throws SaslError
   */
  answer(token: Uint8Array): Uint8Array {
    const { tools, service } = this;
    if (this.state === 'fresh') {
      this.state = 'challenged';
      const realm = quoted(service.host);
      return ascii(`realm=${realm},nonce=${quoted(tools.nonce)},charset=utf-8,algorithm=md5-sess`);
    }
    if (this.state === 'ended') throw new SaslError('the login is over');
    this.state = 'ended';
    const login = this.loginIn(token);
    this.user = login.username;
    return ascii(`rspauth=${proof(login, '', tools)}`);
  }

  private loginIn(token: Uint8Array): LoginFacts {
    if (token.length >= RESPONSE_BYTES_MAX) throw new SaslError('the response is too long');
    const isUtf8 = fieldsOf(latin1Text(token)).get('charset') === 'utf-8';
    const fields = fieldsOf(isUtf8 ? new TextDecoder().decode(token) : latin1Text(token));
    const username = fields.get('username') ?? '';
    const password = this.passwords.get(username);
    if (password === undefined) throw new SaslError(`there is no user "${username}"`);
    const { host } = this.service;
    const uri = uriOf(this.service);
    const isForUs =
      fields.get('nonce') === this.tools.nonce &&
      (fields.get('qop') ?? 'auth') === 'auth' &&
      fields.get('digest-uri') === uri &&
      (fields.get('realm') ?? host) === host;
    if (!isForUs) throw new SaslError('the response does not fit the challenge');
    const login = {
      username,
      password,
      realm: fields.get('realm') ?? '',
      nonce: this.tools.nonce,
      clientNonce: fields.get('cnonce') ?? '',
      uri,
      authzid: fields.get('authzid') ?? null,
    };
    if (!isEqual(fields.get('response') ?? '', proof(login, 'AUTHENTICATE', this.tools)))
      throw new SaslError(`wrong password of user "${username}"`);
    return login;
  }
}

interface LoginFacts {
  readonly username: string;
  readonly password: string;
  readonly realm: string;
  readonly nonce: string;
  readonly clientNonce: string;
  readonly uri: string;
  /** The identity that a client asks to act as; null if it names none. */
  readonly authzid: string | null;
}

function uriOf({ protocol, host }: DigestMd5Service): string {
  return `${protocol}/${host}`;
}

function proof(login: LoginFacts, method: string, { md5 }: DigestMd5Tools): string {
  const { username, password, realm, nonce, clientNonce, uri, authzid } = login;
  const secret = md5(hashedText(username, realm, password));
  const rest = `:${nonce}:${clientNonce}${authzid === null ? '' : `:${authzid}`}`;
  const session = hex(md5(joined(secret, new TextEncoder().encode(rest))));
  const parts = [session, nonce, NONCE_COUNT, clientNonce, 'auth', hex(md5(ascii(`${method}:${uri}`)))];
  return hex(md5(ascii(parts.join(':'))));
}

/**
 * Joins texts with colons and encodes them for hashing. RFC 2831 requires Latin-1 for each text that Latin-1 can
 * represent, even if that text is sent as UTF-8.
 */
function hashedText(...texts: readonly string[]): Uint8Array {
  const encoded: Uint8Array[] = texts.map((text) =>
    [...text].every((character) => character <= '\xff')
      ? Uint8Array.from(text, (character) => character.charCodeAt(0))
      : new TextEncoder().encode(text),
  );
  return encoded.reduce((all, next) => joined(joined(all, ascii(':')), next));
}

function joined(one: Uint8Array, other: Uint8Array): Uint8Array {
  const both = new Uint8Array(one.length + other.length);
  both.set(one);
  both.set(other, one.length);
  return both;
}

function hex(bytes: Uint8Array): string {
  return Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join('');
}

function ascii(text: string): Uint8Array {
  return new TextEncoder().encode(text);
}

function latin1Text(bytes: Uint8Array): string {
  return Array.from(bytes, (byte) => String.fromCharCode(byte)).join('');
}

/** Compares two strings in constant time: the duration does not reveal where they differ. */
function isEqual(one: string, other: string): boolean {
  let difference = one.length ^ other.length;
  for (let i = 0; i < other.length; i++) difference |= one.charCodeAt(i) ^ other.charCodeAt(i);
  return difference === 0;
}

function quoted(text: string): string {
  return `"${text.replace(/["\\]/g, '\\$&')}"`;
}

const FIELD = /[\s,]*([\w-]+)\s*=\s*(?:"((?:[^"\\]|\\.)*)"|([^",]*))\s*(?=,|$)/y;

/**
 * Parses `name=value,name="value"`, stopping at the first syntax error. If a name repeats, as `realm` may, its first
 * value is used.
 */
function fieldsOf(text: string): ReadonlyMap<string, string> {
  const fields = new Map<string, string>();
  FIELD.lastIndex = 0;
  for (let match = FIELD.exec(text); match !== null; match = FIELD.exec(text)) {
    const [, name = '', inQuotes, plain = ''] = match;
    if (!fields.has(name)) fields.set(name, inQuotes?.replace(/\\(.)/g, '$1') ?? plain.trim());
  }
  return fields;
}
