import {
  ByteWriter,
  forwardedRequest,
  learnerInfo,
  makeZxid,
  PacketType,
  type QuorumPacket,
  type SessionId,
  type Zxid,
} from '@vivarium/jute';
import { Outbox } from '../../src/ports/outbox.ts';
import type { ForwardedRequest, ZabReplica } from '../../src/ports/replica.ts';
import type { StepContext } from '../../src/ports/step-context.ts';
import { MajorityVerifier } from '../../src/quorum/verifier/majority.ts';
import { CommittedLog } from '../../src/quorum/zab/committed-log.ts';
import { Leader } from '../../src/quorum/zab/leader.ts';
import { encoded, PROTOCOL_VERSION, packet, packetName } from '../../src/quorum/zab/packets.ts';
import type { RolePorts } from '../../src/quorum/zab/role-ports.ts';

const context: StepContext = { at: { monotonicMs: 0, wallMs: 0 }, outbox: new Outbox() };
const epoch = 1;

/** Test fixture: server 1 leads servers 2 and 3. Records the commits and syncs that it sends to server 2. */
export class Led {
  readonly leader: Leader;
  readonly said: string[] = [];
  /**
   * Events during startup, in order: packets sent to learner 2 before it serves, and the leader's finished disk writes.
   */
  readonly beginning: string[] = [];
  /** Zxid counters of the transactions that the leader applied. */
  readonly applied: number[] = [];
  private next = makeZxid(epoch, 0);
  private tickets = 0;
  private readonly lastLogged: Zxid;
  private readonly version: number;

  /**
   * Starts the leader and its two learners.
   *
   * @param lastLogged last zxid in the logs of all three members at the election
   * @param slow the side that finishes writing a new epoch to disk last
   * @param version protocol version of the learners
   */
  constructor(lastLogged = 0 as Zxid, slow: 'learners' | 'leader' = 'learners', version = PROTOCOL_VERSION) {
    this.version = version;
    this.lastLogged = lastLogged;
    const times = { tickTimeMs: 200, initLimitTicks: 10, syncLimitTicks: 5 };
    const identity = {
      sid: 1,
      verifier: new MajorityVerifier([1, 2, 3]),
      voters: new Set([1, 2, 3]),
      configText: '',
      configVersion: 0,
      times,
    };
    const ports: RolePorts = {
      identity,
      epochs: { accepted: 0, current: 0 },
      reconfiguration: null,
      send: (link, each) => this.hear(link, each),
      sendRaw: () => undefined,
      close: () => undefined,
      storeEpoch: () => ++this.tickets,
      readLog: () => ++this.tickets,
      truncate: () => ++this.tickets,
      streamSnapshot: () => {
        throw new Error('nobody is that far behind');
      },
      holdWrites: (isHeld) => this.said.push(isHeld ? 'clients wait' : 'clients continue'),
      succeededBy: (leader, isTold) => this.said.push(`${leader} ${isTold ? 'leads' : 'is to be elected'}`),
      note: () => undefined,
    };
    this.leader = new Leader(ports, this.replica(), new CommittedLog(), context);
    for (const sid of [2, 3]) this.join(sid);
    const steps = [
      [() => this.ownDisk(1), () => this.acceptEpoch(2), () => this.acceptEpoch(3)],
      [() => this.ownDisk(2), () => this.ackNewLeader(2), () => this.ackNewLeader(3)],
    ];
    for (const [own, ...others] of steps) {
      const order = slow === 'leader' ? [...others, own] : [own, ...others];
      for (const step of order) step?.();
    }
  }

  receive(sid: number, each: QuorumPacket): void {
    this.leader.received(sid, each, context);
  }

  ask(sid: number, op: number, cxid: number): void {
    const body = encoded(forwardedRequest, { sessionId: 7n as SessionId, cxid, type: op });
    this.receive(sid, packet(PacketType.request, -1 as Zxid, body));
  }

