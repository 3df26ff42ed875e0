import { PROXY_FAILED } from '@vivarium/platform';
import type { SignInText } from './en.ts';

/** Why an OpenID sign-in failed: the key of the message to show, and the provider's own error text. */
export interface Cause {
  readonly text: SignInText;
  readonly reason: string;
}

const BY_CODE = new Map<string, SignInText>([
  ['OAUTH_JWT_TIMESTAMP_CHECK_FAILED', 'oidcExpired'],
  ['OAUTH_KEY_SELECTION_FAILED', 'oidcKey'],
  ['OAUTH_TIMEOUT', 'oidcSilent'],
  ['OAUTH_ABORT', 'oidcSilent'],
  ['OAUTH_RESPONSE_IS_NOT_CONFORM', 'oidcSilent'],
]);

interface Failure extends Error {
  readonly code?: string;
  /** OAuth error code, such as `access_denied`. */
  readonly error?: string;
  readonly error_description?: string;
}

export function causeOf(thrown: unknown): Cause {
  const failure = thrown as Failure;
  const { error, error_description: description } = failure;
  if (error === 'invalid_client' || error === 'unauthorized_client')
    return { text: 'oidcClient', reason: error };
  if (error === 'invalid_scope') return { text: 'oidcScope', reason: description ?? error };
  if (error !== undefined) return { text: 'oidcRefused', reason: description ?? error };
  const details = chainOf(failure);
  const reason = [...new Set(details.flatMap(({ message }) => message ?? []))].join(': ');
  if (details.some(({ claim }) => claim === 'nonce')) return { text: 'oidcNonce', reason };
  const hmac = details
    .map(({ alg, header }) => String(alg ?? header?.alg))
    .find((alg) => /^HS\d{3}$/.test(alg));
  if (hmac !== undefined) return { text: 'oidcAlgorithm', reason: hmac };
  if (details.some(({ code }) => code === PROXY_FAILED)) return { text: 'oidcProxy', reason };
  const known = details.map(({ code }) => BY_CODE.get(code ?? '')).find((text) => text !== undefined);
  const isSilent = failure instanceof TypeError && failure.message === 'fetch failed';
  return { text: known ?? (isSilent ? 'oidcSilent' : 'oidcOther'), reason };
}

interface Detail {
  readonly code?: string;
  readonly message?: string;
  readonly claim?: string;
  /** A signing algorithm that the library does not support. */
  readonly alg?: string;
  /** Header of a token whose algorithm the provider's discovery document does not list. */
  readonly header?: { readonly alg?: string };
}

/**
 * Returns an error and its chain of causes. The last cause may be a plain object that names the token claim that failed
 * validation.
 */
function chainOf(error: Failure): Detail[] {
  const chain: Detail[] = [];
  for (let each: unknown = error; typeof each === 'object' && each !== null; each = (each as Error).cause)
    chain.push(each as Detail);
  return chain;
}
