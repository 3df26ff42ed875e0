import { randomInt } from 'node:crypto';
import { setTimeout as delay } from 'node:timers/promises';
import {
  EnsembleMember,
  englishReason,
  entryBytesMax,
  faultSentence,
  type LearnerTraffic,
  type LinkId,
  type Outbox,
  type QuorumView,
} from '@vivarium/engine';
import { DEFAULT_BIND_ATTEMPTS, type EnsembleConfig } from '../config/ensemble-settings.ts';
import { MemberSockets, type PortAddress } from '../quorum/member-links.ts';
import { saslLogins } from '../sasl/sasl-logins.ts';
import { now } from './clock.ts';
import { MemberServer, type ServerParts } from './member-server.ts';
import { portError } from './start-error.ts';

const SEED_LIMIT = 2 ** 31;
const BIND_PAUSE_MS = 1_000;

/** One member of an ensemble: a server that also has links to other members. */
export class EnsembleServer extends MemberServer {
  private readonly ensembleMember: EnsembleMember;
  private readonly ensemble: EnsembleConfig;
  private readonly links: MemberSockets;
  private isClosed = false;
  private shown = '';
  private shownFaults: QuorumView['faults'] = [];

  constructor(parts: ServerParts, ensemble: EnsembleConfig) {
    const { config, configuration, storage } = parts;
    if (storage.epochs === null) throw new Error('a member of an ensemble has epochs');
    const { sid, times, standaloneEnabled = true } = ensemble;
    // Prefer the stored membership: after an in-process restart it may be newer than the one in `ensemble`.
    const { membership, proposed } = configuration?.known ?? {
      membership: ensemble.membership,
      proposed: null,
    };
    const { reconfigEnabled } = config.member;
    const packetBytesMax = entryBytesMax(config.member);
    const peer = { sid, membership, proposed, reconfigEnabled, standaloneEnabled, times, packetBytesMax };
    const { recovered, epochs } = storage;
    const memberConfig = { ...config.member, sasl: saslLogins(config.sasl) };
    const member = new EnsembleMember(memberConfig, peer, epochs, recovered, randomInt(SEED_LIMIT));
    super(parts, member);
    this.ensembleMember = member;
    this.ensemble = ensemble;
    const members = () => [...(configuration?.known ?? ensemble).membership.members.values()];
    this.links = new MemberSockets({
      election: this.addressOf('electionPort'),
      quorum: this.addressOf('quorumPort'),
      hosts: () => members().map(({ host }) => host),
      sidAt: (host, port) => members().find((each) => each.host === host && each.electionPort === port)?.sid,
      sockets: parts.memberSockets,
      step: this.driver.step,
      checked: (remote, reason) => this.driver.step({ type: 'memberChecked', at: now(), remote, reason }),
      logger: parts.connectionLogger,
    });
  }

  /**
   * Opens the election port. With more attempts than the default, the member starts meanwhile, so that it answers
   * `ruok` and can be stopped, and fails if the last attempt does.
   *
   * @throws StartError if the election port is not available
   */
  async listen(): Promise<void> {
    const { bindAttempts = DEFAULT_BIND_ATTEMPTS } = this.ensemble;
    const attempts = bindAttempts === 0 ? Number.POSITIVE_INFINITY : bindAttempts;
    if (attempts <= DEFAULT_BIND_ATTEMPTS) await this.bind(attempts);
    else this.bind(attempts).catch((error: Error) => this.fail(error, error.message));
  }

  override traffic(): readonly LearnerTraffic[] {
    return this.ensembleMember.traffic();
  }

  override cutFrom(sids: readonly number[]): void {
    const { members } = this.ensemble.membership;
    const addresses = new Set<string>();
    for (const sid of sids) {
      const other = members.get(sid);
      if (other === undefined) continue;
      addresses.add(`${other.host}:${other.electionPort}`).add(`${other.host}:${other.quorumPort}`);
    }
    this.links.cutFrom(addresses);
  }

  override handOver(to: number | null): void {
    this.driver.step({ type: 'handOverWanted', at: now(), to });
  }

  protected opening(): string {
    const { sid, membership } = this.ensemble;
    return `member ${sid} of ${membership.members.size} on port ${this.clientPorts}, electing a leader`;
  }

  protected override quorum(): QuorumView {
    return this.ensembleMember.quorumView();
  }

  protected override settleLinks(outbox: Outbox): void {
    this.links.settle(outbox);
  }

  protected override ticked(): void {
    this.logChanges();
  }

  protected override linkAddress(link: LinkId): string {
    return this.links.remoteOf(link) ?? '';
  }

  protected override closeLinks(): void {
    this.isClosed = true;
    this.links.close();
  }

  private async bind(attempts: number): Promise<void> {
    const { host, port } = this.addressOf('electionPort');
    for (let attempt = 1; !this.isClosed; attempt++) {
      try {
        return await this.links.listen();
      } catch (cause) {
        const error = portError(`the election port of server.${this.ensemble.sid}`, host, port, cause);
        if (attempt >= attempts) throw error;
        if (attempt === 1) this.parts.logger.warn(`${error.message}; trying again (electionPortBindRetry)`);
        await delay(BIND_PAUSE_MS);
      }
    }
  }

  private addressOf(port: 'electionPort' | 'quorumPort'): PortAddress {
    const { sid, membership, listenOnAllAddresses } = this.ensemble;
    const own = membership.members.get(sid);
    if (own === undefined) throw new Error(`there is no member ${sid}`);
    return { host: listenOnAllAddresses ? null : own.host, port: own[port] };
  }

  /** Logs each change of this member's role. */
  private logChanges(): void {
    const { state, serving, epoch, leader, reason, faults } = this.quorum();
    for (const fault of faults) {
      // Skip faults that are logged elsewhere: `evenVoters` is logged when the configuration is read, and
      // `memberRefused` when the connection is refused.
      const isLogged = fault.kind === 'evenVoters' || fault.kind === 'memberRefused';
      if (!isLogged && !this.shownFaults.includes(fault)) this.parts.logger.warn(faultSentence(fault));
    }
    this.shownFaults = faults;
    const part = serving
      ? `${state} in epoch ${epoch}${state === 'leading' ? '' : `, leader ${leader}`}`
      : state;
    if (part === this.shown) return;
    this.shown = part;
    this.parts.logger.info(reason === null || serving ? part : `${part}: ${englishReason(reason)}`);
  }
}