  pong(sid: number): void {
    this.receive(sid, packet(PacketType.ping, 0 as Zxid));
  }

  ack(sid: number, counter: number): void {
    this.receive(sid, packet(PacketType.ack, makeZxid(epoch, counter)));
  }

  /** Tells the leader that its log is durable up to the zxid with this counter. */
  flushed(counter: number): void {
    this.leader.flushed(makeZxid(epoch, counter), context);
  }

  lose(sid: number): void {
    this.leader.linkClosed(sid, { code: 'quoted', text: 'reset' });
  }

  /** Reconnects a learner in the same epoch and starts its sync. `counter` is the counter of its last logged zxid. */
  comeBack(sid: number, counter: number): void {
    this.comeBackOn(sid, sid, counter);
  }

  /** Like `comeBack`, but uses a new connection (`link`) while the learner's old connection is still open. */
  comeBackOn(link: number, sid: number, counter: number): void {
    this.comeBackWith(link, sid, makeZxid(epoch, counter));
  }

  /**
   * Reconnects a learner whose log ends at `lastZxid`. The leader may start reading its log to sync the learner.
   * Returns the id of the leader's latest disk request, so that a test can complete that read.
   */
  comeBackWith(link: number, sid: number, lastZxid: Zxid): number {
    this.leader.linkAccepted(link, context);
    const info = encoded(learnerInfo, { sid, protocolVersion: this.version, configVersion: 0 });
    this.receive(link, packet(PacketType.followerInfo, makeZxid(epoch, 0), info));
    const body = new ByteWriter(4);
    body.i32(-1);
    this.receive(link, packet(PacketType.ackEpoch, lastZxid, body.copy()));
    return this.tickets;
  }

  rejoin(sid: number): void {
    this.join(sid);
    this.acceptEpoch(sid);
    this.ackNewLeader(sid);
  }

  private ownDisk(ticket: number): void {
    this.beginning.push('our disk is done');
    this.leader.diskDone(ticket, context);
  }

  private ackNewLeader(sid: number): void {
    this.receive(sid, packet(PacketType.ack, makeZxid(epoch, 0)));
  }

  private acceptEpoch(sid: number): void {
    const currentEpoch = new ByteWriter(4);
    currentEpoch.i32(0);
    this.receive(sid, packet(PacketType.ackEpoch, this.lastLogged, currentEpoch.copy()));
  }

  private join(sid: number): void {
    this.leader.linkAccepted(sid, context);
    const info = encoded(learnerInfo, { sid, protocolVersion: this.version, configVersion: 0 });
    this.receive(sid, packet(PacketType.followerInfo, 0 as Zxid, info));
  }

  private hear(link: number, each: QuorumPacket): void {
    if (link !== 2) return;
    if (this.leader.phase !== 'broadcast' || each.type === PacketType.upToDate)
      this.beginning.push(packetName(each.type));
    if (each.type === PacketType.commit) this.said.push(`commit ${each.zxid - makeZxid(epoch, 0)}`);
    if (each.type === PacketType.sync) this.said.push('sync');
    if (each.type === PacketType.handOver) this.said.push('the next leader is named');
  }

  private replica(): ZabReplica {
    return {
      lastLogged: this.lastLogged,
      lastApplied: 0 as Zxid,
      log: () => undefined,
      uncommitted: () => [],
      commit: (upTo: Zxid) => {
        if (upTo > 0) this.applied.push(upTo - makeZxid(epoch, 0));
      },
      forgetAfter: () => undefined,
      propose: (request: ForwardedRequest) => {
        this.next = (this.next + 1) as Zxid;
        this.leader.propose({ zxid: this.next, entry: new Uint8Array([request.cxid]) }, context);
      },
      startEpoch: () => undefined,
      touch: () => true,
      takeTouched: () => [],
      revalidated: () => undefined,
      synced: () => undefined,
    };
  }
}
