import { pointLines, warningLines } from '@vivarium/backups';
import { plural } from '@vivarium/base';
import { shellWord } from '@vivarium/jute';
import { localizeCommon, type RestoredFolder, type RestoreOptions } from '@vivarium/server';

const APACHE_NOTES = [
  localizeCommon((t) => t.report.procedure('restore')).en,
  'Every member needs a copy of this directory. Do not start any member on its old files. A member that is still serving may have newer writes.',
  'On a new machine, write the server ID to the myid file before starting the member. A standalone server does not need one.',
  'If a member logs that a client "has seen zxid" above its own, restore again with a higher --epoch.',
  '/zookeeper/config may be empty on the first leader. Each member still reads its peers from its own configuration.',
];

/** Source: ClickHouse's KeeperConverter.cpp and ZooKeeperDataReader.cpp. */
function keeperConversion(folder: string): string[] {
  const [files, output] = [shellWord(`${folder}/version-2`), shellWord(`${folder}/keeper`)];
  return [
    '  Keeper cannot read this directory. Convert it with the converter from your Keeper release:',
    `    mkdir ${output}`,
    `    clickhouse keeper-converter --zookeeper-snapshots-dir ${files} --zookeeper-logs-dir ${files} --output-dir ${output}`,
    "This command is based on Keeper's source and has not been tested on a real Keeper. It drops the data and ACL of /.",
    'Vivarium has no tested steps for installing the snapshot. See "Migration from ZooKeeper" in the ClickHouse Keeper documentation.',
    'A Keeper that is still serving may have newer writes, so save its tree with "vivarium backup" first.',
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
      `The tree has ${plural(ttls, 'TTL node')}. Apache ZooKeeper deletes them at startup unless extendedTypesEnabled=true is set.`,
    );
  const special = plural(containers + ttls, 'container and TTL node');
  if (!isPlain && containers + ttls > 0)
    warnings.push(
      `ZooKeeper 3.4 would delete the ${special} in this tree. For 3.4, restore with --persistent.`,
    );
  return [
    `Restored ${plural(znodes, 'znode')} to ${folder}${losses.length > 0 ? ', with data loss' : ''}`,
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
