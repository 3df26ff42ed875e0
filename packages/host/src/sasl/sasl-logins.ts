import { createHash, randomBytes } from 'node:crypto';
import type { SaslLogins } from '@vivarium/engine';
import { DigestMd5Server, type DigestMd5Tools } from '@vivarium/jute';
import type { SaslConfig } from '../config/zoo-config.ts';

/** Number of random bytes in a DIGEST-MD5 nonce. */
const NONCE_BYTES = 30;

/** Returns the MD5 function and a fresh nonce for one DIGEST-MD5 login. */
export function digestMd5Tools(): DigestMd5Tools {
  return {
    md5: (bytes) => createHash('md5').update(bytes).digest(),
    nonce: randomBytes(NONCE_BYTES).toString('base64'),
  };
}

/** Creates the handler of SASL logins by clients; null if SASL is not configured. */
export function saslLogins(config: SaslConfig | null | undefined): SaslLogins | null {
  if (config === null || config === undefined) return null;
  const { passwords, superUsers, keepsFailed } = config;
  return { superUsers, keepsFailed, begin: () => new DigestMd5Server(passwords, digestMd5Tools()) };
}
