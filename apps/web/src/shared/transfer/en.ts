import type { Catalogue } from '../i18n/message.ts';
import { many } from '../i18n/plural.ts';
import { createTexts } from '../i18n/texts.ts';

export const en = {
  'export.title': 'Export a subtree',
  'export.selected': ({ path }) =>
    `Writes ${path}, its selected children and everything below them as lines of JSON, with data, ACL and stat.`,
  'export.note': ({ path }) =>
    `Writes each node at and below ${path} as a line of JSON: its data as text, its ACL and its stat. Nodes that Vivarium has no permission to read are left out and listed in the job’s result.`,
  'export.start': 'Export',
  'import.title': 'Import',
  'import.note':
    'Reads exports of Vivarium, zkui, ZooNavigator, zk-shell and zoocreeper, and trees in JSON or YAML. The file may be compressed with gzip. Nothing is written until you confirm the planned changes.',
  'import.file': 'File',
  'import.choose': 'Choose…',
  'import.noFile': 'no file chosen',
  'import.asInFile': 'same path as in the file',
  'import.target': 'Target path',
  'import.send': 'Upload and compare',
  'import.sending': ({ percent }) => `Uploading, ${percent} %`,
  'import.cut': 'The file is truncated. The nodes it does contain can still be imported.',
  'import.holds': ({ n, root, format }) =>
    `${format} file with ${many(n, 'znode', 'znodes')} at and below ${root}.`,
  // The page shows each of these findings after the znode path that it refers to.
  'finding.SYNTAX': ({ line }) => `Line ${line}: cannot be read`,
  'finding.FIELD': ({ line, about }) => `Line ${line}: “${about}” is missing or wrong`,
  'finding.PATH': ({ line }) => `Line ${line}: not a valid path`,
  'finding.OUTSIDE_ROOT': ({ line }) =>
    `Line ${line}: the znode is not under the root path that the file declares`,
  'finding.BASE64': ({ line }) => `Line ${line}: the znode’s data is not valid base64`,
  'finding.ACL': ({ line }) => `Line ${line}: the ACL is not valid`,
  'finding.REPEATED': ({ line }) => `Line ${line}: duplicate path; the first entry is used`,
  'finding.HIDDEN_VALUE': ({ line }) =>
    `Line ${line}: zkui masked the value in its export; export again as a zkui administrator`,
  'finding.PARENT': ({ line }) => `Line ${line}: skipped because a znode above this one was skipped`,
  'finding.QUOTES': ({ line }) =>
    `Line ${line}: put the value in quotes; YAML gives its first character a meaning`,
  'finding.KEY': ({ line }) => `Line ${line}: a key that is a map or list is no name; put {{ … }} in quotes`,
  'finding.MERGE': ({ line }) => `Line ${line}: << needs a map, or the alias of a map further up`,
  'finding.DATA_BYTES': ({ line }) => `Line ${line}: the value is too large; a write holds 1,048,575 bytes`,
  'finding.PATH_BYTES': ({ line }) => `Line ${line}: the path has more than 8,192 bytes`,
  'item.DATA_BYTES': 'The value is too large; a write holds 1,048,575 bytes',
  'item.PATH_BYTES': 'The new path would have more than 8,192 bytes',
  'item.PATH_DEPTH': 'The new path would have more than 512 levels',
  'finding.UNKNOWN_FIELD': ({ line, about }) =>
    `Unknown field “${about}” is ignored (first at line ${line}).`,
  'finding.LIST': ({ line, about, times }) =>
    `Line ${line}: the list at ${about} will be imported as JSON text${Number(times) > 1 ? ` (${times} lists in total)` : ''}.`,
  'finding.DELETES': ({ line }) => `Lines that delete nodes are ignored (first at line ${line}).`,
  'item.KEEPER_DROPS_ACL': 'ClickHouse Keeper would drop entries of its ACL. Use digest entries in the file.',
  'item.KEEPER_SYSTEM_TREE': 'system node of ClickHouse Keeper',
  'finding.SYSTEM_NODES': ({ times }) =>
    `${many(times, 'system node', 'system nodes')} below /zookeeper will not be imported.`,
  'finding.NOT_EXPORTED': ({ times }) =>
    `The file lacks ${many(times, 'node', 'nodes')} that the export could not read.`,
  'file.SYNTAX': ({ line }) => `The file has an unknown format, or is damaged at line ${line}.`,
  'file.FIELD': ({ line }) => `A field is missing or wrong at line ${line}.`,
  'file.LIST': ({ line }) =>
    `Line ${line}: the items of a JSON or YAML list have no names, so they cannot become znodes.`,
  'file.ENCODING': ({ line }) => `Line ${line} is not UTF-8. Save the file as UTF-8 and try again.`,
  'file.ALIAS_CYCLE': ({ line }) => `Line ${line}: an alias contains itself, so the tree would have no end.`,
  'file.VERSION': 'Unknown version of the export format. A newer Vivarium may have written it.',
  'file.EMPTY': 'The file holds no znodes.',
  'file.GZIP': 'The gzip file is damaged.',
  'file.ZIP': 'The file is a ZIP archive. Unpack it first.',
  'import.overwrite': 'Overwrite existing nodes that differ from the file',
  'import.acls': 'Replace their ACLs too. Otherwise existing znodes keep their ACL.',
  'import.start': ({ n }) => `Import (${many(n, 'write', 'writes')})`,
  'import.nothing': 'Nothing to write: everything exists already.',
  'import.another': 'Change target path or file',
  'import.done': ({ n }) => `Imported, ${many(n, 'znode', 'znodes')} written`,
  close: 'Close',
} satisfies Catalogue;

export const useTransferTexts = createTexts(en, async () => (await import('./zh.ts')).zh);
export type TranslateTransfer = ReturnType<typeof useTransferTexts>;
