import { ByteReader, ByteWriter, JuteError } from '@vivarium/jute';
import type { Reason } from '@vivarium/timeline';
import type { LinkId } from '../../ports/input.ts';
import {
  NOTIFICATION_BYTES_MAX,
  type Notification,
  readNotification,
  writeNotification,
} from '../election/notification.ts';
import type { MemberAddress, Membership } from '../membership.ts';
import { Carry } from './carry.ts';

/**
 * Protocol versions at the start of an election port handshake; the version says whether one address or several follow.
 * They are negative so that they differ from the sid that very old servers send in this position.
 */
const ONE_ADDRESS = -65536;
const SEVERAL_ADDRESSES = -65535;
/** Maximum length of the address in an election port handshake. Source: Apache's QuorumCnxManager. */
const ADDRESS_BYTES_MAX = 2048;
const LENGTH_BYTES = 4;
/** Maximum number of links whose other end has not identified itself. Above this the oldest is closed. */
const NAMELESS_LINKS_MAX = 64;
/** A connection that was idle this long may be dead, so a new handshake from the same member replaces it. */
const STALE_MS = 500;
/** During an election, redial a link that was silent this long, because TCP may take much longer to retransmit. */
const SILENT_MS = 3000;
/**
 * How long to wait for a member with a larger sid to connect back. After this time we repeat our handshake, because the
 * first one may have reached a server that was about to stop.
 */
const DIAL_BACK_MS = 30;
/** Maximum number of remembered sids outside the configuration. Above this the oldest is evicted. */
const STRANGERS_MAX = 256;

interface ElectionLink {
  readonly link: LinkId;
  /** Server id of the other end; null on an incoming connection until its handshake arrives. */
  sid: number | null;
  readonly dialled: boolean;
  open: boolean;
  /** Received bytes of a handshake or message that is not complete yet. */
  readonly carry: Carry;
  /** When the link opened or last received something, monotonic ms. */
  heardMs: number;
  openedMs: number;
}

interface Address {
  readonly host: string;
  readonly port: number;
}

/** Addresses of all ensemble members, and this server's own address. */
type MemberAddresses = Pick<Membership, 'members'> & { readonly own: MemberAddress | undefined };

export interface ElectionLinkPorts {
  /** Monotonic clock. */
  nowMs(): number;
  dial(host: string, port: number): LinkId;
  send(link: LinkId, bytes: Uint8Array): void;
  close(link: LinkId, reason: Reason): void;
  /** Called when a new connection presents our own server id, or that of a member that is already connected. */
  claimed(sid: number, address: string | null): void;
  received(sid: number, notification: Notification): void;
}

/**
 * Manages one link per pair of members on the election port. Only a link dialled by the member with the larger sid is
 * kept. If the member with the smaller sid dials, it sends its handshake, closes the link, and is dialled back. For
 * each member that is not connected yet, the newest message is kept.
 */
export class ElectionLinks {
  private readonly self: number;
  private readonly membership: MemberAddresses;
  private readonly ports: ElectionLinkPorts;
  private readonly links = new Map<LinkId, ElectionLink>();
  private readonly bySid = new Map<number, ElectionLink>();
  private readonly dialling = new Map<number, LinkId>();
  /** The newest message for each member, and whether it was sent. */
  private readonly latest = new Map<number, { readonly bytes: Uint8Array; sent: boolean }>();
  private readonly refusing = new Set<number>();
  /** Election round in which each member was last redialled, by sid. */
  private readonly redialled = new Map<number, number>();
  /** When we last sent our handshake to each member with a larger sid, which then has to connect back. */
  private readonly handshakeSentMs = new Map<number, number>();
  /** Addresses of members outside the configuration that contacted us; null if unknown. */
  private readonly strangers = new Map<number, Address | null>();

  constructor(self: number, membership: MemberAddresses, ports: ElectionLinkPorts) {
    this.self = self;
    this.membership = membership;
    this.ports = ports;
  }

  send(sid: number, notification: Notification): void {
    const message = { bytes: framed(writeNotification(notification)), sent: false };
    this.latest.set(sid, message);
    const link = this.bySid.get(sid);
    if (link?.open) {
      message.sent = true;
      this.ports.send(link.link, message.bytes);
    } else this.dial(sid);
  }

  /**
   * False if notifications are queued and none of them has been sent. The election then redials every member instead of
   * resending its vote.
   */
  haveDelivered(): boolean {
    return this.latest.size === 0 || [...this.latest.values()].some((each) => each.sent);
  }

  dialAll(): void {
    for (const sid of this.membership.members.keys()) if (sid !== this.self) this.dial(sid);
  }

  /** Redials a member at most once in an election round. */
  redial(sid: number, round: number): void {
    if (this.redialled.get(sid) === round) return;
    this.redialled.set(sid, round);
    this.dial(sid);
  }

