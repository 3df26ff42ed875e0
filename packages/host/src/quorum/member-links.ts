import { type AddressInfo, createConnection, createServer, type Server, type Socket } from 'node:net';
import type { Duplex } from 'node:stream';
import {
  englishReason,
  type LinkId,
  type LinkOrder,
  type MemberPortName,
  type Outbox,
  type Reason,
} from '@vivarium/engine';
import { KnownAddresses } from '@vivarium/platform';
import { plainAddress } from '../net/address.ts';
import { now } from '../server/clock.ts';
import type { Logger } from '../server/logger.ts';
import type { MemberStep } from '../server/member-port.ts';
import { ReasonedError, reasonOfError } from '../server/reasoned-error.ts';
import { LinkFaults, type MemberChecked } from './link-faults.ts';
import { type MemberEnd, ready, type SocketSteps } from './member-socket.ts';

/** After a write of at least this size, report `linkDrained` once the send buffer is empty. */
const LARGE_SEND_BYTES = 64 * 1024;
/** Close a link that has more unsent bytes than this: the other member reads too slowly to catch up. */
const UNSENT_MAX_BYTES = 256 * 1024 * 1024;

const PORT_RETRY_MS = 100;

export interface PortAddress {
  /** Null = all interfaces. */
  readonly host: string | null;
  readonly port: number;
}

export interface MemberSocketsOptions {
  readonly election: PortAddress;
  readonly quorum: PortAddress;
  /** Returns the hosts of all members. */
  readonly hosts?: () => readonly string[];
  /** Returns the server id of the member that has this election address. */
  readonly sidAt?: (host: string, port: number) => number | undefined;
  /** Setup steps (TLS, SASL) for new connections; null if there are none. */
  readonly sockets: SocketSteps | null;
  readonly step: MemberStep;
  readonly checked?: MemberChecked;
  readonly logger: Logger;
}

interface Link {
  readonly id: LinkId;
  readonly socket: Socket;
  readonly remote: string;
  /** Stream for the link's messages: the socket itself, or its TLS or SASL wrapper. */
  stream: Duplex;
  opened: boolean;
  drainWanted: boolean;
}

/**
 * The sockets between members: the election port, the quorum port while this member leads, and dialled
 * connections.
 */
export class MemberSockets {
  private readonly options: MemberSocketsOptions;
  private readonly faults: LinkFaults;
  private readonly links = new Map<LinkId, Link>();
  private readonly addresses = new KnownAddresses();
  private electionServer: Server | null = null;
  private quorumServer: Server | null = null;
  /** Addresses (`host:port`) of the members that this member must not dial; see `cutFrom`. */
  private cut: ReadonlySet<string> = new Set();
  private nextId = 1;
  private closed = false;

  constructor(options: MemberSocketsOptions) {
    this.options = options;
    this.faults = new LinkFaults(options.logger, (remote, reason) => {
      if (!this.closed) options.checked?.(remote, reason);
    });
  }

  /** @throws the system's error if the election port is not available */
  async listen(): Promise<void> {
    this.electionServer = await this.open('election', this.options.election);
    if (this.closed) this.electionServer.close();
  }

  /** Executes the link operations (such as dial) in the member's outbox, then sends the bytes queued there. */
  settle(outbox: Outbox): void {
    const closing: Extract<LinkOrder, { type: 'close' }>[] = [];
    for (const order of outbox.linkOrders.splice(0)) {
      if (order.type === 'dial') this.dial(order);
      else if (order.type === 'close') closing.push(order);
      else this.listenForLearners(order.on);
    }
    for (const [id, writer] of outbox.linkBytes) {
      const link = this.links.get(id);
      outbox.linkBytes.delete(id);
      if (link === undefined || link.stream.destroyed || link.stream.writableEnded) {
        outbox.recycle(writer);
        continue;
      }
      const isLarge = writer.length >= LARGE_SEND_BYTES;
      link.stream.write(writer.view());
      if (link.stream.writableLength === 0) outbox.recycle(writer);
      else if (link.stream.writableLength > UNSENT_MAX_BYTES)
        link.stream.destroy(new ReasonedError({ code: 'readsTooSlowly' }));
      if (isLarge) this.notifyWhenDrained(link);
    }
    for (const { link, reason } of closing) this.hangUp(link, reason);
  }

