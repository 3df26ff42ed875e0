import type { Fault } from '../faults/fault.ts';
import type { ImportFinding } from './transfer.ts';

type Values = Readonly<Record<string, string | number>>;
type Message = string | ((values: Values) => string);

const countOf = (count: string | number | undefined, noun: string): string =>
  `${Number(count).toLocaleString('en-US')} ${noun}${Number(count) === 1 ? '' : 's'}`;
const AS_PROPERTIES =
  'If this is a Java properties file, choose Properties under “Read as”, or pass --format properties.';

/**
 * Why an import rejects or converts a line (`finding`), a file in an archive (`entry`) or a whole file (`file`, and `cause` for
 * syntax errors). The API and the page share these texts.
 */
export const UPLOAD_TEXTS = {
  'finding.SYNTAX': ({ line }) => `Line ${line}: invalid syntax`,
  'finding.FIELD': ({ line, about }) => `Line ${line}: “${about}” is missing or invalid`,
  'finding.PATH': ({ line }) => `Line ${line}: not a valid path`,
  'finding.OUTSIDE_ROOT': ({ line }) =>
    `Line ${line}: the znode is not under the root path that the file declares`,
  'finding.BASE64': ({ line }) => `Line ${line}: the znode’s data is not valid base64`,
  'finding.ACL': ({ line }) => `Line ${line}: the ACL is not valid`,
  'finding.REPEATED': ({ line }) => `Line ${line}: duplicate path; the first entry is used`,
  'finding.HIDDEN_VALUE': ({ line }) =>
    `Line ${line}: zkui masked the value in its export; export it again as a zkui administrator`,
  'finding.PARENT': ({ line }) => `Line ${line}: skipped because an ancestor was skipped`,
  'finding.QUOTES': ({ line }) =>
    `Line ${line}: quote the value, because its first character has a special meaning in YAML`,
  'finding.KEY': ({ line }) =>
    `Line ${line}: a map or list cannot be used as a znode name; if {{ … }} is part of a template, fill it in or put it in quotes`,
  'finding.MERGE': ({ line }) => `Line ${line}: << must be followed by a map or an alias of an earlier map`,
  'finding.DATA_BYTES': ({ line }) => `Line ${line}: the value exceeds jute.maxbuffer or 32 MiB`,
  'finding.PATH_BYTES': ({ line }) => `Line ${line}: the path is longer than 8,192 bytes`,
  'finding.NAME': ({ line, about }) =>
    `Line ${line}: the key${about === '/' ? '' : ` “${about}”`} is not a valid znode name; names cannot be empty, “.” or “..”, or contain control characters or emoji`,
  'finding.SPACE': ({ line }) =>
    `Line ${line}: the key starts or ends with a special space character, possibly copied from a web page; use a normal space`,
  'finding.NOT_JSON':
    'This is not valid JSON, so it was read as YAML. Words such as None and True are treated as text. JSON requires double quotes around keys and strings and does not allow comments.',
  'finding.MERGED_KEYS': ({ line, about, times }) =>
    `Line ${line}: “${about}” is not parsed as a separate key${Number(times) > 1 ? ` (${times} occurrences)` : ''}. A key must be followed by an ASCII colon and a space, as in “${about}: value”.`,
  'finding.OVERRIDDEN': ({ line, about, times }) =>
    `Line ${line} repeats the key “${about}”${Number(times) > 1 ? ` (${times} duplicates in total)` : ''}. The last value is used.`,
  'finding.NO_SEPARATOR': ({ line, about, times }) =>
    `Line ${line} has no “=” or “:”${Number(times) > 1 ? ` (${times} such lines)` : ''}. As in Java, its first word, “${about}”, becomes a key. If the line is a heading, start it with #.`,
  'finding.BLANK_IN_KEY': ({ line, about, times }) =>
    `Line ${line} has several words before “=”${Number(times) > 1 ? ` (${times} such lines)` : ''}. As in Java, only “${about}” becomes the key.`,
  'finding.INVISIBLE': ({ line }) =>
    `Line ${line} has an invisible character, such as the byte order mark of an appended file. It is read as ordinary text, so a key may have been misread. Delete it.`,
  'finding.BACKSLASH': ({ line, times }) =>
    `Line ${line} contains a single backslash${Number(times) > 1 ? ` (${times} such lines)` : ''}. As in Java, it starts an escape sequence and is not stored. To keep it, use \\\\.`,
  'finding.GUANO':
    'Files named _znode will be imported as children. If they contain their directory’s value, as in a guano dump, rename them to zknode.data.',
  'finding.PLACEHOLDER': ({ line }) =>
    `Line ${line} has a placeholder, which will be stored as written. If this is an unfilled template, import the generated file instead.`,
  'finding.REMARK': ({ line, times }) =>
    `Line ${line}: the “#” and the text after it will become part of the data${Number(times) > 1 ? ` (${times} such values)` : ''}. Put comments on their own line.`,
  'finding.AS_WRITTEN': ({ line, times }) =>
    `Line ${line}: the value is quoted, or the name or value ends with whitespace${Number(times) > 1 ? ` (${times} such lines)` : ''}. These characters will become part of the znode.`,
  'finding.HIDDEN_FILES': ({ about, times }) =>
    `Names that start with a dot will be skipped: ${about}${Number(times) > 1 ? ` and ${Number(times) - 1} more` : ''}.`,
  'finding.SOLR_CONF':
    'This is a Solr configset. As with zk upconfig, only the contents of its conf directory will be imported.',
  'finding.UNKNOWN_FIELD': ({ line, about }) =>
    `Unknown field “${about}” will be ignored (first seen on line ${line}).`,
  'finding.LIST': ({ line, about, times }) =>
    `Line ${line}: the list at ${about} will be imported as JSON text${Number(times) > 1 ? ` (${times} lists in total)` : ''}.`,
  'finding.DELETES': ({ line }) => `Lines that delete znodes will be ignored (first seen on line ${line}).`,
  'finding.SYSTEM_NODES': ({ times }) =>
    `${countOf(times, 'system znode')} under /zookeeper will not be imported.`,
  'finding.NOT_EXPORTED': ({ times }) =>
    `The file is missing ${countOf(times, 'znode')} that could not be read during the export.`,
  'finding.PROFILE': ({ about }) =>
    `The file has Spring profiles. Only the settings that apply to “${about}” will be imported.`,
  'finding.LATER_DOCUMENT': ({ line, about, times }) =>
    `Line ${line} overrides “${about}” from an earlier document${Number(times) > 1 ? ` (${times} overrides in total)` : ''}. The last value is used.`,
  'entry.PATH': 'Invalid znode name; names cannot contain control characters or emoji',
  'entry.REPEATED': 'The archive contains this znode twice; the first file is used',
  'entry.PARENT': 'Skipped because an ancestor was skipped',
  'entry.DATA_BYTES': 'The file exceeds jute.maxbuffer or 32 MiB',
  'entry.PATH_BYTES': 'The path is longer than 8,192 bytes',
  'file.SYNTAX': ({ line }) => `The file format is unknown, or the file is corrupt at line ${line}.`,
  'file.FIELD': ({ line }) => `A field is missing or invalid at line ${line}.`,
  'file.REPEATED': ({ line }) => `Line ${line} repeats the path of an earlier entry. Keep only one of them.`,
  'file.LIST': ({ line }) =>
    `Line ${line}: the file is a list of records or values, or has several JSON documents, which cannot be imported. Use one object of names and values, such as {"db/host": "db1"}.`,
  'file.PROFILE': ({ name }) =>
    `The file has Spring profiles, but does not determine which one to import. Choose one: ${name}.`,
  'file.UNKNOWN_PROFILE': ({ name }) => `The file has no such Spring profile. Choose one: ${name}.`,
  'file.NO_PROFILES': 'A profile was chosen, but the file has no Spring profiles.',
  'file.NOT_GBK': ({ line }) => `Line ${line} is not valid GBK. Choose Latin-1, or save the file as UTF-8.`,
  'file.NOT_UTF16': ({ line }) => `Line ${line} is not valid UTF-16. Save the file as UTF-8.`,
  'file.TAR': 'The file is a tar archive. Extract it and choose the directory, or repackage it as ZIP.',
  'file.BINARY': 'The file is binary, or UTF-16 text without a byte-order mark. Save text files as UTF-8.',
  'file.ALIAS_CYCLE': ({ line }) =>
    `Line ${line}: an alias refers to itself, which would create an infinite tree.`,
  'file.VERSION': 'Unknown export format version. The file may be from a newer version of Vivarium.',
  'file.EMPTY': 'The file contains no znodes. It is empty or contains only comments or hidden files.',
  'file.GZIP': 'The gzip file is corrupt.',
  'file.UNFILLED': ({ line, name }) =>
    `This looks like an unfilled template (line ${line}). Import the file that your deployment tool generates from it. To keep the placeholders as text, choose the format under “Read as”, or pass --format ${name}.`,
  'file.ZIP': 'The ZIP archive is corrupt or incomplete. Copy or create the archive again.',
  'file.ZIP_PASSWORD':
    'The ZIP archive is encrypted. Extract it with its password, then choose the directory.',
  'file.ZIP_OUTSIDE': ({ name }) =>
    `“${name}” points outside the archive. Recreate the archive with relative paths.`,
  'file.ZIP_RECORD': ({ name }) =>
    `“${name}” lists the znodes that the export left out, but it is corrupt or from a newer release. Restore the file, or upgrade Vivarium.`,
  'file.LFS': ({ name }) =>
    `${name === '' ? 'The file' : `“${name}”`} is a Git LFS pointer instead of the actual file. Run git lfs pull, and then import again.`,
  'file.ZIP_LINK': ({ name }) => `“${name}” is a link. Archive the actual files instead.`,
  'file.ZIP_METHOD': ({ name }) =>
    `“${name}” uses a compression method other than Deflate. Extract the archive, then choose the directory.`,
  'file.ZIP_SIZE': ({ name }) => `“${name}” is larger than the archive declares. Recreate the archive.`,
  'file.ZIP_ENTRY': ({ name }) => `“${name}” is corrupt in the archive. Copy or create the archive again.`,
  'cause.TAB': ({ line }) => `Line ${line} is indented with a tab. YAML requires spaces.`,
  'cause.TAB_IN_TEXT': ({ line }) => `Line ${line} has a tab inside quotes. JSON requires \\t.`,
  'cause.SPACE': ({ line }) =>
    `Line ${line} contains a special space character, such as a no-break space from a web page. Use a normal space.`,
  'cause.INI': ({ line }) =>
    `Line ${line} starts an INI or TOML section, which cannot be imported. Convert the sections to YAML or to /section/key=value lines.`,
  'cause.XML':
    'The file is XML, which cannot be imported as a tree. To store it as a value, choose the directory that contains it.',
  'cause.INDENTED_EXPORT':
    'This export has been pretty-printed, for example by jq. Each znode must be on one line. Run the file through jq -c, or use the original.',
  'cause.COMMANDS': ({ line }) =>
    `Line ${line} is a zkCli command. Run commands on the Shell page, or pipe the file into vivarium cli.`,
  'cause.ZKCLI_SCRIPT': ({ line }) =>
    `This is a shell script that runs zkCli commands (line ${line}). Run it in a terminal, or paste only its commands, such as create /app, on the Shell page.`,
  'cause.SCRIPT': ({ line }) =>
    `This is a shell script (line ${line}). To import its variables, keep only the name=value lines.`,
  'cause.ENV_LINE': ({ line }) =>
    `Line ${line} is not a valid line of a .env file. Write NAME=value, without spaces around “=”, and use only letters, digits and underscores in the name. ${AS_PROPERTIES}`,
  'cause.ENV_QUOTES': ({ line }) =>
    `Docker Compose and a shell read line ${line} differently. Put the whole value in single quotes, with one variable on each line. ${AS_PROPERTIES}`,
  'cause.ENV_EXPANSION': ({ line }) =>
    `Line ${line} has a “$” or a backtick that Docker Compose or a shell would expand. Write the actual value, or put it in single quotes to keep it as text. ${AS_PROPERTIES}`,
  'cause.ENV_ESCAPE': ({ line }) =>
    `Line ${line} has a backslash that Docker Compose and a shell read differently. In double quotes, write \\\\ for a backslash, and an actual line break instead of \\n. ${AS_PROPERTIES}`,
  'cause.ENV_UNCLOSED': ({ line }) => `The quote that begins in line ${line} is not closed. ${AS_PROPERTIES}`,
  'cause.NO_EQUALS': ({ line }) =>
    `Line ${line} is not in “name=value” format, unlike other lines. Correct the line, or choose the format yourself. ${AS_PROPERTIES}`,
  'cause.TEMPLATE': ({ line }) =>
    `This is an unfilled template (line ${line}). Import the file that your deployment tool generates from it.`,
  'cause.BARE_PLACEHOLDER': ({ line }) =>
    `This is an unfilled template (line ${line}). Import the file that your deployment tool generates from it, or quote the value to keep it as text.`,
  'cause.MARKDOWN':
    'This is a Markdown table. Copy its two columns from the rendered page, or write name=value lines.',
  'cause.BLOCKS': ({ line }) =>
    `Line ${line} starts a block in braces, as in HOCON or nginx, which cannot be imported as a tree. Convert it to YAML, or choose its directory to store it as a value.`,
  'cause.CSV':
    'This is comma- or semicolon-separated text, but a table needs a tab between the name and the value. Copy the two columns from a spreadsheet, or save them as a .tsv file.',
  'cause.CONFLICT': ({ line }) =>
    `Line ${line} is a Git conflict marker. Resolve the conflict, and then import again.`,
  'cause.FENCE': ({ line }) =>
    `Line ${line} is a Markdown code fence, possibly copied from a web page or chat. Delete the fences.`,
  'cause.COMMENT': ({ line }) => `Line ${line} has a comment, which JSON does not allow. Delete it.`,
  'cause.NOT_A_NUMBER': ({ line }) =>
    `Line ${line} has NaN or Infinity, which JSON does not allow. Put the value in double quotes.`,
  'cause.CURLY_QUOTES': ({ line }) => `Line ${line} has curly quotes. Use " instead.`,
  'cause.JSON_QUOTES': ({ line }) =>
    `Line ${line} has an unquoted key or string. JSON requires double quotes.`,
  'cause.WIDE_COLON': ({ line }) => `Line ${line} has a full-width colon. Use “:” followed by a space.`,
  'cause.WIDE_SIGN': ({ line }) => `Line ${line} has a full-width colon or comma. Use “:” or “,”.`,
  'cause.ESCAPE': ({ line }) =>
    `Line ${line} has an invalid escape sequence. Write a literal backslash as \\\\.`,
  'cause.COMMA': ({ line }) => `A comma is missing or a bracket does not match, at or before line ${line}.`,
  'cause.UNCLOSED': ({ line }) =>
    `A bracket or quote at or before line ${line} is not closed. The file may be truncated.`,
  'cause.AFTER_END': ({ line }) => `Unexpected content follows the JSON at line ${line}.`,
  'cause.INDENT': ({ line }) => `The indentation of line ${line} does not match the lines above it.`,
  'cause.MISFIT': ({ line }) =>
    `Line ${line} is invalid. Check its indentation and look for unclosed brackets or quotes.`,
  'cause.COLON': ({ line }) =>
    `Line ${line} is not in “key: value” format. Add a space after the colon, or start a heading with #.`,
  'cause.NESTED': ({ line }) =>
    `Line ${line} has a key inside a value. Quote values that contain a colon, and check the indentation of the next line.`,
  'cause.NO_KEY': ({ line }) => `Line ${line} is neither “key: value” nor “key=value”.`,
  'cause.ONE_COLUMN': ({ line }) =>
    `Line ${line} has only one column. Put a tab between the name and the value.`,
  'cause.TITLE': ({ line }) =>
    `Line ${line} looks like a title, because all other lines begin with a path. Delete it, or write its name as a path.`,
  'cause.THIRD_COLUMN': ({ line }) =>
    `Line ${line} has a third column. Keep only the name and value columns.`,
} satisfies Record<string, Message>;

