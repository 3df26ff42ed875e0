import { FAULT_TEXTS, type Fault } from '@vivarium/contract';
import { apiAddress } from './address.ts';
import { keyHeaders } from './key.ts';

/** A failed API call. `fault` explains the error and what the user can do about it. */
export class ApiFault extends Error {
  readonly fault: Fault;
  /** Whether a retry may succeed: the server was busy (429), failed (5xx) or was not reached. */
  readonly isPassing: boolean;

  /** @param status HTTP status of the error response that contained `fault`; omitted if there was no such response */
  constructor(fault: Fault, status?: number) {
    super(`${fault.code}: ${fault.meaning}`);
    this.fault = fault;
    this.isPassing = status === undefined || status === 429 || status >= 500;
  }
}

export function faultOf(error: unknown): Fault {
  return error instanceof ApiFault ? error.fault : { code: 'INTERNAL', ...FAULT_TEXTS.INTERNAL };
}

interface Ask extends RequestInit {
  readonly headers?: Readonly<Record<string, string>>;
}

async function call<T>(path: string, init: Ask): Promise<T> {
  let response: Response;
  try {
    response = await fetch(apiAddress(path), {
      ...init,
      headers: { ...init.headers, ...keyHeaders() },
      credentials: 'same-origin',
      cache: 'no-store',
      redirect: 'error',
    });
  } catch {
    throw new ApiFault({ code: 'UNREACHABLE', ...FAULT_TEXTS.UNREACHABLE });
  }
  const body: unknown = await response.json().catch(() => null);
  if (response.ok) return body as T;
  if (isFault(body)) throw new ApiFault(body, response.status);
  throw new ApiFault({ code: 'INTERNAL', ...FAULT_TEXTS.INTERNAL });
}

function isFault(body: unknown): body is Fault {
  return typeof body === 'object' && body !== null && 'code' in body && 'meaning' in body && 'next' in body;
}

/** Sends a GET request. Rejects with `ApiFault`. */
export const get = <T>(path: string, signal?: AbortSignal) =>
  call<T>(path, { method: 'GET', ...(signal ? { signal } : {}) });
/** Sends a POST request, for changes and for queries that are too long for a URL. Rejects with `ApiFault`. */
export const post = <T>(path: string, body: unknown) =>
  call<T>(path, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify(body),
  });

/** Returns the query string of a request, with its `?`; '' if no parameter has a value. */
export function queryText(query: object): string {
  const given = Object.entries(query).filter(([, value]) => value !== undefined);
  const pairs = given.map(([key, value]) => `${key}=${encodeURIComponent(String(value))}`);
  return pairs.length === 0 ? '' : `?${pairs.join('&')}`;
}