  /**
   * Closes and redials a link that has been silent for `SILENT_MS`. After a network partition, TCP's retransmission
   * backoff could keep the old link silent for much longer.
   */
  renew(sid: number): void {
    const each = this.bySid.get(sid);
    if (each === undefined || this.ports.nowMs() - each.heardMs < SILENT_MS) return;
    this.drop(each, { code: 'linkSilent' });
    this.dial(sid);
  }

  /** Dials a member that has no link to us, unless we just sent it our handshake or it refuses connections. */
  seek(sid: number): void {
    if (this.refusing.has(sid)) return;
    const sentMs = this.handshakeSentMs.get(sid) ?? Number.NEGATIVE_INFINITY;
    if (this.ports.nowMs() - sentMs >= DIAL_BACK_MS) this.dial(sid);
  }

  /** True if nobody listens on the member's election port and it has no link to us. */
  isUnreachable(sid: number): boolean {
    return this.refusing.has(sid) && !this.bySid.has(sid);
  }

  has(link: LinkId): boolean {
    return this.links.has(link);
  }

  accepted(link: LinkId): void {
    const nameless = [...this.links.values()].filter((each) => each.sid === null);
    const oldest = nameless[0];
    if (oldest !== undefined && nameless.length >= NAMELESS_LINKS_MAX)
      this.drop(oldest, { code: 'tooManySilentLinks' });
    this.add(link, null, false);
  }

  opened(link: LinkId): void {
    const each = this.links.get(link);
    if (each === undefined || each.sid === null) return;
    this.dialling.delete(each.sid);
    this.refusing.delete(each.sid);
    this.ports.send(link, this.greeting());
    if (each.sid > this.self) {
      // The member with the larger sid has to dial. Close the link; our handshake makes that member dial back.
      this.handshakeSentMs.set(each.sid, this.ports.nowMs());
      this.drop(each, { code: 'largerSidDials' });
      return;
    }
    this.establish(each, each.sid);
  }

  /** Call when a link is closed. Returns the remote sid if this was the active link to that member, otherwise null. */
  closed(link: LinkId, refused: boolean): number | null {
    const each = this.links.get(link);
    if (each === undefined) return null;
    if (each.sid !== null) {
      if (this.dialling.get(each.sid) === link) this.dialling.delete(each.sid);
      if (refused) this.refusing.add(each.sid);
    }
    const isLast = each.sid !== null && this.bySid.get(each.sid) === each;
    this.forget(each);
    return isLast ? each.sid : null;
  }

  received(link: LinkId, bytes: Uint8Array): void {
    const each = this.links.get(link);
    if (each === undefined) return;
    each.carry.push(bytes);
    each.heardMs = this.ports.nowMs();
    try {
      if (each.sid === null && !this.takeGreeting(each)) return;
      this.takeMessages(each);
    } catch (error) {
      if (!(error instanceof JuteError)) throw error;
      this.drop(each, { code: 'electionPortError', error: error.message });
    }
  }

  /** Dials unless a link exists or is being dialled. */
  dial(sid: number): void {
    if (sid === this.self || this.bySid.has(sid) || this.dialling.has(sid)) return;
    const member = this.membership.members.get(sid);
    const address =
      member === undefined ? this.strangers.get(sid) : { host: member.host, port: member.electionPort };
    if (address === undefined || address === null) return;
    const link = this.ports.dial(address.host, address.port);
    this.add(link, sid, true);
    this.dialling.set(sid, link);
  }

  /**
   * Call when a new link has the same sid as the link `older`. Reports a duplicate server id only if `older` has been
   * open for at least `STALE_MS`, because one server may open two links in quick succession.
   */
  private noteClaim(older: ElectionLink, sid: number, address: Address | null): void {
    if (this.ports.nowMs() - older.openedMs >= STALE_MS) this.ports.claimed(sid, textOf(address));
  }

  private add(link: LinkId, sid: number | null, dialled: boolean): void {
    const heardMs = this.ports.nowMs();
    this.links.set(link, { link, sid, dialled, open: false, carry: new Carry(), heardMs, openedMs: heardMs });
  }

  private greeting(): Uint8Array {
    const { own } = this.membership;
    const writer = new ByteWriter(64);
    writer.i64(ONE_ADDRESS);
    writer.i64(this.self);
    const host = own?.host ?? '127.0.0.1';
    writer.string(`${host.includes(':') ? `[${host}]` : host}:${own?.electionPort ?? 0}`);
    return writer.copy();
  }

