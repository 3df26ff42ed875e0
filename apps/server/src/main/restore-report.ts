import { many, shellWord } from '@vivarium/base';
import { pointLines, warningLines } from '../backups/choose/restore-point.ts';
import type { RestoredFolder, RestoreOptions } from '../backups/restore/restore-folder.ts';
import { stepsTo } from '../health/files/verdict.ts';

const APACHE_NOTES = [
  'On a new machine, write the server id into the file myid before the start. A standalone server needs none.',
  'If a member logs that a client "has seen zxid" above its own, restore again with a higher --epoch.',
  '/zookeeper/config can be empty on the first leader. Each member still reads its peers from its own configuration.',
];

function apacheSteps(folder: string): string[] {
  const steps = stepsTo({ kind: 'restore', folder }).flatMap(({ text, command }, at) => [
    `  ${at + 1}. ${text.en}`,
    ...(command === null ? [] : [`       ${command}`]),
  ]);
  return [...steps, ...APACHE_NOTES];
}

/** Source: ClickHouse's KeeperConverter.cpp and ZooKeeperDataReader.cpp, and its guide to migrating from ZooKeeper. */
function keeperSteps(folder: string): string[] {
  const [files, output] = [shellWord(`${folder}/version-2`), shellWord(`${folder}/keeper`)];
  return [
    "  1. Keeper cannot read this folder. Convert it with the converter of your Keeper's release:",
    `       mkdir ${output}`,
    `       clickhouse keeper-converter --zookeeper-snapshots-dir ${files} --zookeeper-logs-dir ${files} --output-dir ${output}`,
    '  2. Stop the ClickHouse servers. If a Keeper still serves, save its tree, and go on only if the backup is verified:',
    '       vivarium backup --connect HOST:PORT --source walk --to saved',
    '  3. Stop all Keepers. On each, move its log_storage_path, its snapshot_storage_path and its file state aside.',
    '  4. Copy the converted snapshot into an empty snapshot_storage_path of every Keeper, and give it to the user that runs it.',
    '  5. Start the Keepers only when all of them have it. One without it could become the leader of an empty tree.',
    '  6. If you saved a tree, list its writes that the restored one lacks:',
    '       vivarium compare saved --connect HOST:PORT --exact',
    '  7. Start the ClickHouse servers, and look for tables that stay read-only in system.replicas.',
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
    ...(isKeeper === true ? keeperSteps(folder) : apacheSteps(folder)),
  ];
}
