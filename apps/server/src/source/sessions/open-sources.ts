import { askFourLetterWord } from '@vivarium/observe';
import { watchKeepers } from '../ensemble/keeper-watch.ts';
import { type EnsembleWatch, type WatchedEnsemble, watchEnsemble } from '../ensemble/watch-ensemble.ts';
import { askOrAdmin } from '../four-letter/admin-ask.ts';
import { AdminServers } from '../four-letter/admin-server.ts';
import { FourLetterClient } from '../four-letter/ask-members.ts';
import { NamedHosts } from '../four-letter/named-hosts.ts';
import { SessionSources } from './session-sources.ts';

/** Creates the data sources for sessions: the members, their AdminServers, and the observer tap. */
export async function openSources(
  watched: WatchedEnsemble,
  wallMs: () => number,
  port: () => number,
): Promise<{ readonly watch: EnsembleWatch; readonly sources: SessionSources }> {
  const { adminPorts, members: named, ensemble } = watched;
  const hosts = new NamedHosts({ named, ownPorts: () => [port()] });
  const admin = adminPorts === undefined ? null : new AdminServers(hosts, adminPorts.zookeeper);
  const ask = admin === null ? askFourLetterWord : askOrAdmin(askFourLetterWord, admin);
  const watch = await watchEnsemble(watched, wallMs, ask);
  const versionOf = (id: number) => watch.viewModel.current.members.find((each) => each.id === id)?.version;
  const isKeeper = (id: number) => versionOf(id)?.startsWith('ClickHouse Keeper') === true;
  const endKeepers =
    adminPorts === undefined
      ? () => {}
      : watchKeepers({ members: named, isKeeper, hosts, port: adminPorts.keeper, accept: watch.accept });
  const sources = new SessionSources({
    words: new FourLetterClient({ members: watch.members, admin, isKeeper }),
    chroot: watch.clients.chroot,
    own: ensemble === undefined ? null : (member) => ensemble.watchesAt(member),
    // Take sessions from the leader's transactions only for external ensembles. Embedded members report all details.
    tapped: () =>
      ensemble === undefined && watch.replica() !== null
        ? (watch.quorumObserver.reader?.sessions() ?? null)
        : null,
  });
  const close = async (): Promise<void> => {
    endKeepers();
    await watch.close();
  };
  return { watch: { ...watch, close }, sources };
}
