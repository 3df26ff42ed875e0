import { UPLOAD_TEXTS } from '@vivarium/contract';
import type { Catalogue } from '../i18n/message.ts';
import { plural } from '../i18n/plural.ts';
import { createTexts } from '../i18n/texts.ts';

export const en = {
  'export.title': ({ path }) => `Export ${path}`,
  'export.selected': ({ path }) => `Export the selected znodes under ${path}`,
  'export.note':
    'Each znode and each of its descendants becomes a line of JSON, with its data, ACL and stat.',
  'export.files':
    'Writes a folder, as Solr’s zk downconfig does. Files cannot hold ACLs, ephemeral znodes, or the types container and TTL. The result lists what is left out.',
  'export.done': ({ n }) => `Exported ${plural(n, 'znode', 'znodes')}`,
  'export.format': 'Format',
  'export.jsonl': 'JSON lines, with ACLs',
  'export.zip': 'ZIP archive, a file for each znode',
  'export.start': 'Export',
  'import.title': ({ path }) => `Import into ${path}`,
  'import.stay': 'Znodes for which the upload has no file are not deleted.',
  'import.note':
    'A folder or ZIP archive becomes a subtree with a znode for each file. A single file or pasted text can be an export of Vivarium, zkui, ZooNavigator, zk-shell or zoocreeper, a tree in JSON or YAML, a properties file, or lines of /path=value. Nothing is written until you confirm the planned changes.',
  'import.text': 'Or paste text',
  'import.preview': 'Preview',
  'import.overwriteText': 'Overwrite existing nodes that differ from the text',
  'import.file': 'File',
  'import.choose': 'Choose a file…',
  'import.chooseFolder': 'Choose a folder…',
  'import.noFile': 'or drop one here',
  'import.folder': ({ name, n, size }) => `${name}/ · ${plural(n, 'file', 'files')} · ${size}`,
  'import.noEmptyFolders': 'The browser leaves out empty subfolders. To include them, drop the folder here.',
  'import.unreadable':
    'The browser cannot read all of the files. Check their permissions, and choose them again.',
  'import.holdsFiles': ({ n }) => `${plural(n, 'file', 'files')} to import.`,
  'target.askFiles': 'Where should the files go? Add a name to the target path, or choose:',
  'target.ask': 'The file comes from another place. Where should its znodes go?',
  'target.into': ({ path }) => `Into ${path}`,
  'target.below': ({ path }) => `Into the child ${path}`,
  'target.source': ({ path }) => `Back to ${path}, as in the file`,
  'import.target': 'Target path',
  'import.sending': ({ percent }) => `Uploading, ${percent} %`,
  'import.cut': 'The file is truncated. The nodes it does contain can still be imported.',
  'import.holds': ({ n, root, format }) =>
    `${format} file with ${plural(n, 'znode', 'znodes')} at and below ${root}.`,
  'import.holdsNames': ({ n, root, format }) =>
    `${format} file with ${plural(n, 'znode', 'znodes')}, to be imported below ${root}.`,
  'read.format': 'Read as',
  'read.choose': 'Choose a format…',
  'read.twoForms':
    'The lines of this file fit two formats. Choose the one that it was written in; for example, /app/dn=cn=admin means:',
  'read.zkui': 'zkui: the znode /app/dn/cn holds admin',
  'read.other': ({ format }) => `${format}: the znode /app/dn holds cn=admin`,
  'read.names': ({ encoding }) =>
    `The names in the archive are not UTF-8, and were read as ${encoding}. If this one looks wrong, choose the other encoding:`,
  'read.encoding': 'Encoding',
  'read.sample': ({ encoding }) =>
    `The file is not UTF-8, and was read as ${encoding}. If this text from it looks wrong, choose the other encoding:`,
  ...UPLOAD_TEXTS,
  'finding.NOT_JSON':
    'This is not valid JSON, so it was read as YAML. Words such as None and True stay text. JSON needs double quotes around keys and texts, and has no comments.',
  'finding.MERGED_KEYS': ({ line, about, times }) =>
    `Line ${line}: “${about}” does not become a key of its own${Number(times) > 1 ? ` (${times} such places)` : ''}. A key needs a normal colon and a space, as in “${about}: value”.`,
  'finding.OVERRIDDEN': ({ line, about, times }) =>
    `Line ${line} repeats the key “${about}”${Number(times) > 1 ? ` (${times} repetitions in total)` : ''}. As in Java, the last value counts.`,
  'finding.NO_SEPARATOR': ({ line, about, times }) =>
    `Line ${line} has no “=” or “:”${Number(times) > 1 ? ` (${times} such lines)` : ''}. As in Java, its first word, “${about}”, becomes a key. If the line is a title, begin it with #.`,
  'finding.BLANK_IN_KEY': ({ line, about, times }) =>
    `Line ${line} has several words before “=”${Number(times) > 1 ? ` (${times} such lines)` : ''}. As in Java, only “${about}” becomes the key.`,
  'finding.BACKSLASH': ({ line, times }) =>
    `Line ${line} has a single backslash${Number(times) > 1 ? ` (${times} such lines)` : ''}. As in Java, it begins an escape and is not stored. To keep it, write \\\\.`,
  'finding.GUANO':
    'Files named _znode become children. If they hold the values of their folders, as in a dump of guano, rename them to zknode.data.',
  'finding.REMARK': ({ line, times }) =>
    `Line ${line}: the “#” and the text after it become part of the data${Number(times) > 1 ? ` (${times} such values)` : ''}. Put a remark on a line of its own.`,
  'finding.AS_WRITTEN': ({ line, times }) =>
    `Line ${line}: the value is in quotes or ends in a blank${Number(times) > 1 ? ` (${times} such values)` : ''}. These characters become part of the data.`,
  'finding.HIDDEN_FILES': ({ about, times }) =>
    `Names that begin with a dot are left out: ${about}${Number(times) > 1 ? ` and ${Number(times) - 1} more` : ''}.`,
  'finding.SOLR_CONF':
    'This is a Solr configset. As with zk upconfig, only the content of its folder conf is imported.',
  'item.DATA_BYTES': 'The value is too large for jute.maxbuffer, or above 32 MiB',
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
    `${plural(times, 'system node', 'system nodes')} below /zookeeper will not be imported.`,
  'finding.NOT_EXPORTED': ({ times }) =>
    `The file lacks ${plural(times, 'node', 'nodes')} that the export could not read.`,
  'import.overwrite': 'Overwrite existing nodes that differ from the file',
  'import.acls': 'Replace their ACLs too. Otherwise existing znodes keep their ACL.',
  'import.start': ({ n }) => `Import (${plural(n, 'write', 'writes')})`,
  'import.nothing': 'Nothing to write: everything exists already.',
  'import.done': ({ n }) => `Imported, ${plural(n, 'znode', 'znodes')} written`,
} satisfies Catalogue;

export const useTransferTexts = createTexts(en, async () => (await import('./zh.ts')).zh);
export type TranslateTransfer = ReturnType<typeof useTransferTexts>;