  /** Returns `host:port` at the other end of a link; null if it is closed. */
  remoteOf(link: LinkId): string | null {
    return this.links.get(link)?.remote ?? null;
  }

  /**
   * Refuses to dial these addresses from now on, and resets the existing links that this member dialled to them. Call
   * it on both members of a pair, because each resets only the links that it dialled. The TCP reset lets both ends see
   * that the link is gone.
   */
  cutFrom(addresses: ReadonlySet<string>): void {
    this.cut = addresses;
    for (const { id, socket, remote } of this.links.values())
      if (id < 0 && addresses.has(remote)) socket.resetAndDestroy();
  }

  close(): void {
    this.closed = true;
    this.electionServer?.close();
    this.quorumServer?.close();
    for (const { socket } of this.links.values()) socket.destroy();
    this.links.clear();
  }

  private async open(port: MemberPortName, address: PortAddress): Promise<Server> {
    const server = createServer({ noDelay: true }, (socket) => this.accept(socket, port));
    await new Promise<void>((resolve, reject) => {
      server.once('error', reject);
      server.listen({ port: address.port, ...(address.host === null ? {} : { host: address.host }) }, () => {
        server.off('error', reject);
        resolve();
      });
    });
    return server;
  }

  /**
   * Opens or closes the quorum port, which is only open while this member leads. Retries while the port is in
   * use.
   */
  private listenForLearners(on: boolean): void {
    if (!on) {
      this.quorumServer?.close();
      this.quorumServer = null;
      return;
    }
    if (this.quorumServer !== null || this.closed) return;
    const { quorum, logger } = this.options;
    const server = createServer({ noDelay: true }, (socket) => this.accept(socket, 'quorum'));
    this.quorumServer = server;
    // Both ports have one host. Reuse its address, so that becoming the leader needs no DNS.
    const bound = (this.electionServer?.address() as AddressInfo | undefined)?.address;
    const where = { port: quorum.port, ...(quorum.host === null ? {} : { host: bound ?? quorum.host }) };
    let tries = 0;
    server.on('error', (error) => {
      if (tries++ === 0)
        logger.error(`the quorum port ${quorum.port} cannot be opened: ${error.message}; trying again`);
      setTimeout(() => {
        if (this.quorumServer === server && !this.closed) server.listen(where);
      }, PORT_RETRY_MS);
    });
    server.listen(where);
  }

  private accept(socket: Socket, port: MemberPortName): void {
    if (socket.remoteAddress === undefined || this.closed) {
      socket.destroy();
      return;
    }
    // A member that connects may be new to DNS, or have a new address. Learn it before it is needed in an election.
    void Promise.allSettled((this.options.hosts?.() ?? []).map((each) => this.addresses.of(each)));
    const host = plainAddress(socket.remoteAddress);
    const remote = `${host}:${socket.remotePort}`;
    const link = this.add(this.nextId++, socket, remote);
    this.prepare(link, { side: 'accepted', port, host }, () =>
      this.options.step({ type: 'linkAccepted', at: now(), link: link.id, port, remote }),
    );
  }

