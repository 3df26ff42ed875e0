import { once } from 'node:events';
import { setTimeout as delay } from 'node:timers/promises';
import type { EnsembleView, FailoverSummary, JobView, ResetMessage } from '@vivarium/contract';
import { WebSocket } from 'ws';
import type { Vivarium } from './vivarium-up.ts';

const PAUSE_MS = 100;
const JOB_MS = 60_000;

/** A client of the dashboard's HTTP API. */
export class DashboardClient {
  readonly #origin: string;
  readonly #cookie: string;

  private constructor(origin: string, cookie: string) {
    this.#origin = origin;
    this.#cookie = cookie;
  }

  /**
   * Signs in with the URL that `vivarium up` printed. That URL works only once, so no browser can use it afterwards.
   */
  static async enter({ url, origin }: Pick<Vivarium, 'url' | 'origin'>): Promise<DashboardClient> {
    const entered = await fetch(url, { redirect: 'manual' });
    const cookie = entered.headers.getSetCookie()[0]?.split(';')[0];
    if (cookie === undefined) throw new Error(`${url} opened no session: HTTP ${entered.status}`);
    return new DashboardClient(origin, cookie);
  }

  /** Creates an API client that reuses the dashboard session of a browser test. */
  static beside(vivarium: Vivarium): DashboardClient {
    return new DashboardClient(vivarium.origin, vivarium.cookieHeader());
  }

  get<T>(path: string, query: Readonly<Record<string, string>> = {}): Promise<T> {
    return this.#call(`${path}?${new URLSearchParams(query)}`, {});
  }

  post<T>(path: string, body: object | string, type = 'application/json'): Promise<T> {
    const text = typeof body === 'string' ? body : JSON.stringify(body);
    return this.#call(path, { method: 'POST', body: text, headers: { 'content-type': type } });
  }

  /** Requests a file from the API and returns its text. */
  async text(path: string): Promise<string> {
    const answer = await fetch(this.#origin + path, { headers: this.#headers });
    if (!answer.ok) throw new Error(`GET ${path}: ${answer.status} ${await answer.text()}`);
    return answer.text();
  }

  async #call<T>(path: string, init: RequestInit): Promise<T> {
    const headers = { ...this.#headers, ...(init.headers as Record<string, string> | undefined) };
    const answer = await fetch(this.#origin + path, { ...init, headers });
    const text = await answer.text();
    if (!answer.ok) throw new Error(`${init.method ?? 'GET'} ${path}: ${answer.status} ${text}`);
    return JSON.parse(text) as T;
  }

  get #headers(): { readonly cookie: string; readonly origin: string } {
    return { cookie: this.#cookie, origin: this.#origin };
  }

  /** Starts a job with a POST and resolves with it when it is done; rejects if it fails or is cancelled. */
  async job(path: string, body: object): Promise<JobView> {
    const started = await this.post<{ readonly job: JobView }>(path, body);
    return this.untilDone(started.job.id);
  }

  async untilDone(id: string): Promise<JobView> {
    const deadline = performance.now() + JOB_MS;
    for (;;) {
      const { job } = await this.get<{ readonly job: JobView }>('/api/jobs/one', { id });
      if (job.state === 'done') return job;
      if (job.endedAtMs !== null || performance.now() > deadline)
        throw new Error(`job ${job.kind} is ${job.state}: ${JSON.stringify(job)}`);
      await delay(PAUSE_MS);
    }
  }

  /** Returns the full view of the ensemble, as the event stream sends it to a newly opened page. */
  async view(): Promise<EnsembleView> {
    const { ticket } = await this.post<{ readonly ticket: string }>('/api/ticket', {});
    const socket = new WebSocket(`${this.#origin.replace('http', 'ws')}/api/stream`, {
      headers: this.#headers,
    });
    try {
      await once(socket, 'open');
      const message = once(socket, 'message');
      socket.send(JSON.stringify({ type: 'hello', ticket }));
      return (JSON.parse(String((await message)[0])) as ResetMessage).ensemble;
    } finally {
      socket.terminate();
    }
  }

  /**
   * Resolves with the ensemble's state once it satisfies `holds`. After `patienceMs`, rejects and reports the last
   * state.
   */
  async until(
    what: string,
    holds: (view: EnsembleView) => boolean,
    patienceMs = 60_000,
  ): Promise<EnsembleView> {
    const deadline = performance.now() + patienceMs;
    for (;;) {
      const view = await this.view();
      if (holds(view)) return view;
      if (performance.now() > deadline) throw new Error(`late: ${what}\n${describe(view)}`);
      await delay(PAUSE_MS);
    }
  }
}

function describe({ members, standing, failovers }: EnsembleView): string {
  const modes = members.map(
    ({ address, state, mode, cause }) => `${address} ${state} ${mode} ${cause ?? ''}`,
  );
  return [...modes, JSON.stringify(standing), ...failovers.map(summaryOf)].join('\n');
}

function summaryOf({ id, state, fromLeader, toLeader, gapMs, cause }: FailoverSummary): string {
  return `failover ${id} ${state}: ${fromLeader} to ${toLeader}, gap ${gapMs} ms, ${JSON.stringify(cause)}`;
}