  /** Parses the handshake of an incoming link. Returns false if it is incomplete or the link is not to be used. */
  private takeGreeting(each: ElectionLink): boolean {
    const reader = new ByteReader(each.carry.view());
    if (reader.remaining() < 8) return false;
    const first = reader.i64();
    let sid = first;
    let address: Address | null = null;
    if (first < 0) {
      if (first !== ONE_ADDRESS && first !== SEVERAL_ADDRESSES) {
        throw new JuteError('malformed', `protocol version ${first}`, 0);
      }
      if (reader.remaining() < 12) return false;
      sid = reader.i64();
      const length = reader.i32();
      if (length <= 0 || length > ADDRESS_BYTES_MAX)
        throw new JuteError('length', `an address of ${length} bytes`, 16);
      if (reader.remaining() < length) return false;
      reader.offset -= 4;
      address = parseAddress(reader.string());
    }
    each.carry.take(reader.offset);
    if (sid === this.self) {
      this.ports.claimed(sid, textOf(address));
      this.drop(each, { code: 'sidTaken' });
      return false;
    }
    if (!this.membership.members.has(sid)) this.remember(sid, address);
    each.sid = sid;
    if (sid < this.self) {
      this.refusing.delete(sid);
      this.drop(each, { code: 'weDialBack' });
      const older = this.bySid.get(sid);
      if (older !== undefined) this.noteClaim(older, sid, address);
      if (older !== undefined && each.heardMs - older.heardMs >= STALE_MS)
        this.drop(older, { code: 'memberReturned' });
      this.dial(sid);
      return false;
    }
    this.establish(each, sid);
    return true;
  }

  private takeMessages(each: ElectionLink): void {
    for (;;) {
      const carry = each.carry.view();
      if (carry.length < LENGTH_BYTES) return;
      const length = new ByteReader(carry).i32();
      if (length <= 0 || length > NOTIFICATION_BYTES_MAX)
        throw new JuteError('length', `a message of ${length} bytes`, 0);
      if (carry.length < LENGTH_BYTES + length) return;
      each.carry.take(LENGTH_BYTES + length);
      this.ports.received(
        each.sid as number,
        readNotification(carry.subarray(LENGTH_BYTES, LENGTH_BYTES + length)),
      );
      if (!this.links.has(each.link)) return;
    }
  }

  /** Stores the address of a server that is not in our configuration. Evicts the oldest entry if there are too many. */
  private remember(sid: number, address: Address | null): void {
    const known = this.strangers.get(sid) ?? null;
    this.strangers.delete(sid);
    this.strangers.set(sid, address ?? known);
    if (this.strangers.size <= STRANGERS_MAX) return;
    const [first] = this.strangers.keys() as IterableIterator<number>;
    if (first === undefined) return;
    this.strangers.delete(first);
    this.latest.delete(first);
    this.refusing.delete(first);
    const dialled = this.links.get(this.dialling.get(first) ?? 0);
    this.dialling.delete(first);
    for (const link of [this.bySid.get(first), dialled]) {
      if (link !== undefined) this.drop(link, { code: 'tooManyStrangers' });
    }
  }

  /** Makes `each` the active link to `sid` and closes older links. Resends the last message in case it was lost. */
  private establish(each: ElectionLink, sid: number): void {
    const older = this.bySid.get(sid);
    if (older !== undefined && older !== each) this.noteClaim(older, sid, null);
    if (older !== undefined && older !== each) this.drop(older, { code: 'newerLink' });
    const pending = this.dialling.get(sid);
    if (pending !== undefined && pending !== each.link) {
      const dialled = this.links.get(pending);
      this.dialling.delete(sid);
      if (dialled !== undefined) this.drop(dialled, { code: 'dialledMeanwhile' });
    }
    each.open = true;
    each.heardMs = this.ports.nowMs();
    each.openedMs = each.heardMs;
    this.bySid.set(sid, each);
    this.refusing.delete(sid);
    const message = this.latest.get(sid);
    if (message === undefined) return;
    message.sent = true;
    this.ports.send(each.link, message.bytes);
  }

  private drop(each: ElectionLink, reason: Reason): void {
    this.forget(each);
    this.ports.close(each.link, reason);
  }

  private forget(each: ElectionLink): void {
    this.links.delete(each.link);
    if (each.sid !== null && this.bySid.get(each.sid) === each) this.bySid.delete(each.sid);
  }
}

function textOf(address: Address | null): string | null {
  return address === null ? null : `${address.host}:${address.port}`;
}

function framed(message: Uint8Array): Uint8Array {
  const writer = new ByteWriter(LENGTH_BYTES + message.length);
  writer.buffer(message);
  return writer.copy();
}

/** Parses `host:port`. Of several addresses joined by `|`, only the first is used. An IPv6 host is in brackets. */
function parseAddress(text: string): Address {
  const match = /^(?:\[([^\]]+)\]|([^:|]+)):(\d{1,5})/.exec(text);
  if (match === null)
    throw new JuteError('malformed', `the address ${JSON.stringify(text.slice(0, 100))}`, 20);
  return { host: match[1] ?? match[2] ?? '', port: Number(match[3]) };
}
