import { DEFAULT_BUFFER, LARGE, type ModelEnsemble, type ModelServer } from './model-ensemble.ts';

type Fault = (server: ModelServer, ensemble: ModelEnsemble) => void;

const othersOf = (server: ModelServer, { servers }: ModelEnsemble) =>
  servers.filter((each) => each !== server);

/** Returns a fault that restarts a server after a change. */
function restarted(change: (server: ModelServer) => unknown): Fault {
  return (server) => {
    server.stop();
    change(server);
    server.start();
  };
}

const damaged = (damage: string): Fault => restarted((server) => Object.assign(server, { damage }));

function configured(settings: Partial<ModelServer['settings']>): Fault {
  return (server) => {
    for (const each of [server.settings, server.active]) Object.assign(each, settings);
  };
}

function everywhere(fault: Fault): Fault {
  return (_, ensemble) => {
    for (const each of ensemble.servers) fault(each, ensemble);
  };
}

/** A minority misses a write. After a power cut, all others but `server` have new disks. */
const soleHolder: Fault = (server, ensemble) => {
  const others = othersOf(server, ensemble);
  for (const each of others.slice(0, others.length / 2)) each.stop();
  ensemble.settle();
  for (const each of ensemble.servers) each.stop();
  for (const each of others.slice(others.length / 2)) each.empty();
};

const cleaned: Fault = (server) => {
  if (server.memory !== null) [server.disk, server.isUnlinked] = [null, true];
};
const noSnapshot = damaged(
  'java.io.IOException: No snapshot found, but there are log entries. Something is broken!',
);
const smallBuffer = restarted(({ settings }) => Object.assign(settings, { maxBuffer: DEFAULT_BUFFER }));
const alone = restarted(({ settings }) => Object.assign(settings, { isAlone: true }));

/** The faults, in the order in which two of them strike. */
export const FAULTS: Readonly<Record<string, Fault>> = {
  'low limit': configured({ maxClientCnxns: '20' }),
  'temporary folder': configured({ dataDir: '/tmp/zookeeper' }),
  'grown from one': (server, ensemble) => {
    alone(server, ensemble);
    for (const each of othersOf(server, ensemble)) restarted(() => each.empty())(each, ensemble);
  },
  standalone: alone,
  'second leader': (server, ensemble) => {
    server.hasOwnList = ensemble.servers.length > 1;
    alone(server, ensemble);
  },
  'all standalone': everywhere(alone),
  'sole holder': soleHolder,
  outvoted: (server, ensemble) => {
    soleHolder(server, ensemble);
    for (const each of othersOf(server, ensemble)) each.start();
  },
  'cannot read the leader': (server, ensemble) => {
    for (const write of server.disk ?? []) if (write.path === LARGE.path) server.disk?.delete(write);
    smallBuffer(server, ensemble);
  },
  'cannot read its files': smallBuffer,
  'nobody can read': everywhere(smallBuffer),
  stopped: (server) => server.stop(),
  'power cut': everywhere((server) => server.stop()),
  'new disk': (server) => {
    server.stop();
    server.empty();
  },
  'damaged log': damaged('java.io.IOException: CRC check failed'),
  'epoch ahead': damaged('java.io.IOException: Leaders epoch, 1 is less than accepted epoch, 5'),
  'no snapshot': noSnapshot,
  'no snapshots': everywhere(noSnapshot),
  'full disk': restarted((server) => Object.assign(server, { isDiskFull: true })),
  diverged: (server, ensemble) => {
    if (server.head === null || server.head === server) return;
    const write = ensemble.next('create', `/orders/only-on-${server.id}`);
    server.apply(write);
    ensemble.acknowledged.add(write);
  },
  'files deleted': cleaned,
  'all files deleted': everywhere(cleaned),
  unreachable: (server) => Object.assign(server, { isReachable: false }),
  'others unreachable': (server, ensemble) => {
    for (const each of othersOf(server, ensemble)) each.isReachable = false;
  },
};
