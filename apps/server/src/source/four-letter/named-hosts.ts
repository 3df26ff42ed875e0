import { get, type IncomingMessage, type RequestOptions } from 'node:http';
import { dial, type Route } from '@vivarium/client';
import { isRefused, proxyReason, type Where } from '@vivarium/observe';
import { checkedAddress } from '../../base/address-policy.ts';
import type { AnswerCost } from './ask-members.ts';
import { parseExactJson } from './exact-json.ts';

const TIMEOUT_MS = 5_000;
/** Timeout for a port that has been too slow before, ms. */
const SLOW_TIMEOUT_MS = 15_000;
/** A port that has never answered counts as slow for this long, and then as another program's, ms. */
const SLOW_FOR_MS = 90_000;
/** Longest silence during a download, ms. A member writes its whole snapshot before it sends the first byte. */
const IDLE_MS = 600_000;
const MAX_BYTES = 16 * 1_048_576;
/**
 * Delay before retrying a host that has never answered. It is long, because the port may belong to another program, and
 * because a firewall may log each attempt.
 */
const ASK_AGAIN_MS = 600_000;
/** Delay before retrying a host that has answered before and may only be restarting. */
const ASK_KNOWN_AGAIN_MS = 10_000;

export interface JsonAnswer {
  readonly url: string;
  readonly raw: string;
  /** The parsed body, with 64-bit numbers as strings. */
  readonly json: Readonly<Record<string, unknown>>;
}

export interface NamedHostsOptions {
  /** Servers that the user specified. */
  readonly named: readonly Where[];
  /** Returns the members that are polled. Only their hosts and those in `named` are contacted. */
  readonly polled?: () => readonly Where[];
  /** Returns the dashboard's own ports, so that it does not query itself if it runs on a member's host. */
  readonly ownPorts: () => readonly number[];
  readonly route?: Route;
  readonly nowMs?: () => number;
}

/**
 * Reads JSON over HTTP from the hosts of the ensemble's servers. After a failure, it waits before it retries the same
 * host and port.
 */
export class NamedHosts {
  readonly #options: NamedHostsOptions;
  /** By host and port, and also by path once the port has answered, because one command can fail alone. */
  readonly #pauses = new Map<string, { readonly untilMs: number; readonly isSlow: boolean }>();
  readonly #hosts = new Set<string>();
  /** When each port first accepted a connection without answering in time. */
  readonly #slowSinceMs = new Map<string, number>();
  /** When each port first refused a connection. */
  readonly #closedSinceMs = new Map<string, number>();

  constructor(options: NamedHostsOptions) {
    this.#options = options;
  }

  /** Returns how many of the named and the polled servers are on this host. */
  serversOn(host: string): number {
    const { named, polled } = this.#options;
    const onHost = [...named, ...(polled?.() ?? [])].filter((each) => each.host === host);
    return new Set(onHost.map(({ port }) => port)).size;
  }

