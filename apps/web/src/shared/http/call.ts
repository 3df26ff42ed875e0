import type { UseMutationOptions } from '@tanstack/react-query';
import {
  answersTo,
  CONFIRMATIONS,
  type RouteBody,
  type RoutePath,
  type RouteResponse,
  type WriteGuard,
} from '@vivarium/contract';
import { getAddress, postAddress, type QueryArguments } from './address.ts';
import { takeEarlyRead } from './early-reads.ts';
import { ApiFault, callFault, confirmationPrompt, faultOf, responseError } from './fault.ts';
import { keyHeaders } from './key.ts';

interface FetchOptions extends RequestInit {
  readonly headers?: Readonly<Record<string, string>>;
}

async function call<T>(address: string, init: FetchOptions): Promise<T> {
  return (await send(address, init)).json().catch(throwUnreachable);
}

/** Also stands for an answer that is cut off, or that is the page of a proxy in place of JSON. */
function throwUnreachable(): never {
  throw new ApiFault(callFault('UNREACHABLE'));
}

/** Resolves to a successful response, whose body is still unread. */
async function send(address: string, init: FetchOptions): Promise<Response> {
  const answer =
    takeEarlyRead(address, init.signal) ??
    fetch(address, {
      ...init,
      headers: { ...init.headers, ...keyHeaders() },
      credentials: 'same-origin',
      cache: 'no-store',
      redirect: 'error',
    });
  const response = await answer.catch(throwUnreachable);
  if (response.ok) return response;
  throw responseError(response.status, await response.json().catch(() => null));
}

/** Paths of the GET routes that answer with JSON. */
export type GetPath = RoutePath<'GET', { response: object }>;
/** Paths of the POST routes that accept and return JSON. */
export type PostPath = Exclude<RoutePath<'POST'>, RoutePath<'POST', { takes: string }>>;

/** Sends a GET request. `ensemble` selects another ensemble than that of the page. Rejects with `ApiFault`. */
export function get<Path extends GetPath>(
  path: Path,
  ...[query, signal, ensemble]: QueryArguments<Path, [signal: AbortSignal | undefined, ensemble: string]>
): Promise<RouteResponse<`GET ${Path}`>> {
  const address = getAddress(path, ...([query, ensemble] as QueryArguments<Path, [ensemble: string]>));
  const read = new AbortController();
  const abort = (): void => read.abort();
  if (signal?.aborted) abort();
  signal?.addEventListener('abort', abort);
  runningReads.add(read);
  return call<RouteResponse<`GET ${Path}`>>(address, { method: 'GET', signal: read.signal }).finally(() => {
    runningReads.delete(read);
    signal?.removeEventListener('abort', abort);
  });
}

const runningReads = new Set<AbortController>();

/** Fails all running GET requests. Those on dead connections would keep the browser from opening new ones. */
export function abortReads(): void {
  for (const read of runningReads) read.abort();
}

/** Fetches a document, such as a report, as text. Rejects with `ApiFault`. */
export async function getText<Path extends RoutePath<'GET'>>(
  path: Path,
  ...query: QueryArguments<Path, [ensemble: string]>
): Promise<string> {
  return (await send(getAddress(path, ...query), { method: 'GET' })).text().catch(throwUnreachable);
}

/**
 * Sends a POST request, for changes and for queries that are too long for a URL. If the server holds back a write until
 * it is confirmed, asks the user and sends it again. Rejects with `ApiFault`.
 */
export async function post<Path extends PostPath>(
  path: Path,
  body: RouteBody<`POST ${Path}`>,
  signal?: AbortSignal,
): Promise<RouteResponse<`POST ${Path}`>> {
  const address = postAddress(path);
  let sent: { readonly guard?: WriteGuard | undefined } = body as object;
  for (;;) {
    try {
      return await call(address, {
        method: 'POST',
        headers: { 'content-type': 'application/json' },
        body: JSON.stringify(sent),
        signal: signal ?? null,
      });
    } catch (error) {
      const fault = faultOf(error);
      const [first] = fault.confirmations ?? [];
      const title = first && CONFIRMATIONS[first.code].dialog;
      // A second write fails instead of replacing the question that the user is reading.
      if (!first || !title || confirmationPrompt.get() !== null) throw error;
      const isConfirmed = await new Promise((answer) => confirmationPrompt.set({ fault, title, answer }));
      confirmationPrompt.set(null);
      if (!isConfirmed) throw new ApiFault(callFault('WRITE_CANCELED'));
      sent = { ...sent, guard: { ...sent.guard, ...answersTo([first]) } };
    }
  }
}

/** Returns the mutation that sends its variables as the body of a POST request. */
export function postMutation<Path extends PostPath>(
  path: Path,
): UseMutationOptions<RouteResponse<`POST ${Path}`>, Error, RouteBody<`POST ${Path}`>> {
  return { mutationFn: (body) => post(path, body) };
}
