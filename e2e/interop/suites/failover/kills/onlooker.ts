import type { DataTree } from '@vivarium/engine';
import type { EnsembleView, MemberView } from '@vivarium/timeline';
import type { WatchedEnsemble } from '../../../../../apps/server/src/source/ensemble/settings/watched-ensemble.ts';
import {
  type EnsembleWatch,
  watchEnsemble,
} from '../../../../../apps/server/src/source/ensemble/watch-ensemble.ts';
import { StreamHub } from '../../../../../apps/server/src/stream/hub.ts';
import { fourLetterWord } from '../../../../harness/index.ts';

const patienceMs = 60_000;
const pollMs = 20;

/** Observes an ensemble like a connected dashboard, but without the web server. */
export class Onlooker {
  readonly watch: EnsembleWatch;

  private constructor(watch: EnsembleWatch) {
    this.watch = watch;
  }

  static async open(
    address: string,
    dataDir: string,
    pace: Pick<WatchedEnsemble, 'busyPollMs'> = {},
  ): Promise<Onlooker> {
    const members = address.split(',').map((name, at) => {
      const port = Number(name.slice(name.lastIndexOf(':') + 1));
      return { id: at + 1, name, host: '127.0.0.1', port };
    });
    const watch = await watchEnsemble(
      {
        members,
        label: address,
        pollIntervalMs: 1_000,
        ...pace,
        canary: false,
        embedded: false,
        quorumObserver: { probe: true, tap: true, directory: dataDir },
      },
      new StreamHub(Date.now),
      Date.now,
    );
    return new Onlooker(watch);
  }

  get view(): EnsembleView {
    return this.watch.status.viewModel.current;
  }

  get tree(): DataTree {
    const { tree } = this.watch.transactions;
    if (tree === null) throw new Error('there is no replica');
    return tree;
  }

  member(sid: number): MemberView | undefined {
    return this.view.members.find(({ id }) => id === sid);
  }

  /**
   * Resolves when the ensemble has a leader and two data sources work: the election probe, which asks the members for
   * their votes, and the observer tap, which streams the leader's transactions.
   */
  async untilSeen(): Promise<void> {
    const { view } = this;
    await this.until('probe and tap', () => {
      const { dataSources, verdict } = this.view;
      const isOn = dataSources['election-probe'].name === 'on' && dataSources['observer-tap'].name === 'on';
      return isOn && this.watch.transactions.isStreaming && verdict.kind === 'led';
    }).catch((error: unknown) => {
      throw new Error(
        `${String(error)}: ${JSON.stringify({ before: view.dataSources, after: this.view.dataSources })}`,
      );
    });
  }

  async until(what: string, isSo: () => boolean): Promise<void> {
    const started = performance.now();
    while (!isSo()) {
      if (performance.now() - started > patienceMs)
        throw new Error(`no ${what} in ${patienceMs} ms: ${JSON.stringify(this.view.members)}`);
      await new Promise((resolve) => setTimeout(resolve, pollMs));
    }
  }

  /** Returns each member's own count of the elections that it has entered (`zk_looking_count` in `mntr`). */
  async looks(): Promise<(string | undefined)[]> {
    const answers = await Promise.all(
      this.watch.status.members.map(({ port }) => fourLetterWord(port, 'mntr', 5_000)),
    );
    return answers.map((text) => /^zk_looking_count\t(\d+)/m.exec(text)?.[1]);
  }

  async close(): Promise<void> {
    await this.watch.close();
  }
}
