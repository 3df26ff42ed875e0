import type { DataSourceName } from '@vivarium/contract';
import type { TapLag } from '@vivarium/observe';
import type { EnsembleView, Reason } from '@vivarium/timeline';
import type { StreamHub } from '../../../stream/hub.ts';
import type { WatchedEnsemble } from '../settings/watched-ensemble.ts';
import { type ConnectionFacts, dataSourcesOf } from './connection-view.ts';

/** Returns a description of the connection, including which data sources are turned off and why. */
export function connectedBy(watched: WatchedEnsemble): ConnectionFacts {
  const { label, embedded, pollIntervalMs, busyPollMs, quorumObserver, ensemble, members, clients } = watched;
  const off: Partial<Record<DataSourceName, Reason>> = {};
  if (ensemble === undefined) off['member-feed'] = { code: 'membersElsewhere' };
  const isAlone = ensemble !== undefined && members.length === 1;
  if (isAlone) off['election-probe'] = off['observer-tap'] = { code: 'singleServer' };
  if (quorumObserver?.probe !== true) off['election-probe'] = { code: 'probeNotStarted' };
  if (quorumObserver?.tap !== true) off['observer-tap'] = { code: 'tapNotStarted' };
  if ((clients?.chroot ?? '') !== '') off['observer-tap'] = { code: 'belowChroot' };
  return { label, embedded, pollIntervalMs, busyPollMs, off, fed: ensemble !== undefined };
}

/** Sends the state of the data sources to the connected browsers whenever that state changes. */
export class DataSourcePublisher {
  readonly #hub: StreamHub;
  readonly #connected: ConnectionFacts;
  #published: EnsembleView | null = null;
  #text = '';

  constructor(hub: StreamHub, connected: ConnectionFacts) {
    this.#hub = hub;
    this.#connected = connected;
  }

  update(view: EnsembleView, lag: TapLag | null): void {
    if (
      this.#published?.dataSources === view.dataSources &&
      this.#published.members === view.members &&
      lag?.isBehind !== true
    )
      return;
    // The lag changes without a new view, and so does its end.
    this.#published = lag?.isBehind === true ? null : view;
    const dataSources = dataSourcesOf(view, this.#connected, lag);
    const text = JSON.stringify(dataSources);
    if (text === this.#text) return;
    this.#text = text;
    this.#hub.publish({ kind: 'dataSources', dataSources });
  }
}
