import {
  authPacket,
  type ByteReader,
  ByteWriter,
  connectRequest,
  ErrorCode,
  OpCode,
  reconfigRequest,
  replyHeader,
  type SessionId,
  type TypeOf,
  Xid,
  ZERO_ZXID,
} from '@vivarium/jute';
import { SimFrameBuffer } from '../client/frame-buffer.ts';
import type { MemberHost } from '../host/member-host.ts';
import type { Wire } from '../links/wire.ts';
import type { SimPrng } from '../prng/prng.ts';
import { SUPER_PASSWORD } from '../run/settings.ts';
import type { World } from '../run/world.ts';

type Role = 'participant' | 'observer';
type ReconfigChange = Omit<TypeOf<typeof reconfigRequest>, 'curConfigId'>;

const EVERY_MS_MAX = 8000;
const TIMEOUT_US = 5_000_000;
const SESSION_TIMEOUT_MS = 4000;
/** Minimum number of voters that the simulated administrator keeps, so that most single faults leave a quorum. */
export const VOTERS_MIN = 3;
const NOTHING: ReconfigChange = { joiningServers: null, leavingServers: null, newMembers: null };
const CHANGE_XID = 1;
const CLOSE_XID = 2;

/** An administrator who adds and removes members, and changes their roles, while other faults occur. */
export class Operator {
  private readonly world: World;
  private readonly prng: SimPrng;
  /** Role of each member according to the last reconfig reply. It may be outdated if a later reply was lost. */
  private readonly roles = new Map<number, Role>();
  private isOver = false;

  constructor(world: World, prng: SimPrng) {
    this.world = world;
    this.prng = prng;
    for (const { sid } of world.hosts)
      this.roles.set(sid, sid <= world.settings.members ? 'participant' : 'observer');
  }

  start(): void {
    this.world.schedule.after(this.prng.between(100, EVERY_MS_MAX) * 1000, () => {
      if (this.isOver) return;
      this.change();
      this.start();
    });
  }

  stop(): void {
    this.isOver = true;
  }

  /** Opens a session on any member and sends one reconfig request. */
  private change(): void {
    const { world, prng } = this;
    const { schedule, network } = world;
    const member = prng.pick(world.hosts).node;
    const frames = new SimFrameBuffer();
    let isOpen = false;
    const wire: Wire = network.dial('o0', member, 'client', TIMEOUT_US, {
      opened: () => wire.send(0, greeting()),
      received: (bytes) =>
        frames.push(bytes, (frame) => {
          if (isOpen) this.answered(wire, frame);
          else wire.send(0, this.request());
          isOpen = true;
        }),
      closed: () => {},
    });
    schedule.after(TIMEOUT_US, () => wire.close(0));
  }

  private answered(wire: Wire, frame: ByteReader): void {
    const { xid, err } = replyHeader.read(frame);
    if (xid === CLOSE_XID) wire.close(0);
    if (xid !== CHANGE_XID) return;
    if (err === ErrorCode.ok) this.learn(new TextDecoder().decode(frame.buffer() ?? new Uint8Array(0)));
    wire.send(
      0,
      framed((writer) => {
        writer.i32(CLOSE_XID);
        writer.i32(OpCode.closeSession);
      }),
    );
  }

  private learn(text: string): void {
    this.world.reached.reconfigured();
    this.roles.clear();
    for (const [, sid, role] of text.matchAll(/^server\.(\d+)=.*:(participant|observer)/gm))
      this.roles.set(Number(sid), role as Role);
  }

  private request(): Uint8Array {
    const authentication = framed((writer) => {
      writer.i32(Xid.auth);
      writer.i32(OpCode.auth);
      authPacket.write(writer, { type: 0, scheme: 'digest', auth: new TextEncoder().encode(SUPER_PASSWORD) });
    });
    const change = framed((writer) => {
      writer.i32(CHANGE_XID);
      writer.i32(OpCode.reconfig);
      const wish = this.prng.chance(1, 2) ? this.wholeList() : this.oneMember();
      reconfigRequest.write(writer, { ...NOTHING, ...wish, curConfigId: -1 });
    });
    const both = new Uint8Array(authentication.length + change.length);
    both.set(authentication);
    both.set(change, authentication.length);
    return both;
  }

  /** Replaces the whole member list at once, so an old quorum and a new quorum may have no member in common. */
  private wholeList(): Partial<ReconfigChange> {
    const hosts = this.prng.shuffled(this.world.hosts);
    const voters = this.prng.between(VOTERS_MIN, hosts.length);
    const lines = hosts.map((host, at) => lineOf(host, at < voters ? 'participant' : 'observer'));
    return { newMembers: lines.slice(0, this.prng.between(voters, hosts.length)).join() };
  }

  private oneMember(): Partial<ReconfigChange> {
    const { prng, roles } = this;
    const host = prng.pick(this.world.hosts);
    const role = roles.get(host.sid);
    const leaving = { leavingServers: `${host.sid}` };
    const join = (as: Role): Partial<ReconfigChange> => ({ joiningServers: lineOf(host, as) });
    if (role === undefined) return join(prng.chance(1, 2) ? 'observer' : 'participant');
    if (role === 'observer') return prng.chance(1, 4) ? leaving : join('participant');
    const voters = [...roles.values()].filter((each) => each === 'participant').length;
    if (voters <= VOTERS_MIN) return join('participant');
    return prng.chance(1, 2) ? leaving : join('observer');
  }
}

function lineOf({ sid, node }: MemberHost, role: Role): string {
  return `server.${sid}=${node}:2888:3888:${role};2181`;
}

function greeting(): Uint8Array {
  return framed((writer) => {
    connectRequest.write(writer, {
      protocolVersion: 0,
      lastZxidSeen: ZERO_ZXID,
      timeoutMs: SESSION_TIMEOUT_MS,
      sessionId: 0n as SessionId,
      password: new Uint8Array(16),
    });
    writer.bool(false);
  });
}

function framed(write: (writer: ByteWriter) => void): Uint8Array {
  const writer = new ByteWriter(256);
  const start = writer.skipI32();
  write(writer);
  writer.putI32(start, writer.length - start - 4);
  return writer.copy();
}
