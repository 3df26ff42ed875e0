import type { EnsembleCard } from '@vivarium/contract';
import type { Alerts } from '../alerts/open-alerts.ts';
import type { ApplicationBook } from '../applications/application-book.ts';
import type { EnsembleWatch } from '../ensemble/watch-ensemble.ts';
import type { Series } from '../series/open-series.ts';
import { cardState } from './ensemble-card.ts';
import { LastHour } from './last-hour.ts';

/** Cache lifetime of the list of applications that use the ensemble, ms. Searching for them reads many znodes. */
const USES_MS = 600_000;
/** Retry delay after a failed search for the applications that use the ensemble, ms. */
const RETRY_MS = 30_000;
/**
 * The current write rate is computed from this many recent bars (`strata`) of the transaction timeline. That covers at
 * least ten seconds, even at the shortest poll interval.
 */
const STRATA = 40;

export interface SummaryPorts {
  readonly name: string;
  readonly title: string;
  readonly tag: string | null;
  readonly watch: Pick<EnsembleWatch, 'picture'>;
  readonly applications: ApplicationBook;
  readonly series: Series;
  readonly alerts: Alerts;
  readonly wallMs: () => number;
}

/** Summarises an ensemble for the list of ensembles, without polling the members. */
export class EnsembleSummary {
  readonly #ports: SummaryPorts;
  readonly #hour: LastHour;
  #uses: readonly string[] = [];
  #searchMs = Number.NEGATIVE_INFINITY;

  constructor(ports: SummaryPorts) {
    this.#ports = ports;
    this.#hour = new LastHour(ports.series, ports.wallMs);
  }

  get name(): string {
    return this.#ports.name;
  }

  /** Returns the ensemble's card for the list of ensembles. The caller adds `openBy` and `isAdded`. */
  card(): Omit<EnsembleCard, 'openBy' | 'isAdded'> {
    const { name, title, tag, watch, alerts, wallMs } = this.#ports;
    const { picture } = watch;
    this.#search();
    const facts = { nowMs: wallMs(), strata: picture.strata(STRATA), alerts: alerts.view().firing };
    const ensemble = picture.view();
    const { embeddedSize } = ensemble;
    return {
      name,
      title,
      ...(embeddedSize === undefined ? {} : { embeddedSize }),
      tag,
      ...cardState({ ...facts, ensemble }),
      uses: [...this.#uses],
    };
  }

  /** Returns the write rate (writes/s) for each minute of the last hour, oldest first. */
  hour(): Promise<(number | null)[]> {
    return this.#hour.read();
  }

  close(): void {
    this.#hour.close();
  }

  /** Starts a background search for the applications that use the ensemble, unless the last search is recent. */
  #search(): void {
    const { applications, wallMs } = this.#ports;
    const nowMs = wallMs();
    if (nowMs < this.#searchMs) return;
    this.#searchMs = nowMs + RETRY_MS;
    applications.list().then(
      (list) => {
        const kinds = list.applications.flatMap(({ facts }) => (facts.kind === 'group' ? [] : [facts.kind]));
        this.#uses = [...new Set(kinds)];
        this.#searchMs = nowMs + USES_MS;
      },
      () => undefined,
    );
  }
}