  private dial({ link: id, to, host, port, timeoutMs }: Extract<LinkOrder, { type: 'dial' }>): void {
    const remote = `${host}:${port}`;
    if (this.cut.has(remote)) {
      // The link is cut (see `cutFrom`). Report it like a refused connection: asynchronously, once the member's state
      // machine has finished its current input.
      setImmediate(() => {
        const reason: Reason = { code: 'linkCut', at: remote };
        if (!this.closed)
          this.options.step({ type: 'linkClosed', at: now(), link: id, reason, refused: true });
      });
      return;
    }
    const socket = createConnection({ host, port, noDelay: true, lookup: this.addresses.lookup });
    const link = this.add(id, socket, remote);
    // Record `host` itself too, because an IP address emits no `lookup` event.
    this.faults.dialled(host);
    socket.on('lookup', (_error, address) => this.faults.dialled(address));
    socket.setTimeout(timeoutMs, () => {
      if (socket.connecting) socket.destroy(new ReasonedError({ code: 'dialTimeout', withinMs: timeoutMs }));
    });
    const unreachable = (error: Error): void => {
      const sid = this.options.sidAt?.(host, port);
      if (sid !== undefined) this.faults.unreachable(sid, remote, error);
    };
    socket.once('error', unreachable);
    socket.once('connect', () => {
      socket.off('error', unreachable);
      this.faults.reached(remote);
      socket.setTimeout(0);
      this.prepare(link, { side: 'dialled', port: to, host }, () =>
        this.options.step({ type: 'linkOpened', at: now(), link: id }),
      );
    });
  }

  /** Runs the setup steps (TLS, SASL), if there are any, then starts reading from the link and calls `opened`. */
  private prepare(link: Link, end: MemberEnd, opened: () => void): void {
    const { sockets } = this.options;
    const open = (stream: Duplex) => {
      if (this.links.get(link.id) !== link) return;
      link.opened = true;
      this.read(link, stream);
      opened();
    };
    if (sockets === null) {
      open(link.socket);
      return;
    }
    const prepared = (stream: Duplex) => {
      this.faults.succeeded(end, link.remote);
      open(stream);
    };
    ready(link.socket, end, sockets).then(prepared, (error: Error) => {
      const hasReason = !(error instanceof ReasonedError && error.reason.code === 'closedByOther');
      if (hasReason && !this.closed) this.faults.failed(end, link.remote, error);
      link.socket.destroy(error);
    });
  }

  private add(id: LinkId, socket: Socket, remote: string): Link {
    const link: Link = { id, socket, remote, stream: socket, opened: false, drainWanted: false };
    this.links.set(id, link);
    this.watch(link, socket);
    return link;
  }

  /** Reports `linkClosed` when `stream` closes, unless the link has since switched to a TLS or SASL wrapper stream. */
  private watch(link: Link, stream: Duplex): void {
    const { id } = link;
    let failure: NodeJS.ErrnoException | null = null;
    stream.on('error', (error) => {
      failure = error;
    });
    stream.on('close', () => {
      if (this.links.get(id) !== link || link.stream !== stream) return;
      this.links.delete(id);
      // Do not report an inbound link (id > 0) that never opened: the member does not know about it.
      if (!link.opened && id > 0) return;
      const refused = failure?.code === 'ECONNREFUSED';
      const reason: Reason = failure === null ? { code: 'closedByOther' } : reasonOfError(failure);
      this.options.step({ type: 'linkClosed', at: now(), link: id, reason, refused });
    });
  }

  private read(link: Link, stream: Duplex): void {
    const { id } = link;
    if (stream !== link.socket) this.watch(link, stream);
    link.stream = stream;
    stream.on('data', (bytes: Buffer) => {
      if (this.links.get(id) === link) this.options.step({ type: 'linkBytes', at: now(), link: id, bytes });
    });
    stream.on('drain', () => {
      if (link.drainWanted) this.drained(link);
    });
  }

  private notifyWhenDrained(link: Link): void {
    link.drainWanted = true;
    // Defer `linkDrained`, because the member's state machine is still inside the call that sent the bytes.
    if (link.stream.writableLength === 0) setImmediate(() => this.drained(link));
  }

  private drained(link: Link): void {
    if (!link.drainWanted || this.links.get(link.id) !== link) return;
    link.drainWanted = false;
    this.options.step({ type: 'linkDrained', at: now(), link: link.id });
  }

  private hangUp(id: LinkId, reason: Reason): void {
    const link = this.links.get(id);
    if (link === undefined) return;
    this.links.delete(id);
    this.options.logger.info(`closing the link to ${link.remote}: ${englishReason(reason)}`);
    link.stream.end();
    link.stream.resume();
    link.socket.setTimeout(1000, () => link.socket.destroy());
  }
}
