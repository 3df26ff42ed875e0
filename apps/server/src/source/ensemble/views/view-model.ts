import type {
  Change,
  ClientView,
  ConnectionProblem,
  EnsembleView as EnsembleForPage,
  FailoverView,
  ReasonView,
  StandingView,
  TxnBucket,
} from '@vivarium/contract';
import {
  type EarlierRecords,
  EMPTY_VIEW,
  type EnsembleView,
  type FailoverRecord,
  isElection,
  SPANS_KEPT,
  type UnobservedSpan,
} from '@vivarium/timeline';
import { memoizedLast } from '../../../base/memoized.ts';
import type { EnsembleClients } from '../../connection/ensemble-clients.ts';
import type { ConnectionAdvice } from '../members/membership.ts';
import { TxnBuckets } from '../txns/txn-buckets.ts';
import { failoverSummaryOf, failoverViewOf, markForPage, withdrawalOf } from './failover-views.ts';
import { memberForPage, removedMemberForPage, statusForPage } from './member-views.ts';

export interface ViewModelOptions {
  readonly label: string;
  readonly embeddedSize?: EnsembleForPage['embeddedSize'];
  readonly embedded: boolean;
  readonly clients?: Pick<EnsembleClients, 'configuredIn' | 'tunnel'> | undefined;
  readonly pollIntervalMs: number;
  /** Time that one bar of the transaction timeline covers, ms. Default: the poll interval. */
  readonly txnBucketMs?: number;
}

/** Maximum number of election events (`FailoverMark`) in one message to pages. */
const MARKS_AT_ONCE = 200;

/** Holds the current state of the ensemble, converts it to the format sent to browsers, and reports its changes. */
export class EnsembleViewModel {
  readonly #options: ViewModelOptions;
  readonly #txnBuckets: TxnBuckets;
  readonly #earlierSpans: readonly UnobservedSpan[];
  #view: EnsembleView;
  /** State of the ensemble at the last call of `changes`; the next call reports the differences from it. */
  #published: EnsembleView;
  #derived: readonly ReasonView[] = [];
  #publishedDerived: readonly ReasonView[] = [];
  #advice: ConnectionAdvice = {};
  #publishedAdvice = this.#advice;
  #client: ClientView;
  /** The ensemble's name on pages and in records. Renew the stream after changing it. */
  label: string;
  #watchKind: EnsembleForPage['watchKind'] = 'recursive watch';
  readonly #cachedView = memoizedLast((..._inputs: unknown[]) => this.#buildView());
  #elections = { count: 0, lastId: 0 };

  /** `earlier` and `unobserved` were recorded before this process started. */
  constructor(
    options: ViewModelOptions,
    wallMs: number,
    earlier: EarlierRecords = {},
    unobserved: readonly UnobservedSpan[] = [],
  ) {
    this.#earlierSpans = unobserved;
    this.#options = options;
    this.label = options.label;
    this.#view = { ...EMPTY_VIEW, ...earlier };
    this.#published = this.#view;
    this.#txnBuckets = new TxnBuckets(options.txnBucketMs ?? options.pollIntervalMs);
    this.#client = { state: 'connecting', session: null, sinceMs: wallMs };
  }

  /** Id of the dashboard's own session. Unlike `view`, it is cheap enough to read for each session of a list. */
  get session(): string | null {
    return this.#client.session;
  }

  get current(): EnsembleView {
    return this.#view;
  }

  /** Number of elections that have ended since this process started. The view keeps only the latest records. */
  get elections(): number {
    return this.#elections.count;
  }

  /** Returns the name of a member by its id. */
  readonly nameOf = (id: number): string =>
    this.#view.members.find((member) => member.id === id)?.name ?? String(id);

