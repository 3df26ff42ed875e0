import type { RoleHolder } from '@vivarium/contract';
import { joinPath } from '@vivarium/jute';
import { protobufBytes } from '@vivarium/values';
import type { SampledNode, Unread } from '../../tree/tree-sample.ts';
import { holderIn, ownersOf, type Recogniser } from './recogniser.ts';

const LOCK = 'ActiveStandbyElectorLock';
/** Znode that outlives the lock, so that the next active Hadoop server can fence the previous one. */
const BREADCRUMB = 'ActiveBreadCrumb';

/**
 * Recognises Hadoop high availability. Each HDFS name service has a znode below `/hadoop-ha`, and each YARN cluster has
 * one below `/yarn-leader-election`. Both parent paths are configurable.
 *
 * Each such znode has two children, a lock and a breadcrumb (see ActiveStandbyElector.java). Their data is an
 * ActiveNodeInfo (HAZKInfo.proto) for HDFS, or an ActiveRMInfoProto (yarn_server_common_protos.proto) for YARN. Standby
 * servers own no znodes.
 */
export const hadoop: Recogniser<'hdfs' | 'yarn', 'nameNode' | 'resourceManager'> = {
  parts: [],
  async recognise(root, names, tree) {
    if (!names.has(LOCK) && !names.has(BREADCRUMB)) return null;
    const lockPath = joinPath(root, LOCK);
    const [lock, breadcrumb] = await Promise.all([
      tree.node(lockPath),
      tree.node(joinPath(root, BREADCRUMB)),
    ]);
    const known = infoIn(lock) ?? infoIn(breadcrumb);
    // If the znode's data cannot be read, use the path to distinguish YARN from HDFS.
    const kind = known?.kind ?? (root.includes('yarn') ? 'yarn' : 'hdfs');
    const by = infoIn(lock)?.name;
    const active: RoleHolder = lock === 'absent' ? { is: 'vacant' } : holderIn(lock, () => by ?? null);
    const role = kind === 'hdfs' ? 'nameNode' : 'resourceManager';
    return {
      certainty: known === null ? 'probable' : 'certain',
      facts: { kind, active },
      clients: await ownersOf(tree, [{ path: lockPath, role, name: by ?? '' }]),
    };
  },
};

interface ActiveInfo {
  readonly kind: 'hdfs' | 'yarn';
  readonly name: string;
}

/**
 * Reads the id of the active Hadoop server from field 2 of its protobuf message. Field 3 holds the host and exists only
 * for HDFS, so it also distinguishes HDFS from YARN.
 */
function infoIn(node: SampledNode | Unread): ActiveInfo | null {
  if (typeof node === 'string' || node.data === null) return null;
  const { data } = node;
  const [id, host] = [2, 3].map((number) => {
    const field = protobufBytes(data, number);
    return field && Buffer.from(field).toString('utf8');
  });
  if (id === undefined) return null;
  return host === undefined ? { kind: 'yarn', name: id } : { kind: 'hdfs', name: `${id} (${host})` };
}
