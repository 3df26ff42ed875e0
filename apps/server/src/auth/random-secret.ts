import { createHash, randomBytes } from 'node:crypto';

/** Returns a new secret of 256 bits. */
export const randomSecret = (): string => randomBytes(32).toString('base64url');

/** Hashes a secret for storage. Only for random secrets from `randomSecret`: passwords need a slow hash function. */
export const hashSecret = (secret: string): string => createHash('sha256').update(secret).digest('base64url');
