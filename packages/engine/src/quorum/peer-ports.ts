import type { EnsembleEventBody, Reason } from '@vivarium/timeline';
import type { LinkId } from '../ports/input.ts';
import type { ZabReplica } from '../ports/replica.ts';
import type { StepContext } from '../ports/step-context.ts';
import type { HistoryChange } from './history-change.ts';
import type { PeerOwner } from './peer-owner.ts';
import type { QuorumDisk } from './quorum-disk.ts';
import type { LearnerPorts } from './zab/learner.ts';
import { LEARNER_VERSION, writePacket } from './zab/packets.ts';
import type { QuorumIdentity, ReconfigurationPorts } from './zab/role-ports.ts';

/** The parts of `Peer` that `Leader` and `Learner` use. */
interface PeerParts {
  readonly identity: QuorumIdentity;
  readonly reconfiguration: ReconfigurationPorts;
  readonly disk: QuorumDisk;
  readonly change: HistoryChange;
  readonly replica: ZabReplica;
  readonly owner: PeerOwner;
  /** Returns the time and the outbox of the current state machine step. */
  turn(): StepContext;
  close(link: LinkId, reason: Reason): void;
  succeededBy(leader: number, isTold: boolean): void;
  note(event: EnsembleEventBody): void;
}

/** Builds the callbacks through which a `Leader` or `Learner` reaches the network, the disk and its member. */
export function portsOf(peer: PeerParts): LearnerPorts {
  const { identity, reconfiguration, disk, change, replica, owner } = peer;
  return {
    identity,
    learnerVersion: LEARNER_VERSION,
    reconfiguration,
    get epochs() {
      return disk.epochs;
    },
    send: (link, packet) => writePacket(peer.turn().outbox.sendTo(link), packet),
    sendRaw: (link, bytes) => peer.turn().outbox.sendTo(link).raw(bytes),
    close: (link, reason) => peer.close(link, reason),
    storeEpoch: (name, epoch) => disk.storeEpoch(name, epoch),
    readLog: (zxid) => disk.readLog(zxid),
    truncate: (zxid) => change.cut(zxid),
    streamSnapshot: () => owner.streamSnapshot(),
    holdWrites: (isHeld) => owner.holdWrites(isHeld, peer.turn()),
    succeededBy: (leader, isTold) => peer.succeededBy(leader, isTold),
    receiveSnapshot: (zxid) => owner.receiveSnapshot(zxid),
    installSnapshot: () => {
      const held = replica.lastLogged;
      owner.installSnapshot(peer.turn());
      return change.install(replica.lastLogged, held);
    },
    change,
    note: (event) => peer.note(event),
  };
}
