import { kraftMigrationOf } from '@vivarium/contract';
import { joinPath } from '@vivarium/jute';
import type { TreeSample } from '../../tree/tree-sample.ts';
import { clientsBelow, countBelow, holderAt, jsonField, type Recogniser } from './recogniser.ts';

/**
 * Kafka with ZooKeeper, up to 3.9. Paths and data are defined in core/src/main/scala/kafka/zk/ZkData.scala. A broker
 * registers as an ephemeral node below brokers/ids, and the controller owns the ephemeral node `controller`.
 */
export const kafka: Recogniser<'kafka', 'broker'> = {
  parts: [
    'admin',
    'brokers',
    'cluster',
    'config',
    'consumers',
    'controller',
    'controller_epoch',
    'delegation_token',
    'feature',
    'isr_change_notification',
    'kafka-acl',
    'kafka-acl-changes',
    'kafka-acl-extended',
    'kafka-acl-extended-changes',
    'latest_producer_id_block',
    'log_dir_event_notification',
    'migration',
  ],
  async recognise(root, names, tree) {
    if (!names.has('brokers')) return null;
    const brokersPath = joinPath(root, 'brokers');
    const parts = await tree.names(brokersPath);
    if (typeof parts === 'string' || !parts.includes('ids')) return null;
    const idsPath = joinPath(brokersPath, 'ids');
    const [brokers, controller, topics, clients, controllerText, migrationText] = await Promise.all([
      countBelow(tree, idsPath),
      holderAt(tree, joinPath(root, 'controller'), (data) => jsonField(data, 'brokerid')),
      countBelow(tree, joinPath(brokersPath, 'topics')),
      clientsBelow(tree, idsPath, 'broker'),
      textAt(tree, joinPath(root, 'controller')),
      names.has('migration') ? textAt(tree, joinPath(root, 'migration')) : null,
    ]);
    const stage = kraftMigrationOf(controllerText, migrationText)?.stage;
    return {
      certainty: names.has('controller_epoch') && parts.includes('topics') ? 'certain' : 'probable',
      facts: {
        kind: 'kafka',
        brokers,
        controller,
        topics,
        isKraft: stage === 'kraft',
        isMigrationLeft: stage === 'leftover',
      },
      clients,
    };
  },
};

/** Returns a znode's data as text: null if the znode is missing, empty if it cannot be read. */
async function textAt(tree: TreeSample, path: string): Promise<string | null> {
  const node = await tree.node(path);
  if (node === 'absent') return null;
  return node === 'unknown' ? '' : Buffer.from(node.data ?? []).toString('utf8');
}
