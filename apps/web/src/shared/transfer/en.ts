import { UPLOAD_TEXTS } from '@vivarium/contract';
import type { Catalogue } from '../i18n/message.ts';
import { plural } from '../i18n/plural.ts';
import { createTexts } from '../i18n/texts.ts';

export const en = {
  'export.title': ({ path }) => `Export ${path}`,
  'export.selected': ({ path }) => `Export the selected znodes under ${path}`,
  'export.note': 'Each znode and descendant is exported as one line of JSON with its data, ACL, and stat.',
  'export.files':
    'Exports a directory tree, like Solr’s zk downconfig. Files cannot store ACLs, ephemeral znodes, or the container and TTL types. The result lists anything that was omitted.',
  'export.done': ({ n }) => `Exported ${plural(n, 'znode', 'znodes')}`,
  'export.format': 'Format',
  'export.jsonl': 'JSON lines, with ACLs',
  'export.zip': 'ZIP archive, one file per znode',
  'export.start': 'Export',
  'import.title': ({ path }) => `Import into ${path}`,
  'import.stay': 'Znodes with no matching file in the upload will not be deleted.',
  'import.note':
    'A directory or ZIP archive is imported as a subtree with one znode per file. A single file or pasted text can be an export from Vivarium, zkui, ZooNavigator, zk-shell, or zoocreeper; a JSON or YAML tree; a properties file; two spreadsheet columns; or /path=value lines. Nothing will be written until you confirm the planned changes.',
  'import.text': 'Or paste text',
  'import.preview': 'Preview',
  'import.overwriteText': 'Overwrite existing znodes that differ from the text',
  'import.file': 'File',
  'import.choose': 'Choose a file…',
  'import.chooseFolder': 'Choose a directory…',
  'import.noFile': 'or drop one here',
  'import.folder': ({ name, n, size }) => `${name}/ · ${plural(n, 'file', 'files')} · ${size}`,
  'import.noEmptyFolders':
    'The browser omits empty subdirectories. To include them, drag the directory here.',
  'import.unreadable':
    'The browser could not read some of the files. Check their permissions and select them again.',
  'import.holdsFiles': ({ n }) => `${plural(n, 'file', 'files')} to import.`,
  'target.askFiles': 'Where should the files go? Add a name to the target path, or choose:',
  'target.ask': 'The file was exported from a different path. Where should its znodes go?',
  'target.into': ({ path }) => `Into ${path}`,
  'target.below': ({ path }) => `Into child ${path}`,
  'target.source': ({ path }) => `Back to the original path, ${path}`,
  'import.target': 'Target path',
  'import.sending': ({ percent }) => `Uploading: ${percent}%`,
  'import.holds': ({ n, root, format }) =>
    `${format} file with ${plural(n, 'znode', 'znodes')} at and below ${root}.`,
  'import.holdsNames': ({ n, root, format }) =>
    `${format} file with ${plural(n, 'znode', 'znodes')} to import under ${root}.`,
  'read.format': 'Read as',
  'read.tsv': 'Table (TSV)',
  'read.header': 'Skip the header row',
  'read.choose': 'Choose a format…',
  'read.twoForms':
    'This file matches two formats. Choose the format that the file was written in. For example, /app/dn=cn=admin means:',
  'read.zkui': 'zkui: znode /app/dn/cn has the value admin',
  'read.other': ({ format }) => `${format}: znode /app/dn has the value cn=admin`,
  'read.names': ({ encoding }) =>
    `The file names in the archive are not UTF-8 and were read as ${encoding}. If this name looks wrong, choose the other encoding:`,
  'read.encoding': 'Encoding',
  'read.sample': ({ encoding }) =>
    `The file is not UTF-8 and was read as ${encoding}. If this sample looks wrong, choose the other encoding:`,
  ...UPLOAD_TEXTS,
  'finding.NOT_JSON':
    'This is not valid JSON, so it was read as YAML. Words such as None and True are treated as text. JSON requires double quotes around keys and strings and does not allow comments.',
  'finding.MERGED_KEYS': ({ line, about, times }) =>
    `Line ${line}: “${about}” is not parsed as a separate key${Number(times) > 1 ? ` (${times} occurrences)` : ''}. A key must be followed by an ASCII colon and a space, as in “${about}: value”.`,
  'finding.OVERRIDDEN': ({ line, about, times }) =>
    `Line ${line} repeats the key “${about}”${Number(times) > 1 ? ` (${times} duplicates in total)` : ''}. As in Java, the last value is used.`,
  'finding.NO_SEPARATOR': ({ line, about, times }) =>
    `Line ${line} has no “=” or “:”${Number(times) > 1 ? ` (${times} such lines)` : ''}. As in Java, its first word, “${about}”, becomes a key. If the line is a heading, start it with #.`,
  'finding.BLANK_IN_KEY': ({ line, about, times }) =>
    `Line ${line} has several words before “=”${Number(times) > 1 ? ` (${times} such lines)` : ''}. As in Java, only “${about}” becomes the key.`,
  'finding.BACKSLASH': ({ line, times }) =>
    `Line ${line} contains a single backslash${Number(times) > 1 ? ` (${times} such lines)` : ''}. As in Java, it starts an escape sequence and is not stored. To keep it, use \\\\.`,
  'finding.GUANO':
    'Files named _znode will be imported as children. If they contain their directory’s value, as in a guano dump, rename them to zknode.data.',
  'finding.REMARK': ({ line, times }) =>
    `Line ${line}: the “#” and the text after it will become part of the data${Number(times) > 1 ? ` (${times} such values)` : ''}. Put comments on their own line.`,
  'finding.AS_WRITTEN': ({ line, times }) =>
    `Line ${line}: the value is quoted, or the name or value ends with whitespace${Number(times) > 1 ? ` (${times} such lines)` : ''}. These characters will become part of the znode.`,
  'finding.HIDDEN_FILES': ({ about, times }) =>
    `Names that start with a dot will be skipped: ${about}${Number(times) > 1 ? ` and ${Number(times) - 1} more` : ''}.`,
  'finding.SOLR_CONF':
    'This is a Solr configset. As with zk upconfig, only the contents of its conf directory will be imported.',
  'item.DATA_BYTES': 'The value exceeds jute.maxbuffer or 32 MiB',
  'item.PATH_BYTES': 'The new path would be longer than 8,192 bytes',
  'item.PATH_DEPTH': 'The new path would be more than 512 levels deep',
  'finding.UNKNOWN_FIELD': ({ line, about }) =>
    `Unknown field “${about}” will be ignored (first seen on line ${line}).`,
  'finding.LIST': ({ line, about, times }) =>
    `Line ${line}: the list at ${about} will be imported as JSON text${Number(times) > 1 ? ` (${times} lists in total)` : ''}.`,
  'finding.DELETES': ({ line }) => `Lines that delete znodes will be ignored (first seen on line ${line}).`,
  'item.KEEPER_DROPS_ACL':
    'ClickHouse Keeper would drop some of its ACL entries. Use digest entries in the file.',
  'item.KEEPER_SYSTEM_TREE': 'ClickHouse Keeper system znode',
  'finding.SYSTEM_NODES': ({ times }) =>
    `${plural(times, 'system znode', 'system znodes')} under /zookeeper will not be imported.`,
  'finding.NOT_EXPORTED': ({ times }) =>
    `The file is missing ${plural(times, 'znode', 'znodes')} that could not be read during the export.`,
  'import.overwrite': 'Overwrite existing znodes that differ from the file',
  'import.acls': 'Use the file’s ACLs, even if they open a znode or replace its ACL',
  'import.aclNeeded': 'Choose an ACL for the new znodes that cannot get their parent’s.',
  'import.start': ({ n }) => `Import (${plural(n, 'write', 'writes')})`,
  'import.nothing': 'Nothing to write: everything already exists.',
  'import.done': ({ n }) => `Import complete: ${plural(n, 'znode', 'znodes')} written`,
} satisfies Catalogue;

export const useTransferTexts = createTexts(en, async () => (await import('./zh.ts')).zh);
export type TranslateTransfer = ReturnType<typeof useTransferTexts>;
