import { ErrorCode, makeZxid, type Zxid } from '@vivarium/jute';
import type { Reason } from '@vivarium/timeline';
import { haveSameMembers, type QuorumConfiguration } from './configuration.ts';
import type { PeerState } from './election/notification.ts';
import { type Membership, membershipText } from './membership.ts';
import type { PeerConfig } from './peer-owner.ts';
import { planReconfiguration, type ReconfigRequest } from './plan-reconfiguration.ts';
import { laterConfiguration } from './read-reconfiguration.ts';
import type { ReconfigurationPorts } from './zab/role-ports.ts';

export const MEMBERS_CHANGED: Reason = { code: 'membersChanged' };

/** The role that a member has when its configuration changes. */
interface Role {
  readonly state: PeerState;
  /** True while this member serves clients, that is, once the leader's epoch is established. */
  readonly serving: boolean;
  /** Server id of the leader; null during an election. */
  readonly leader: number | null;
}

interface Callbacks {
  role(): Role;
  /** Called after each change of the active configuration. */
  changed(): void;
  /** True if a quorum of a new configuration is connected to this leader and in sync. */
  isInSync(next: Membership): boolean;
  /** Ends the current role. `leader` is the next leader; null for an election. */
  leave(leader: number | null): void;
}

/** Applies configuration changes to this member, and stops it leading or following if its role or leader changes. */
export class Reconfigurator implements ReconfigurationPorts {
  private readonly config: PeerConfig;
  private readonly configuration: QuorumConfiguration;
  private readonly callbacks: Callbacks;

  constructor(config: PeerConfig, configuration: QuorumConfiguration, callbacks: Callbacks) {
    this.config = config;
    this.configuration = configuration;
    this.callbacks = callbacks;
  }

  establish(epoch: number): void {
    const { latest } = this.configuration;
    if (this.config.reconfigEnabled === true && latest.version === 0)
      this.propose({ ...latest, version: makeZxid(epoch, 0) });
  }

  /**
   * Returns the configuration to send in NEWLEADER. While the epoch is being established, this is the latest known
   * configuration, even if it is only proposed. Afterwards it is the committed configuration, because Apache's learners
   * activate whatever NEWLEADER contains.
   */
  newLeaderText(): string {
    const { configuration } = this;
    return this.callbacks.role().serving ? configuration.text : membershipText(configuration.latest);
  }

  /** Checks a client's request to change the members. */
  plan(request: ReconfigRequest, zxid: Zxid): Membership | ErrorCode {
    const { current, proposed } = this.configuration;
    if (proposed !== null) return ErrorCode.reconfigInProgress;
    const next = planReconfiguration(current, request, zxid, this.config.standaloneEnabled ?? true);
    return typeof next === 'number' || this.callbacks.isInSync(next) ? next : ErrorCode.newConfigNoQuorum;
  }

  propose(next: Membership): void {
    this.configuration.propose(next);
  }

  activateLatest(): void {
    const { latest } = this.configuration;
    if (!this.configuration.commit(latest)) return;
    this.callbacks.changed();
    if (latest.members.get(this.config.sid)?.role !== 'participant') this.callbacks.leave(null);
  }

  activate(next: Membership, leader: number | null): void {
    const before = this.configuration.current;
    if (!this.configuration.commit(next)) return;
    this.callbacks.changed();
    if (haveSameMembers(before, next)) return;
    const role = this.callbacks.role();
    const isObserver = next.members.get(this.config.sid)?.role === 'observer';
    const isMoved = leader !== null && leader !== role.leader;
    const isLeaderless = leader === null && next.members.get(role.leader ?? -1)?.role !== 'participant';
    const hasNewRole = role.state !== 'leading' && isObserver !== (role.state === 'observing');
    if (isMoved || isLeaderless || hasNewRole) this.callbacks.leave(leader);
  }

  /**
   * Adopts a later configuration that another member sent during an election. Returns true if the members differ, so
   * that the election has to start again. Source: Apache's FastLeaderElection.
   */
  learn(text: string): boolean {
    const before = this.configuration.current;
    const next = laterConfiguration(text, before.version);
    if (next === null || !this.configuration.commit(next)) return false;
    this.callbacks.changed();
    return !haveSameMembers(before, next);
  }
}