  /** Returns the state for pages. It is the same object until something changes, so do not modify it. */
  view(): EnsembleForPage {
    return this.#cachedView(
      this.#view,
      this.#derived,
      this.#advice,
      this.#client,
      this.#watchKind,
      this.label,
    );
  }

  #buildView(): EnsembleForPage {
    const { embeddedSize, embedded, clients, pollIntervalMs: intervalMs, txnBucketMs } = this.#options;
    const { members, failovers } = this.#view;
    const isReported = members.length > 0 && members.every(({ sessions }) => sessions === null);
    const commands = isReported ? ['srvr'] : ['srvr', 'mntr'];
    const view: EnsembleForPage = {
      label: this.label,
      ...(embeddedSize === undefined ? {} : { embeddedSize }),
      embedded,
      poll: {
        command: commands.join(' and '),
        commands,
        intervalMs,
        ...(txnBucketMs === undefined ? {} : { txnBucketMs: txnBucketMs }),
      },
      watchKind: this.#watchKind,
      members: members.map((member) => memberForPage(member, this.#view, embedded)),
      standing: this.standing(),
      failovers: failovers.map(failoverSummaryOf),
      client: this.#client,
    };
    if (clients !== undefined) view.configuredIn = clients.configuredIn;
    if (clients?.tunnel?.kind === 'kube') view.isKube = true;
    return view;
  }

  standing(): StandingView {
    const unobserved = [...this.#earlierSpans, ...(this.#view.unobserved ?? [])].slice(-SPANS_KEPT);
    const standing: StandingView = {
      ...statusForPage(this.#view, this.#derived),
      ...(unobserved.length === 0 ? {} : { unobserved }),
      ...this.#advice,
    };
    const recoveries = this.#view.clients?.recoveries ?? [];
    if (recoveries.length > 0) standing.clientRecoveries = [...recoveries];
    const { removedMembers = [] } = this.#view;
    if (removedMembers.length > 0) standing.removedMembers = removedMembers.map(removedMemberForPage);
    return standing;
  }

  /** Replaces the list of problems found by comparing the members' configurations. */
  derive(reasons: readonly ReasonView[]): void {
    if (JSON.stringify(reasons) !== JSON.stringify(this.#derived)) this.#derived = reasons;
  }

  advise(all: ConnectionAdvice): void {
    // Kubernetes supplies the addresses, so the user has none to correct.
    const { spareAddresses: _spare, portsUnknownAt: _ports, ...others } = all;
    const advice = this.#options.clients?.tunnel?.kind === 'kube' ? others : all;
    if (JSON.stringify(advice) !== JSON.stringify(this.#advice)) this.#advice = advice;
  }

  txnBuckets(most: number): TxnBucket[] {
    return this.#txnBuckets.latest(most);
  }

  /**
   * Adds a bar to the transaction timeline. `tapped` is the newest zxid received from the leader through the observer
   * tap; null while the tap is not streaming.
   */
  addTxnBucket(wallMs: number, tapped: number | null = null): TxnBucket {
    return this.#txnBuckets.add(this.#view, wallMs, tapped);
  }

  setWatchKind(kind: EnsembleForPage['watchKind']): void {
    this.#watchKind = kind;
  }

  client(state: ClientView['state'], session: string | null, wallMs: number, isReadOnly = false): ClientView {
    const { problem, narrowedSinceMs, state: before } = this.#client;
    const behindSinceMs = this.#client.behindSinceMs ?? (before === 'connected' ? wallMs : undefined);
    this.#client = {
      state,
      session,
      sinceMs: wallMs,
      ...(isReadOnly ? { isReadOnly } : {}),
      ...(problem === undefined ? {} : { problem }),
      ...(narrowedSinceMs === undefined ? {} : { narrowedSinceMs }),
      ...(state === 'connected' || behindSinceMs === undefined ? {} : { behindSinceMs }),
    };
    return this.#client;
  }

  /** Records why the client cannot connect or read. Pass null once the problem has ended. */
  problem(problem: ConnectionProblem | null): ClientView {
    const { problem: _before, ...client } = this.#client;
    this.#client = problem === null ? client : { ...client, problem };
    return this.#client;
  }

  /** Records since when only the open znodes are watched. Pass null once the whole tree is watched again. */
  narrowed(sinceMs: number | null): ClientView {
    const { narrowedSinceMs: _before, ...client } = this.#client;
    this.#client = sinceMs === null ? client : { ...client, narrowedSinceMs: sinceMs };
    return this.#client;
  }

  /** Records since when changes of znodes may be missing. Pass null once the session answers in time again. */
  behind(sinceMs: number | null): ClientView {
    const { behindSinceMs: _before, ...client } = this.#client;
    this.#client = sinceMs === null ? client : { ...client, behindSinceMs: sinceMs };
    return this.#client;
  }

  update(view: EnsembleView): void {
    if (view.failovers !== this.#view.failovers) this.#countElections(view.failovers);
    this.#view = view;
  }

  #countElections(records: readonly FailoverRecord[]): void {
    for (const record of records) {
      const { count, lastId } = this.#elections;
      const isNew = record.id > lastId && record.state === 'ended' && record.isKept !== true;
      if (isNew && isElection(record)) this.#elections = { count: count + 1, lastId: record.id };
    }
  }

  failover(id: number): FailoverView | null {
    const record = this.#view.failovers.find((each) => each.id === id);
    return record === undefined ? null : failoverViewOf(record);
  }

  /** Returns the changes since the last call. */
  changes(): Change[] {
    const before = this.#published;
    const current = this.#view;
    const isDerivedNew = this.#publishedDerived !== this.#derived || this.#publishedAdvice !== this.#advice;
    if (before === current && !isDerivedNew) return [];
    this.#published = current;
    this.#publishedDerived = this.#derived;
    this.#publishedAdvice = this.#advice;
    const hasStatusChanged = isDerivedNew || !isSameStatus(before, current);
    return [
      ...this.#memberChanges(before, current),
      ...(hasStatusChanged ? [{ kind: 'standing', standing: this.standing() } as const] : []),
      ...failoverChanges(before, current),
    ];
  }

  #memberChanges(before: EnsembleView, current: EnsembleView): Change[] {
    const { embedded } = this.#options;
    const isLeaderNew = zxidOfLeader(before) !== zxidOfLeader(current) || before.cuts !== current.cuts;
    return current.members
      .filter((member) => isLeaderNew || !before.members.includes(member))
      .map((member): Change => ({ kind: 'member', member: memberForPage(member, current, embedded) }));
  }
}

/** Returns the leader's zxid, from which each member's lag is computed; null if there is no leader. */
function zxidOfLeader({ members, verdict }: EnsembleView): number | null {
  if (verdict.kind !== 'led') return null;
  return members.find(({ id }) => id === verdict.leader)?.zxid ?? null;
}

function isSameStatus(before: EnsembleView, current: EnsembleView): boolean {
  return (
    before.verdict === current.verdict &&
    before.epoch === current.epoch &&
    before.cuts === current.cuts &&
    isSameFaults(before, current) &&
    before.gap === current.gap &&
    before.unobserved === current.unobserved &&
    before.clients?.recoveries.at(-1) === current.clients?.recoveries.at(-1) &&
    before.removedMembers === current.removedMembers &&
    before.otherTree === current.otherTree &&
    before.canary === current.canary
  );
}

function isSameFaults(before: EnsembleView, current: EnsembleView): boolean {
  return (
    before.members === current.members ||
    (before.members.length === current.members.length &&
      current.members.every(({ faults }, index) => faults === before.members[index]?.faults))
  );
}

function failoverChanges(before: EnsembleView, current: EnsembleView): Change[] {
  if (before.failovers === current.failovers) return [];
  const changes = before.failovers
    .filter(({ id, state }) => state === 'running' && !current.failovers.some((each) => each.id === id))
    .map((record): Change => ({ kind: 'failover', failover: withdrawalOf(record) }));
  for (const record of current.failovers) {
    const old = before.failovers.find(({ id }) => id === record.id);
    if (old === record) continue;
    changes.push({ kind: 'failover', failover: failoverSummaryOf(record) });
    changes.push(...markChanges(old, record));
  }
  return changes;
}

function markChanges(old: FailoverRecord | undefined, record: FailoverRecord): Change[] {
  const fresh = record.marks.slice(old?.marks.length ?? 0);
  const changes: Change[] = [];
  for (let index = 0; index < fresh.length; index += MARKS_AT_ONCE) {
    const marks = fresh.slice(index, index + MARKS_AT_ONCE).map(markForPage);
    changes.push({ kind: 'failoverMarks', id: record.id, marks });
  }
  return changes;
}
