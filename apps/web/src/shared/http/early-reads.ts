import { HEARTBEAT_MS } from '@vivarium/contract';

interface EarlyRead {
  readonly request: AbortController;
  readonly response: Promise<Response>;
  readonly sentAtMs: number;
}

declare global {
  /** The GET requests that `early-reads.js` has sent, by URL. */
  var earlyReads: Map<string, EarlyRead> | undefined;
}

/** An older read is repeated, as after a slow download of the page's code, ms. */
const AGE_MAX_MS = HEARTBEAT_MS;

/** Takes over the request that was sent for `address` before the page's code ran, if there is a recent one. */
export function takeEarlyRead(address: string, signal?: AbortSignal | null): Promise<Response> | undefined {
  const read = globalThis.earlyReads?.get(address);
  if (read === undefined || signal?.aborted || Math.abs(Date.now() - read.sentAtMs) > AGE_MAX_MS)
    return undefined;
  globalThis.earlyReads?.delete(address);
  signal?.addEventListener('abort', () => read.request.abort());
  return read.response;
}

/** Must be called before the stream's first message, because an early answer may lack the changes that it reports. */
export function dropEarlyReads(): void {
  for (const { request } of globalThis.earlyReads?.values() ?? []) request.abort();
  globalThis.earlyReads = undefined;
}
