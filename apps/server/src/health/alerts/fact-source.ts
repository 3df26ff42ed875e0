import { statfs } from 'node:fs/promises';
import type { VerdictView } from '@vivarium/contract';
import type { MemberSample } from '../../history/series/member-sample.ts';
import type { Series } from '../../history/series/open-series.ts';
import { certificateEnds } from '../../source/connection/certificate-ends.ts';
import type { Status, Writer } from '../../source/source.ts';
import type { AuditLog } from '../../storage/audit/audit-log.ts';
import type { CertificateFacts, Facts } from './facts.ts';
import { type CountAt, dayAgo, withCount } from './hourly-counts.ts';

const AUDIT_CHECK_MS = 60_000;
const CERTIFICATE_CHECK_MS = 6 * 3_600_000;
/** Time allowed for the first election after startup, ms. During this time, having no leader yet raises no alert. */
const START_MS = 60_000;

export interface FactDeps {
  readonly status: Status;
  readonly writer: Writer;
  readonly series: Series;
  readonly audit: AuditLog;
  /** Folder of the audit log. */
  readonly dataDir: string;
  readonly wallMs: () => number;
}

/** Collects the measurements (`Facts`) on which alert rules are evaluated. */
export class FactSource {
  readonly #deps: FactDeps;
  readonly #samples = new Map<number, readonly MemberSample[]>();
  readonly #endSamples: () => void;
  readonly #endEvents: () => void;
  readonly #timers: readonly ReturnType<typeof setInterval>[];
  readonly #openedMs: number;
  #wasLed = false;
  #canAudit = true;
  #certificates: readonly CertificateFacts[] = [];
  #znodes: readonly CountAt[];

  /** `znodes` are the hourly znode counts that were stored before a restart. */
  constructor(deps: FactDeps, znodes: readonly CountAt[]) {
    this.#deps = deps;
    this.#znodes = znodes;
    this.#openedMs = deps.wallMs();
    this.#endSamples = deps.series.onSample((sample) => {
      const [last] = this.#samples.get(sample.member) ?? [];
      this.#samples.set(sample.member, last === undefined ? [sample] : [sample, last]);
    });
    // Record whether the ensemble has ever had a leader. Use events, because polling could miss a short-lived leader.
    this.#endEvents = deps.status.subscribe(() => {
      this.#wasLed ||= isLedBy(deps.status.viewModel.current.verdict.kind) === true;
    });
    void this.#checkCertificates();
    this.#timers = [
      setInterval(() => void this.#checkAudit(), AUDIT_CHECK_MS),
      setInterval(() => void this.#checkCertificates(), CERTIFICATE_CHECK_MS),
    ];
  }

  get znodes(): readonly CountAt[] {
    return this.#znodes;
  }

  facts(): Facts {
    const nowMs = this.#deps.wallMs();
    const { members, standing, failovers } = this.#deps.status.viewModel.view();
    const isLed = isLedBy(standing.verdict.kind);
    this.#wasLed ||= isLed === true;
    const counts = members.flatMap(({ state, nodeCount }) => (state === 'up' ? [nodeCount ?? 0] : []));
    const znodes = Math.max(0, ...counts);
    if (znodes > 0) this.#znodes = withCount(this.#znodes, nowMs, znodes);
    return {
      nowMs,
      members: members.map(({ id, name, state, mode, thread }) => ({
        name,
        isSilent: state === 'unknown' ? null : state === 'down' || thread === 'killed',
        leads: state === 'up' && mode === 'leader' && (thread === null || thread === 'running'),
        samples: this.#samples.get(id) ?? [],
      })),
      isLed: this.#wasLed || nowMs - this.#openedMs > START_MS ? isLed : null,
      elections: failovers
        .filter(({ cause, toLeader, fromLeader, toEpoch }) => {
          const isSilence = toEpoch === null && toLeader === fromLeader;
          return cause.kind !== 'started' && (toLeader !== null || toEpoch !== null) && !isSilence;
        })
        .map(({ startedAtMs }) => startedAtMs),
      znodes: znodes === 0 ? null : znodes,
      znodesDayAgo: dayAgo(this.#znodes, nowMs),
      certificates: this.#certificates,
      canAudit: this.#canAudit,
    };
  }

  close(): void {
    for (const timer of this.#timers) clearInterval(timer);
    this.#endSamples();
    this.#endEvents();
  }

  async #checkAudit(): Promise<void> {
    const { audit, dataDir } = this.#deps;
    try {
      await audit.check();
      // Also check free space, because `audit.check()` writes zero bytes and so succeeds even on a full disk.
      this.#canAudit = (await statfs(dataDir)).bavail > 0;
    } catch {
      this.#canAudit = false;
    }
  }

  async #checkCertificates(): Promise<void> {
    this.#certificates = await certificateEnds(this.#deps.writer.clients);
  }
}

/** Returns whether members accept writes; null if that is unknown. */
function isLedBy(kind: VerdictView['kind']): boolean | null {
  return kind === 'unknown'
    ? null
    : kind === 'led' || kind === 'leaderUnseen' || kind === 'standalone' || kind === 'split';
}