type UploadTextKey = keyof typeof UPLOAD_TEXTS;
type UploadFault = Pick<Fault, 'code' | 'details'>;

export interface UploadCause {
  readonly key: UploadTextKey;
  readonly values: { readonly line: number; readonly name: string; readonly about: string };
}

/** Finds the text for the cause of a BAD_UPLOAD; null if there is none. */
export function uploadCause({ code, details = {} }: UploadFault): UploadCause | null {
  if (code !== 'BAD_UPLOAD') return null;
  const { kind, line = 1, cause, values = [] } = details;
  const keys = [`file.${kind}`, `${line === 0 ? 'entry' : 'finding'}.${kind}`];
  if (kind === 'SYNTAX') keys.unshift(`cause.${cause}`);
  const key = keys.find((each): each is UploadTextKey => Object.hasOwn(UPLOAD_TEXTS, each));
  return key === undefined ? null : { key, values: { line, name: values.join(', '), about: '/' } };
}

/** Says in English why a file was rejected; null if the error has no known cause. */
export function uploadMeaning(fault: UploadFault): string | null {
  // The page never gets this one, because it lets the server guess the encoding.
  if (fault.details?.kind === 'ENCODING')
    return `Line ${fault.details.line} is not UTF-8. Save the file as UTF-8, or set the encoding parameter.`;
  const cause = uploadCause(fault);
  if (cause === null) return null;
  const message: Message = UPLOAD_TEXTS[cause.key];
  return typeof message === 'string' ? message : message(cause.values);
}

/** Says in English what an import skips, ignores or converts. */
export function findingMeaning({ code, line, about, times }: ImportFinding): string {
  const key = [...(line === 0 ? [`entry.${code}`] : []), `finding.${code}`].find(
    (each): each is UploadTextKey => Object.hasOwn(UPLOAD_TEXTS, each),
  );
  const message: Message = key === undefined ? code : UPLOAD_TEXTS[key];
  return typeof message === 'string' ? message : message({ line, times, about: about ?? '' });
}
