import {
  type JobItem,
  type JobItems,
  type JobResult,
  type JobView,
  type PlanRow,
  type PlanRows,
  UPLOAD_TYPE,
} from '@vivarium/contract';
import { until } from '../../../e2e/harness/until.ts';
import { enter, type SignInTarget, sessionStands } from './dashboard.ts';
import { type Sent, send } from './send.ts';

/** A client of the dashboard's HTTP API. It has no socket, so it polls the state of jobs. */
export class Asker {
  readonly base: string;
  readonly headers: Readonly<Record<string, string>>;

  private constructor(base: string, headers: Readonly<Record<string, string>>) {
    this.base = base;
    this.headers = headers;
  }

  /** Signs in, and resolves once the dashboard can answer requests about znodes. */
  static async enter(page: SignInTarget): Promise<Asker> {
    const cookie = await enter(page);
    await sessionStands(page.base, cookie);
    return new Asker(page.base, { cookie, origin: page.base });
  }

  /** Creates a client for an existing dashboard login, which `headers` must identify. */
  static of(base: string, headers: Readonly<Record<string, string>>): Asker {
    return new Asker(base, headers);
  }

  get(path: string): Promise<Sent> {
    return send(`${this.base}${path}`, { headers: this.headers });
  }

  post(path: string, body: unknown): Promise<Sent> {
    return send(`${this.base}${path}`, { method: 'POST', headers: this.headers, body });
  }

  /** Uploads a file for an import. */
  upload(content: string | Buffer): Promise<Sent> {
    const headers = { ...this.headers, 'content-type': UPLOAD_TYPE };
    return send(`${this.base}/api/transfer/upload`, { method: 'POST', headers, body: content });
  }

  /** Starts a job; throws if the request is refused. */
  async start(path: string, body: unknown): Promise<JobView> {
    const sent = await this.post(path, body);
    if (sent.status !== 200) throw new Error(`${path}: ${sent.status} ${sent.text}`);
    return sent.json<JobResult>().job;
  }

  async job(id: string): Promise<JobView> {
    return (await this.get(`/api/jobs/one?id=${id}`)).json<JobResult>().job;
  }

  /** Polls a job until `isSo` returns true; by default until it has ended. */
  until(id: string, isSo = (job: JobView) => job.endedAtMs !== null): Promise<JobView> {
    return until(`job ${id} satisfies ${isSo}`, async () => {
      const job = await this.job(id);
      return isSo(job) && job;
    });
  }

  /** Starts a job and waits until it has ended. */
  async run(path: string, body: unknown): Promise<JobView> {
    return this.until((await this.start(path, body)).id);
  }

  async items(id: string): Promise<JobItem[]> {
    const all: JobItem[] = [];
    for (;;) {
      const page = (await this.get(`/api/jobs/items?id=${id}&from=${all.length}`)).json<JobItems>();
      all.push(...page.items);
      if (!page.more) return all;
    }
  }

  /** Returns the rows of a preview, or of the plan of a job that writes. */
  async rows(id: string, only?: string): Promise<PlanRow[]> {
    const all: PlanRow[] = [];
    for (;;) {
      const sent = await this.get(`/api/jobs/plan?id=${id}&from=${all.length}${only ? `&only=${only}` : ''}`);
      if (sent.status !== 200) throw new Error(`plan of ${id}: ${sent.status} ${sent.text}`);
      all.push(...sent.json<PlanRows>().rows);
      if (!sent.json<PlanRows>().more) return all;
    }
  }
}

export function countOf(job: JobView, name: string): number {
  return job.counts.find(([each]) => each === name)?.[1] ?? 0;
}
