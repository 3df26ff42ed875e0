import { count, createLocalizer } from '@vivarium/base';
import type { ActivityQuery, ApplicationEntry } from '@vivarium/contract';
import { isWithin } from '@vivarium/jute';
import type { Masks } from '../../../../auth/access/masks.ts';
import { describeEnsembleAt } from '../../../../source/ensemble/past/ensemble-at.ts';
import { isAt } from '../../store/client-registry.ts';
import type { LoggedChange, LoggedEvent } from '../../store/event-log.ts';
import type { TimedEntry } from './list-parts.ts';
import type { Filters } from './row-filter.ts';

/** Similar changes that follow each other within this time are one burst, ms. */
const BURST_MS = 30_000;
/** A burst of this many changes is listed as one entry. */
const BURST_MIN = 4;

type Change = LoggedChange & { readonly atMs: number; readonly isPartial?: boolean };

export interface ChangesRequest extends Pick<ActivityQuery, 'application'> {
  readonly filters: Filters;
  readonly masks: Pick<Masks, 'hadMask' | 'masksBelow'>;
  readonly aliasOf: (session: bigint) => string;
  readonly addressOf: (session: bigint) => string | null;
  /** For each kind of change, the time up to which the given events are incomplete. */
  readonly cutMs?: ReadonlyMap<string, number>;
}

const localize = createLocalizer({
  en: {
    own: { expired: '; its session expired', closed: '; it closed its session' },
    former: {
      expired: '; its predecessor’s session expired',
      closed: '; its predecessor closed its session',
    },
    more: (n: number, isPartial: boolean) => ` (and ${isPartial ? 'at least ' : ''}${count(n)} similar)`,
  },
  zh: {
    own: { expired: '，其会话已过期', closed: '，它关闭了会话' },
    former: { expired: '，前任的会话已过期', closed: '，前任关闭了会话' },
    more: (n: number, isPartial: boolean) => `（另有${isPartial ? '至少' : ''} ${count(n)} 项类似变化）`,
  },
});

/** Returns the activity entries for the changes of applications among `events`, oldest first. */
export function applicationEntries(events: readonly LoggedEvent[], request: ChangesRequest): TimedEntry[] {
  const changes = events
    .filter((event) => event.kind === 'application')
    .filter((change) => isWanted(change, request))
    .sort((a, b) => a.atMs - b.atMs);
  return foldBursts(changes).map((change) => {
    const isPartial = change.atMs - (request.cutMs?.get(change.what) ?? Number.NEGATIVE_INFINITY) <= BURST_MS;
    return timedEntryOf({ ...change, isPartial }, request);
  });
}

/** Returns an entry for every change of an application among `events`, with its event. Bursts are not folded. */
export function unfoldedEntries(
  events: readonly LoggedEvent[],
  request: ChangesRequest,
): Map<TimedEntry, LoggedEvent> {
  const changes = events.filter((event) => event.kind === 'application').sort((a, b) => a.atMs - b.atMs);
  return new Map(changes.map((change) => [timedEntryOf(change, request), change]));
}

function timedEntryOf(change: Change, request: ChangesRequest): TimedEntry {
  return { atMs: change.atMs, about: 'applications', told: entryOf(change, request) };
}

function isWanted(change: Change, { application, filters, aliasOf, addressOf }: ChangesRequest): boolean {
  const { path, session, client, who } = filters;
  const id = change.session === null ? null : BigInt(change.session);
  if (who !== undefined || (application !== undefined && application !== change.application)) return false;
  if (path !== undefined && !isWithin(change.root, path)) return false;
  if (session !== undefined && (id === null || aliasOf(id) !== session)) return false;
  return client === undefined || (id !== null && isAt(addressOf(id), client));
}

function foldBursts(changes: readonly Change[]): Change[] {
  const open = new Map<string, Change[]>();
  const bursts: Change[][] = [];
  for (const change of changes) {
    const { application, what, how, zookeeper } = change;
    // Fold only joins and leaves. Leader and unit changes are rare, and the last one shows the current state.
    const key =
      what === 'left' || what === 'joined' ? [application, what, how, zookeeper.state].join(' ') : null;
    const burst = key === null ? undefined : open.get(key);
    if (burst !== undefined && change.atMs - (burst.at(-1) as Change).atMs <= BURST_MS) burst.push(change);
    else {
      bursts.push([change]);
      if (key !== null) open.set(key, bursts.at(-1) as Change[]);
    }
  }
  return bursts
    .flatMap((burst) =>
      burst.length < BURST_MIN
        ? burst
        : { ...(burst[0] as Change), more: burst.reduce((sum, { more }) => sum + more, burst.length - 1) },
    )
    .sort((a, b) => a.atMs - b.atMs);
}

function entryOf(change: Change, { masks, aliasOf }: ChangesRequest): ApplicationEntry {
  const { atMs, application, name, what, how, more, masked, session } = change;
  const isMasked = masked !== undefined && (masked.isBelow ? masks.masksBelow : masks.hadMask)(masked.path);
  const text = localize((t, language) =>
    [
      (isMasked ? masked.text : change.text)[language],
      how === null ? '' : t[what === 'leader' ? 'former' : 'own'][how],
      more === 0 ? '' : t.more(more, change.isPartial === true),
    ].join(''),
  );
  return {
    kind: 'application',
    atMs,
    application,
    name,
    what,
    text,
    session: session === null ? null : aliasOf(BigInt(session)),
    how,
    more,
    zookeeper: describeEnsembleAt(change.zookeeper),
  };
}
