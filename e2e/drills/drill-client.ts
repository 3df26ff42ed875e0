import { createHash } from 'node:crypto';
import { setTimeout as delay } from 'node:timers/promises';
import { int, type RawReply, type RawResume, RawSession, text } from '../harness/raw-session.ts';

export const EPHEMERAL = 1;
export const SEQUENTIAL = 2;
const OP = {
  create: 1,
  createContainer: 19,
  delete: 2,
  get: 4,
  set: 5,
  setAcl: 7,
  list: 8,
  ping: 11,
  auth: 100,
  close: -11,
};
const XID = { ping: -2, auth: -4 };
export const LOGIN = 'app:drill';
/** Apache's client drops its connection when a reply is longer than this default of jute.maxbuffer. */
const REPLY_BYTES_MAX = 0xfffff;
const CREATES_AT_ONCE = 200;
/** A server that is starting may never answer a connect request. */
const CONNECT_MS = 10_000;
const CONTAINER = 4;
const NO_WATCH = Buffer.of(0);

/** An encoded ACL: everybody may read, and only the drills' clients may write. */
export const GUARDED_ACL: Buffer = Buffer.concat([
  int(2),
  ...[int(1), text('world'), text('anyone')],
  ...[int(31), text('digest'), text(`app:${createHash('sha1').update(LOGIN).digest('base64')}`)],
]);

/**
 * A client with its own loopback address. Like Apache's, it reconnects to the next member with its session and the last
 * zxid that it has seen. A request rejects if the connection ends; an error code in the reply is ignored.
 */
export class DrillClient {
  readonly address: string;
  /** The persistent znodes whose creation was acknowledged, and that this client has not deleted. */
  readonly created = new Set<string>();
  readonly #ports: readonly number[];
  readonly #acl: Buffer;
  readonly #timeoutMs: number;
  #identity: RawResume = { sessionId: 0n, password: Buffer.alloc(16), lastZxid: 0n };
  #session: RawSession | undefined;
  #turn: number;
  #isHalted = false;

  constructor(host: number, ports: readonly number[], acl: Buffer, timeoutMs: number) {
    this.address = `127.0.0.${host}`;
    this.#turn = host;
    this.#ports = ports;
    this.#acl = acl;
    this.#timeoutMs = timeoutMs;
  }

  /** Creates a znode and returns its path; '' if the server refused. */
  async create(path: string, data = '', flags = 0): Promise<string> {
    const { error, body } = await this.#call(OP.create, [this.#creation(path, data, flags)]);
    if (error !== 0) return '';
    const created = body.toString('utf8', 4);
    if ((flags & EPHEMERAL) === 0) this.created.add(created);
    return created;
  }

  async createAll(paths: readonly string[], flags = 0): Promise<void> {
    for (let at = 0; at < paths.length; at += CREATES_AT_ONCE) {
      const bodies = paths.slice(at, at + CREATES_AT_ONCE).map((path) => this.#creation(path, '', flags));
      const { error } = await this.#call(OP.create, bodies);
      if (error !== 0) throw new Error(`creating ${paths[at]} and others failed with error ${error}`);
    }
    if (flags === 0) for (const path of paths) this.created.add(path);
  }

  async createContainer(path: string): Promise<void> {
    await this.#call(OP.createContainer, [this.#creation(path, '', CONTAINER)]);
  }

  async get(path: string, times = 1): Promise<void> {
    await this.#repeat(OP.get, [text(path), NO_WATCH], times);
  }

  async set(path: string, data: string, { version = -1, times = 1 } = {}): Promise<void> {
    await this.#repeat(OP.set, [text(path), text(data), int(version)], times);
  }

  async delete(path: string): Promise<void> {
    this.created.delete(path);
    await this.#repeat(OP.delete, [text(path), int(-1)]);
  }

  async list(path: string): Promise<void> {
    await this.#repeat(OP.list, [text(path), NO_WATCH]);
  }

  /** Gives an existing znode the ACL with which this client creates znodes. */
  async protect(path: string): Promise<void> {
    await this.#repeat(OP.setAcl, [text(path), this.#acl, int(-1)]);
  }

  async ping(): Promise<void> {
    (await this.#connected()).notify(XID.ping, OP.ping, Buffer.alloc(0));
  }

  async closeSession(): Promise<void> {
    await this.#repeat(OP.close, []);
  }

  /** Ends the connection but not the session, as a crash does. */
  drop(): void {
    this.#session?.abandon();
    this.#session = undefined;
  }

  /** Stops the client for good, as when its application is stopped. */
  halt(): void {
    this.#isHalted = true;
    this.drop();
  }

  #creation(path: string, data: string, flags: number): Buffer {
    return Buffer.concat([text(path), text(data), this.#acl, int(flags)]);
  }

  #repeat(type: number, fields: readonly Buffer[], times = 1): Promise<RawReply> {
    return this.#call(type, new Array<Buffer>(times).fill(Buffer.concat(fields)));
  }

  /** Sends all requests at once and returns the last reply. */
  async #call(type: number, bodies: readonly Buffer[]): Promise<RawReply> {
    const session = await this.#connected();
    if (this.#isHalted) throw new Error(`${this.address} was stopped`);
    const reply = (await Promise.all(bodies.map((body) => session.request(type, body)))).at(-1);
    if (reply === undefined || reply.body.length > REPLY_BYTES_MAX) {
      this.drop();
      throw new Error(`${this.address} lost its connection`);
    }
    if (reply.zxid > this.#identity.lastZxid) this.#identity = { ...this.#identity, lastZxid: reply.zxid };
    return reply;
  }

  async #connected(): Promise<RawSession> {
    if (this.#isHalted) throw new Error(`${this.address} was stopped`);
    if (this.#session?.ended === false) return this.#session;
    this.#turn += 1;
    const port = this.#ports[this.#turn % this.#ports.length] as number;
    const opening = RawSession.open(port, this.#timeoutMs, this.#identity, 0, this.address);
    // Only a client that resumes gives up: the first request of a drill has nobody to repeat it.
    const late = this.#identity.sessionId === 0n ? [] : [delay(CONNECT_MS, undefined, { ref: false })];
    const session = await Promise.race([opening, ...late]);
    if (session === undefined) {
      opening.then(
        (each) => each.abandon(),
        () => undefined,
      );
      throw new Error(`${this.address} got no answer to its connect request`);
    }
    this.#identity = { ...this.#identity, sessionId: session.sessionId, password: session.password };
    if (session.sessionId === 0n) {
      session.abandon();
      throw new Error(`the session of ${this.address} has expired`);
    }
    session.notify(XID.auth, OP.auth, Buffer.concat([int(0), text('digest'), text(LOGIN)]));
    this.#session = session;
    return session;
  }
}
