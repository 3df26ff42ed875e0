import { Readable } from 'node:stream';
import { setTimeout as delay } from 'node:timers/promises';
import { isSecret } from '@vivarium/applications';
import { parseObject } from '@vivarium/base';
import { type Fault, UPLOAD_TYPE } from '@vivarium/contract';
import { StartError } from '@vivarium/host';
import { movedPath } from '@vivarium/jute';
import { type CloseStack, outgoingFetch } from '@vivarium/platform';
import { FaultError } from '@vivarium/server';
import type { TeamAddress, Transport } from './command-api.ts';
import { typedCalls } from './typed-calls.ts';

/** How long a read is repeated, so that a deployment outlasts a short loss of the network. */
const RETRY_MS = 60_000;
const RETRY_PAUSE_MS = 1_000;
/** A short interruption needs no message. */
const QUIET_ATTEMPTS = 3;
const RESPONSE_MS = 660_000;
const READ_MS = 120_000;
const TRANSIENT_STATUS: readonly number[] = [429, 502, 503, 504];

/** Whether a request may write, or is about a job. The session list is read with a POST. */
const hasResult = (key: string): boolean =>
  key.startsWith('GET') ? key.includes('/jobs/') : key !== 'POST /api/sessions/page';

/**
 * Calls the routes of an ensemble on a team server, or on a running `vivarium up`. A request that writes is never repeated.
 * @param stop ends reads, except those with which an interrupted command finds out what its job has changed
 * @param stack ends all open requests when it closes
 * @param notify is told why a read is being repeated
 */
export function httpApi(
  { url, ensemble, token, local }: TeamAddress,
  stop?: AbortSignal,
  stack?: CloseStack,
  notify?: (line: string) => void,
): Transport {
  const closed = new AbortController();
  stack?.defer(() => closed.abort());
  const stopOf = (key: string): AbortSignal =>
    stop !== undefined && key.startsWith('GET') && !key.includes('/jobs/')
      ? AbortSignal.any([stop, closed.signal])
      : closed.signal;
  const base = url.origin + url.pathname.replace(/\/+$/, '');
  const name = encodeURIComponent(ensemble);
  let hasResponded = false;
  const adviceFor = (key: string): string => {
    if (hasResponded && hasResult(key)) return `Check ${base}/c/${name}/jobs for the result`;
    if (local !== undefined) return `Check that "vivarium up" is running on ${local.dataDir}`;
    return hasResponded ? 'Check that the server is running and reachable' : 'Check --url';
  };
  const attempt = (key: string, query: object, init: RequestInit): Promise<Response | Error> => {
    const [method = '', path = ''] = key.split(' /api');
    const address = new URL(`${base}/api${path.startsWith('/server/') ? '' : `/c/${name}`}${path}`);
    for (const [field, value] of Object.entries(query))
      if (value !== undefined) address.searchParams.set(field, value);
    const headers = { ...init.headers, authorization: `Bearer ${token}` };
    const timeout = AbortSignal.timeout(method === 'GET' && path !== '/jobs/file' ? READ_MS : RESPONSE_MS);
    const signal = AbortSignal.any([timeout, stopOf(key)]);
    // A redirect usually leads to a sign-in page, and must not get the token or the file.
    return outgoingFetch(address, { ...init, method, headers, signal }).catch((error: Error) => error);
  };
  const send = async (key: string, query: object = {}, init: RequestInit = {}): Promise<Response> => {
    const isRead = key.startsWith('GET');
    const untilMs = performance.now() + (isRead ? RETRY_MS : 0);
    for (let attempts = 1; ; attempts += 1) {
      const response = await attempt(key, query, init);
      const isLost = response instanceof Error;
      if (isLost) stopOf(key).throwIfAborted();
      const isTransient = isLost ? hasResponded : TRANSIENT_STATUS.includes(response.status);
      if (isTransient && performance.now() < untilMs) {
        const cause = isLost ? null : parseObject(await response.text().catch(() => ''))?.meaning;
        if (attempts === QUIET_ATTEMPTS)
          notify?.(
            `${typeof cause === 'string' ? cause : `${base} is not available.`} Retrying for up to ${RETRY_MS / 1_000} s…`,
          );
        await delay(RETRY_PAUSE_MS, undefined, { signal: stopOf(key) });
        continue;
      }
      if (isLost) {
        const { message } = (response.cause ?? response) as Error;
        throw new StartError(`no response from ${base}: ${message}. ${adviceFor(key)}`);
      }
      const isFirst = !hasResponded;
      hasResponded = true;
      if (response.ok) return response;
      const error = await errorOf(response, base, ensemble);
      // Only this route tells a wrong ensemble from another refusal.
      if (isFirst && error instanceof FaultError && [403, 404].includes(response.status))
        await send('GET /api/guard');
      throw error;
    }
  };
  const jobAddress = (job: string): string => `${base}/c/${name}/jobs/${job}`;
  return {
    ...typedCalls(async (key, { query, body, file }) => {
      const content = (file as Uint8Array<ArrayBuffer> | undefined) ?? JSON.stringify(body);
      const headers = { 'content-type': file === undefined ? 'application/json' : UPLOAD_TYPE };
      const response = await send(key, query, content === undefined ? {} : { body: content, headers });
      const result = parseObject(await response.text());
      if (result === null) throw new StartError(`${base} did not respond with JSON. Check --url`);
      return result;
    }),
    download: async (key, query) => Readable.from((await send(key, query as object)).body ?? []),
    pause: (_job, ms) => delay(ms),
    isSecret: (path) => isSecret(path) || isSecret(movedPath(path, '/', local?.chroot || '/')),
    jobAddress,
  };
}

async function errorOf(response: Response, base: string, ensemble: string): Promise<Error> {
  const { status } = response;
  const body = parseObject(await response.text());
  if (typeof body?.code !== 'string')
    return new StartError(
      `${base} responded with HTTP status ${status} instead of Vivarium's API. Check --url`,
    );
  if (status === 401)
    return new StartError(
      `${base} rejected the token. Check that VIVARIUM_TOKEN is correct and has not expired`,
    );
  if (
    (status === 403 || status === 404) &&
    response.url.endsWith('/guard') &&
    !['unlock', 'edit'].includes((body as Partial<Fault>).details?.right ?? '')
  )
    return new StartError(`${base} has no ensemble "${ensemble}" that this token may view. Check --ensemble`);
  return new FaultError(body as unknown as Fault);
}
