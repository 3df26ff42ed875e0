import type { DeliveryReason } from '@vivarium/contract';
import { outgoingFetch, PROXY_FAILED } from '../../base/outgoing-fetch.ts';

const DELIVERY_TIMEOUT_MS = 5_000;

/**
 * Posts JSON to a configured URL. Redirects are not followed, because they could lead to another server. `fault` is null
 * on success, else a reason that omits the URL, which may be secret. `pauseMs` is the pause that `Retry-After` asks for.
 */
export async function postOnce(
  address: URL,
  body: unknown,
  stopped: AbortSignal,
): Promise<{ readonly fault: DeliveryReason | null; readonly pauseMs?: number }> {
  const { username, password } = address;
  const bare = new URL(address);
  bare.username = '';
  bare.password = '';
  const login = `${decodeURIComponent(username)}:${decodeURIComponent(password)}`;
  try {
    const response = await outgoingFetch(bare, {
      method: 'POST',
      headers: {
        'content-type': 'application/json',
        ...(login === ':' ? {} : { authorization: `Basic ${Buffer.from(login).toString('base64')}` }),
      },
      body: JSON.stringify(body),
      redirect: 'manual',
      signal: AbortSignal.any([stopped, AbortSignal.timeout(DELIVERY_TIMEOUT_MS)]),
    });
    await response.body?.cancel();
    if (response.ok) return { fault: null };
    const { status } = response;
    const fault = { code: status >= 300 && status < 400 ? 'redirected' : 'rejected', status } as const;
    return { fault, pauseMs: pauseOf(response.headers.get('retry-after') ?? '') };
  } catch (error) {
    return { fault: stopped.aborted ? { code: 'stopped' } : reasonOf(error) };
  }
}

/** Reads `Retry-After`, which is a number of seconds or a date. Returns ms; 0 if it is missing or invalid. */
function pauseOf(header: string): number {
  return (/^\d+$/.test(header) ? Number(header) * 1_000 : Date.parse(header) - Date.now()) || 0;
}

function reasonOf(error: unknown): DeliveryReason {
  const { name, cause } = error as Error & { readonly cause?: Error & { readonly code?: string } };
  if (name === 'TimeoutError') return { code: 'timedOut', seconds: DELIVERY_TIMEOUT_MS / 1_000 };
  const text = cause?.code === PROXY_FAILED ? cause.message : (cause?.code ?? cause?.message);
  return text === undefined ? { code: 'noConnection' } : { code: 'quoted', text };
}
