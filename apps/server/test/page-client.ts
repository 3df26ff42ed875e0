import { once } from 'node:events';
import type {
  Change,
  ControlBody,
  EnsembleView,
  FileProblem,
  ServerMessage,
  TicketResult,
} from '@vivarium/contract';
import { serverMessage } from '@vivarium/contract';
import { Compile } from 'typebox/compile';
import { WebSocket } from 'ws';
import type { Dashboard } from '../src/index.ts';
import { type Sent, send } from './send.ts';

const MESSAGE = Compile(serverMessage);

/** Acts as the page in a browser: signs in, holds the socket, and keeps the state that it receives. */
export class PageClient {
  readonly base: string;
  readonly headers: Record<string, string>;
  readonly changes: Change[] = [];
  readonly socket: WebSocket;
  ensemble: EnsembleView | null = null;
  fileProblems: readonly FileProblem[] = [];
  private seen = 0;
  private wake: () => void = () => {};

  private constructor(base: string, headers: Record<string, string>) {
    this.base = base;
    this.headers = headers;
    this.socket = new WebSocket(`${base.replace('http', 'ws')}/api/stream`, { headers });
    this.socket.on('message', (data) => this.received(JSON.parse(String(data))));
  }

  /** Opens a page, and resolves once the dashboard has a ZooKeeper session and can answer requests about znodes. */
  static async enter(dashboard: Pick<Dashboard, 'port' | 'newUrl'>): Promise<PageClient> {
    const page = await PageClient.visit(dashboard);
    await page.until(() => page.ensemble?.client.state === 'connected');
    return page;
  }

  /** Opens a page, and does not wait for the dashboard to connect to ZooKeeper. */
  static async visit(dashboard: Pick<Dashboard, 'port' | 'newUrl'>): Promise<PageClient> {
    const base = `http://127.0.0.1:${dashboard.port}`;
    const entered = await send(dashboard.newUrl());
    const cookie = String(entered.headers['set-cookie']).split(';', 1)[0] as string;
    const page = new PageClient(base, { cookie, origin: base });
    await once(page.socket, 'open');
    const { ticket } = (await page.post('/api/ticket', {})).json<TicketResult>();
    page.socket.send(JSON.stringify({ type: 'hello', ticket }));
    await page.until(() => page.ensemble !== null);
    return page;
  }

  get(path: string): Promise<Sent> {
    return send(`${this.base}${path}`, { headers: this.headers });
  }

  post(path: string, body: unknown): Promise<Sent> {
    return send(`${this.base}${path}`, { method: 'POST', headers: this.headers, body });
  }

  control(body: ControlBody): Promise<Sent> {
    return this.post('/api/ensemble/control', body);
  }

  /** Waits until `isSo` returns true; checks again after each message. */
  async until(isSo: () => boolean): Promise<void> {
    while (!isSo()) {
      await new Promise<void>((resolve) => {
        this.wake = resolve;
      });
    }
  }

  /** Waits for a change that `fits` accepts. The search starts after the change that the previous call returned. */
  async change(fits: (change: Change) => boolean): Promise<Change> {
    for (let index = this.seen; ; index += 1) {
      await this.until(() => index < this.changes.length);
      const change = this.changes[index] as Change;
      if (fits(change)) {
        this.seen = index + 1;
        return change;
      }
    }
  }

  get modes(): (string | null)[] {
    return this.ensemble?.members.map(({ mode }) => mode) ?? [];
  }

  /** Waits until every member is serving and one of them leads. Returns the leader's id. */
  async settled(): Promise<number> {
    const parts = ['leader', 'follower', 'observer', 'standalone'];
    await this.until(
      () => this.modes.length > 0 && this.modes.every((mode) => mode !== null && parts.includes(mode)),
    );
    await this.until(() => this.ensemble?.standing.verdict.kind === 'led');
    return this.ensemble?.standing.leader as number;
  }

  async close(): Promise<void> {
    this.socket.close();
    await once(this.socket, 'close');
  }

  private received(message: unknown): void {
    if (!MESSAGE.Check(message)) throw new Error(`not of the contract: ${JSON.stringify(message)}`);
    if (message.type === 'reset') this.fileProblems = message.fileProblems ?? [];
    for (const change of message.type === 'batch' ? message.changes : [])
      if (change.kind === 'fileProblems') this.fileProblems = change.fileProblems;
    this.take(message);
    this.wake();
  }

  private take(message: ServerMessage): void {
    if (message.type === 'reset') this.ensemble = message.ensemble;
    if (message.type !== 'batch' || this.ensemble === null) return;
    for (const change of message.changes) {
      this.changes.push(change);
      if (change.kind === 'client') this.ensemble = { ...this.ensemble, client: change.client };
      if (change.kind === 'standing') this.ensemble = { ...this.ensemble, standing: change.standing };
      if (change.kind !== 'member') continue;
      const { member } = change;
      const members: EnsembleView['members'] = this.ensemble.members.map((each) =>
        each.id === member.id ? member : each,
      );
      this.ensemble = { ...this.ensemble, members };
    }
  }
}
