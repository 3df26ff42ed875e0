import { joinPath } from '@vivarium/jute';
import { hbaseHeaderBytes, protobufBytes, utf8 } from '@vivarium/values';
import { clientsBelow, countBelow, holderAt, ownersOf, type Recogniser } from './recogniser.ts';

/**
 * HBase. Paths are defined in ZNodePaths.java. Servers are named `HOST,PORT,START_TIME`. The active master owns the
 * ephemeral node `master`, whose data are the protobuf message Master of ZooKeeper.proto.
 */
export const hbase: Recogniser<'hbase', 'master' | 'standby' | 'regionServer'> = {
  parts: ['hbaseid', 'rs', 'master', 'backup-masters', 'meta-region-server', 'splitWAL', 'table', 'running'],
  async recognise(root, names, tree) {
    if (!names.has('hbaseid') || !names.has('rs')) return null;
    const serversPath = joinPath(root, 'rs');
    const standbysPath = joinPath(root, 'backup-masters');
    const masterPath = joinPath(root, 'master');
    const [regionServers, master, standbys, servers, others] = await Promise.all([
      countBelow(tree, serversPath),
      holderAt(tree, masterPath, hostInMaster),
      countBelow(tree, standbysPath),
      clientsBelow(tree, serversPath, 'regionServer', hostOf),
      clientsBelow(tree, standbysPath, 'standby', hostOf),
    ]);
    const name = master.is === 'held' ? master.by : '';
    const active = await ownersOf(tree, [{ path: masterPath, role: 'master', name }]);
    return {
      certainty: 'certain',
      facts: { kind: 'hbase', regionServers, master, standbys },
      clients: [...active, ...others, ...servers],
    };
  },
};

function hostOf(server: string): string {
  return server.split(',', 1)[0] ?? server;
}

/**
 * Returns the host from HBase's protobuf message Master: field 1 is the ServerName, whose field 1 is the host.
 * RecoverableZooKeeper.java puts a header of its own before the magic bytes PBUF.
 */
function hostInMaster(data: Uint8Array): string | null {
  const name = protobufBytes(protobufBytes(data.subarray(hbaseHeaderBytes(data)), 1), 1);
  const host = name && utf8.decode(name);
  return host != null && /^[\w.:-]+$/.test(host) ? host : null;
}
