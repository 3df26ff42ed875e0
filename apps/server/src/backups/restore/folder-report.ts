import { many, shellWord } from '@vivarium/base';
import { pointLines, warningLines } from '../choose/restore-point.ts';
import type { RestoredFolder, RestoreOptions } from './restore-folder.ts';

const APACHE_STEPS = [
  '  1. Stop all members. On each, move version-2 out of its dataDir, and out of its dataLogDir if it has one.',
  '  2. Copy the new version-2 into the dataDir of every member.',
  "  3. Keep each member's file myid, or write its server id into a new one. A standalone server needs none.",
  '  4. Give the files to the user that runs ZooKeeper, such as: chown -R zookeeper: DATADIR',
  '  5. Start the members. Running clients find their sessions expired, and open new ones.',
  'If a member logs that a client "has seen zxid" above its own, restore again with a higher --epoch.',
  '/zookeeper/config can be empty on the first leader. Each member still reads its peers from its own configuration.',
];

/** Source: ClickHouse's KeeperConverter.cpp and ZooKeeperDataReader.cpp, and its guide to migrating from ZooKeeper. */
function keeperSteps(folder: string): string[] {
  const [files, output] = [shellWord(`${folder}/version-2`), shellWord(`${folder}/keeper`)];
  return [
    "  1. Keeper cannot read this folder. Convert it with the converter of your Keeper's release:",
    `       mkdir ${output}`,
    `       clickhouse keeper-converter --zookeeper-snapshots-dir ${files} --zookeeper-logs-dir ${files} --output-dir ${output}`,
    '  2. Stop all Keepers. On each, move its log_storage_path, its snapshot_storage_path and its file state aside.',
    '  3. Copy the converted snapshot into an empty snapshot_storage_path of every Keeper, and give it to the user that runs it.',
    '  4. Start the Keepers only when all of them have it. One without it could become the leader of an empty tree.',
    '  5. Restart the ClickHouse servers, and look for tables that stay read-only in system.replicas.',
    "These steps follow Keeper's source, and were not tried on a real Keeper. The converter drops the data and the ACL of /.",
  ];
}

/** Returns the lines that `vivarium restore` prints about a new data folder. */
export function folderReport(restored: RestoredFolder, options: Pick<RestoreOptions, 'isPlain'>): string[] {
  const { folder, zxid, losses, isKeeper } = restored;
  const { znodes, ephemerals, containers, ttls, epoch, lastEpoch } = restored;
  const isPlain = options.isPlain === true || isKeeper === true;
  const warnings = [
    ...restored.warnings,
    ...restored.applications.map(({ title, text }) => `${title.en} ${text.en}`),
  ];
  if (!isPlain && ttls > 0)
    warnings.push(
      `The tree has ${many(ttls, 'TTL node')}. Apache ZooKeeper deletes them at its start unless extendedTypesEnabled=true is set.`,
    );
  const special = many(containers + ttls, 'container and TTL node');
  if (!isPlain && containers + ttls > 0)
    warnings.push(
      `ZooKeeper 3.4 would delete the ${special} of this tree. For 3.4, restore with --persistent.`,
    );
  return [
    `Restored ${many(znodes, 'znode')} to ${folder}${losses.length > 0 ? ', with a loss' : ''}`,
    ...pointLines(restored, zxid),
    `  Removed:   all sessions and ${many(ephemerals, 'ephemeral znode')}`,
    ...(isPlain && containers + ttls > 0 ? [`  Changed:   ${special} into persistent znodes`] : []),
    `  Epoch:     ${epoch}; the last known one is ${lastEpoch}`,
    ...warningLines({ losses, warnings }),
    '',
    'Next steps:',
    ...(isKeeper === true ? keeperSteps(folder) : APACHE_STEPS),
  ];
}
