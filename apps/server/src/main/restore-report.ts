import { pointLines, warningLines } from '@vivarium/backups';
import { plural } from '@vivarium/base';
import { shellWord } from '@vivarium/jute';
import type { RestoredFolder, RestoreOptions } from '../backups/restore/restore-folder.ts';
import { localizeCommon } from '../health/engine/localize.ts';

const APACHE_NOTES = [
  localizeCommon((t) => t.report.procedure('restore')).en,
  'Every member needs this folder, and none may start on its old files. A member that still serves may have newer writes.',
  'On a new machine, write the server id into the file myid before the start. A standalone server needs none.',
  'If a member logs that a client "has seen zxid" above its own, restore again with a higher --epoch.',
  '/zookeeper/config can be empty on the first leader. Each member still reads its peers from its own configuration.',
];

/** Source: ClickHouse's KeeperConverter.cpp and ZooKeeperDataReader.cpp. */
function keeperConversion(folder: string): string[] {
  const [files, output] = [shellWord(`${folder}/version-2`), shellWord(`${folder}/keeper`)];
  return [
    "  Keeper cannot read this folder. Convert it with the converter of your Keeper's release:",
    `    mkdir ${output}`,
    `    clickhouse keeper-converter --zookeeper-snapshots-dir ${files} --zookeeper-logs-dir ${files} --output-dir ${output}`,
    "The command follows Keeper's source, and was not tried on a real Keeper. It drops the data and the ACL of /.",
    'Vivarium has no tested steps that install the snapshot. See "Migration from ZooKeeper" in the manual of ClickHouse Keeper.',
    'A Keeper that still serves may have newer writes, so save its tree with "vivarium backup" first.',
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
      `The tree has ${plural(ttls, 'TTL node')}. Apache ZooKeeper deletes them at its start unless extendedTypesEnabled=true is set.`,
    );
  const special = plural(containers + ttls, 'container and TTL node');
  if (!isPlain && containers + ttls > 0)
    warnings.push(
      `ZooKeeper 3.4 would delete the ${special} of this tree. For 3.4, restore with --persistent.`,
    );
  return [
    `Restored ${plural(znodes, 'znode')} to ${folder}${losses.length > 0 ? ', with a loss' : ''}`,
    ...pointLines(restored, zxid),
    `  Removed:   all sessions and ${plural(ephemerals, 'ephemeral znode')}`,
    ...(isPlain && containers + ttls > 0 ? [`  Changed:   ${special} into persistent znodes`] : []),
    `  Epoch:     ${epoch}; the last known one is ${lastEpoch}`,
    ...warningLines({ losses, warnings }),
    '',
    'Next steps:',
    ...(isKeeper === true ? keeperConversion(folder) : APACHE_NOTES),
  ];
}