  /**
   * Fetches JSON from `path`. Returns null if nothing answers. Also returns null if the JSON has no property `key`,
   * which means that some other program answered. Never rejects.
   *
   * @param costs receives the cost of the answer, also of one that was cut off
   */
  async read(
    host: string,
    port: number,
    path: string,
    key: string,
    costs: AnswerCost[] = [],
  ): Promise<JsonAnswer | null> {
    const { route = {} } = this.#options;
    const at = `${host}:${port}`;
    const pause = this.#pauses.get(this.#keyOf(at, path));
    if (this.serversOn(host) === 0 || this.#nowMs() < (pause?.untilMs ?? 0)) return null;
    const address = await this.#addressOf(host, port);
    const timeoutMs = this.#mayBeSlow(at) ? SLOW_TIMEOUT_MS : TIMEOUT_MS;
    const { raw, failure } =
      address === undefined ? NO_BODY : await bodyOf({ host: address, port, path }, route, timeoutMs, costs);
    const json = raw === null ? null : parseExactJson(raw);
    if (raw === null || json === null || !(key in json)) {
      const untilMs = this.#nowMs() + this.#pauseMs(at, failure);
      this.#pauses.set(this.#keyOf(at, path), { untilMs, isSlow: failure === 'slow' });
      return null;
    }
    this.#hosts.add(at);
    this.#pauses.delete(this.#keyOf(at, path));
    return { url: `http://${host.includes(':') ? `[${host}]` : host}:${port}${path}`, raw, json };
  }

  /** Whether the last request for `path` was accepted but not answered in time, and a later one may be. */
  isSlow(host: string, port: number, path: string): boolean {
    const at = `${host}:${port}`;
    return this.#pauses.get(this.#keyOf(at, path))?.isSlow === true && this.#mayBeSlow(at);
  }

  /** Starts a download from a named host. Does not follow redirects. */
  async open(
    host: string,
    port: number,
    path: string,
    options: Pick<RequestOptions, 'headers' | 'signal'>,
  ): Promise<IncomingMessage> {
    const address = this.serversOn(host) === 0 ? undefined : await this.#addressOf(host, port);
    if (address === undefined) throw new Error(`${host} does not resolve to an allowed address`);
    const createConnection = () => dial({ host: address, port }, this.#options.route ?? {});
    return new Promise((resolve, reject) => {
      const request = get({ ...options, host: address, port, path, createConnection }, resolve);
      request.on('error', reject).setTimeout(IDLE_MS, () => request.destroy(new Error('timeout')));
    });
  }

  /**
   * Returns the delay after a failure. An AdminServer can take seconds to open its port and for its first answer, so a
   * closed or slow port is retried soon. The delay then doubles, because the port may belong to a program that
   * never answers.
   */
  #pauseMs(at: string, failure: Body['failure']): number {
    const nowMs = this.#nowMs();
    const since = failure === 'slow' ? this.#slowSinceMs : failure === 'closed' ? this.#closedSinceMs : null;
    const sinceMs = since?.get(at) ?? nowMs;
    since?.set(at, sinceMs);
    if (this.#hosts.has(at)) return ASK_KNOWN_AGAIN_MS;
    return since === null ? ASK_AGAIN_MS : Math.min(ASK_KNOWN_AGAIN_MS + nowMs - sinceMs, ASK_AGAIN_MS);
  }

  #mayBeSlow(at: string): boolean {
    const sinceMs = this.#slowSinceMs.get(at);
    return sinceMs !== undefined && (this.#hosts.has(at) || this.#nowMs() - sinceMs < SLOW_FOR_MS);
  }

  #keyOf(at: string, path: string): string {
    return this.#hosts.has(at) ? at + path : at;
  }

  #nowMs(): number {
    return this.#options.nowMs?.() ?? performance.now();
  }

  async #addressOf(host: string, port: number): Promise<string | undefined> {
    const { ownPorts, route } = this.#options;
    // Through a proxy, the name is resolved at the far end, where the dashboard's own ports are not.
    return route?.proxy === undefined ? (await checkedAddress(host, port, ownPorts()))?.address : host;
  }
}

interface Body {
  /** Null unless the status is 200 and the whole body arrived. */
  readonly raw: string | null;
  /** `slow`: the port accepted the connection, and the time then ran out. `closed`: it or the route refused the connection. */
  readonly failure: 'slow' | 'closed' | null;
}

const NO_BODY: Body = { raw: null, failure: null };

/** Sends a GET request. Does not follow redirects. */
async function bodyOf(
  { host, port, path }: Where & { readonly path: string },
  route: Route,
  timeoutMs: number,
  costs: AnswerCost[],
): Promise<Body> {
  const startedMs = performance.now();
  const chunks: Buffer[] = [];
  let bytes = 0;
  let isConnected = false;
  let isClosed = false;
  const signal = AbortSignal.timeout(timeoutMs);
  const isWhole = await new Promise<boolean>((resolve) => {
    const createConnection = () =>
      dial({ host, port }, route).once('connect', () => {
        isConnected = true;
      });
    const request = get({ host, port, path, signal, createConnection }, (response) => {
      const isOk = response.statusCode === 200;
      response.on('data', (chunk: Buffer) => {
        if (isOk) bytes += chunk.length;
        if (!isOk || bytes > MAX_BYTES) request.destroy();
        else chunks.push(chunk);
      });
      response.on('error', () => resolve(false));
      response.on('close', () => resolve(isOk && response.complete && bytes <= MAX_BYTES));
    });
    request.on('error', (error) => {
      isClosed = isRefused(error) || proxyReason(error) !== null;
      resolve(false);
    });
  });
  if (bytes > 0) costs.push({ bytes, tookMs: performance.now() - startedMs, isCutOff: !isWhole });
  const raw = isWhole ? Buffer.concat(chunks).toString('utf8') : null;
  return { raw, failure: isConnected && signal.aborted ? 'slow' : isClosed ? 'closed' : null };
}
