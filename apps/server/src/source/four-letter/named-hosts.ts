import { get, type IncomingMessage, type RequestOptions } from 'node:http';
import { dial, type Route } from '@vivarium/client';
import type { Where } from '@vivarium/observe';
import { checkedAddress } from '../../base/address-policy.ts';
import type { AnswerCost } from './ask-members.ts';
import { parseExactJson } from './exact-json.ts';

const TIMEOUT_MS = 5_000;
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
  readonly #silentUntilMs = new Map<string, number>();
  readonly #known = new Set<string>();
  /** When each port first accepted a connection without answering in time. */
  readonly #slowSinceMs = new Map<string, number>();

  constructor(options: NamedHostsOptions) {
    this.#options = options;
  }

  /** Returns how many of the named and the polled servers are on this host. */
  serversOn(host: string): number {
    const { named, polled } = this.#options;
    const here = [...named, ...(polled?.() ?? [])].filter((each) => each.host === host);
    return new Set(here.map(({ port }) => port)).size;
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
    const { route = {}, nowMs = () => performance.now() } = this.#options;
    const at = `${host}:${port}`;
    if (this.serversOn(host) === 0 || nowMs() < (this.#silentUntilMs.get(at) ?? 0)) return null;
    const address = await this.#addressOf(host, port);
    const { raw, isSlow } = address === undefined ? NO_BODY : await bodyOf(address, port, path, route, costs);
    const json = raw === null ? null : parseExactJson(raw);
    if (raw === null || json === null || !(key in json)) {
      this.#silentUntilMs.set(at, nowMs() + this.#pauseMs(at, isSlow, nowMs()));
      return null;
    }
    this.#known.add(at);
    return { url: `http://${host.includes(':') ? `[${host}]` : host}:${port}${path}`, raw, json };
  }

  /** Starts a download from a named host. Does not follow redirects. */
  async open(
    host: string,
    port: number,
    path: string,
    options: Pick<RequestOptions, 'headers' | 'signal'>,
  ): Promise<IncomingMessage> {
    const address = this.serversOn(host) === 0 ? undefined : await this.#addressOf(host, port);
    if (address === undefined) throw new Error(`${host} has no address that may be contacted`);
    const createConnection = () => dial({ host: address, port }, this.#options.route ?? {});
    return new Promise((resolve, reject) => {
      const request = get({ ...options, host: address, port, path, createConnection }, resolve);
      request.on('error', reject).setTimeout(IDLE_MS, () => request.destroy(new Error('timeout')));
    });
  }

  /**
   * Returns the delay after a failure. An AdminServer can take seconds for its first answer, so a slow port is retried
   * soon. The delay then doubles, because the port may belong to a program that never answers.
   */
  #pauseMs(at: string, isSlow: boolean, nowMs: number): number {
    if (this.#known.has(at)) return ASK_KNOWN_AGAIN_MS;
    if (!isSlow) return ASK_AGAIN_MS;
    const sinceMs = this.#slowSinceMs.get(at) ?? nowMs;
    this.#slowSinceMs.set(at, sinceMs);
    return Math.min(ASK_KNOWN_AGAIN_MS + nowMs - sinceMs, ASK_AGAIN_MS);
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
  /** Whether the port accepted the connection, and the time then ran out. */
  readonly isSlow: boolean;
}

const NO_BODY: Body = { raw: null, isSlow: false };

/** Sends a GET request. Does not follow redirects. */
async function bodyOf(
  host: string,
  port: number,
  path: string,
  route: Route,
  costs: AnswerCost[],
): Promise<Body> {
  const startedMs = performance.now();
  const chunks: Buffer[] = [];
  let bytes = 0;
  let isConnected = false;
  const signal = AbortSignal.timeout(TIMEOUT_MS);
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
    request.on('error', () => resolve(false));
  });
  if (bytes > 0) costs.push({ bytes, tookMs: performance.now() - startedMs, isCutOff: !isWhole });
  const raw = isWhole ? Buffer.concat(chunks).toString('utf8') : null;
  return { raw, isSlow: isConnected && signal.aborted };
}
