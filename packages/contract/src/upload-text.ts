import type { Fault } from './fault.ts';

type Values = Readonly<Record<string, string | number>>;
type Message = string | ((values: Values) => string);

/**
 * Why an import rejects a line (`finding`), a file in an archive (`entry`) or a whole file (`file`, and `cause` for
 * syntax errors). The API and the page share these texts.
 */
export const UPLOAD_TEXTS = {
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
  'finding.DATA_BYTES': ({ line }) =>
    `Line ${line}: the value is too large for jute.maxbuffer, or above 32 MiB`,
  'finding.PATH_BYTES': ({ line }) => `Line ${line}: the path has more than 8,192 bytes`,
  'finding.NAME': ({ line, about }) =>
    `Line ${line}: the key${about === '/' ? '' : ` “${about}”`} cannot be a znode’s name; a name is not empty, “.” or “..”, and has no control character or emoji`,
  'finding.SPACE': ({ line }) =>
    `Line ${line}: the key begins or ends with a special space, as copied from web pages; use a normal space`,
  'entry.PATH': 'Not a valid name for a znode; a name has no control character or emoji',
  'entry.REPEATED': 'The archive has this znode twice; the first file is used',
  'entry.PARENT': 'Skipped because a znode above this one was skipped',
  'entry.DATA_BYTES': 'The file is too large for jute.maxbuffer, or above 32 MiB',
  'entry.PATH_BYTES': 'The path has more than 8,192 bytes',
  'file.SYNTAX': ({ line }) => `The file has an unknown format, or is damaged at line ${line}.`,
  'file.FIELD': ({ line }) => `A field is missing or wrong at line ${line}.`,
  'file.LIST': ({ line }) =>
    `Line ${line}: the items of a JSON or YAML list have no names, so they cannot become znodes.`,
  'file.NOT_GBK': ({ line }) => `Line ${line} is not GBK. Choose Latin-1, or save the file as UTF-8.`,
  'file.TAR': 'The file is a tar archive. Unpack it and choose the folder, or pack it as ZIP.',
  'file.BINARY': 'The file is not text.',
  'file.ALIAS_CYCLE': ({ line }) => `Line ${line}: an alias contains itself, so the tree would have no end.`,
  'file.VERSION': 'Unknown version of the export format. A newer Vivarium may have written it.',
  'file.EMPTY': 'The file holds no znodes: it is empty, or has only comments or hidden files.',
  'file.GZIP': 'The gzip file is damaged.',
  'file.ZIP': 'The ZIP archive is damaged or incomplete. Copy or pack it again.',
  'file.ZIP_PASSWORD': 'The ZIP archive is encrypted. Unpack it with its password, and choose the folder.',
  'file.ZIP_OUTSIDE': ({ name }) =>
    `“${name}” points outside the archive’s folder. Pack it again with relative paths.`,
  'file.ZIP_LINK': ({ name }) => `“${name}” is a link. Pack the files themselves.`,
  'file.ZIP_METHOD': ({ name }) =>
    `“${name}” is compressed with another method than Deflate. Unpack the archive, and choose the folder.`,
  'file.ZIP_SIZE': ({ name }) => `“${name}” unpacks to more than the archive declares. Pack it again.`,
  'file.ZIP_ENTRY': ({ name }) => `“${name}” is damaged in the archive. Copy or pack it again.`,
  'cause.TAB': ({ line }) => `A tab indents line ${line}. YAML needs spaces.`,
  'cause.TAB_IN_TEXT': ({ line }) => `Line ${line} has a tab inside quotes. JSON needs \\t.`,
  'cause.SPACE': ({ line }) =>
    `Line ${line} has a special space, such as the no-break space of web pages. Use a normal space.`,
  'cause.INI': ({ line }) =>
    `Line ${line} begins a section, as in an INI or TOML file. These cannot be imported. Write the sections as YAML, or as lines of /section/key=value.`,
  'cause.XML':
    'The file is XML, which cannot be imported as a tree. To store it as a value, choose the folder that contains it.',
  'cause.INDENTED_EXPORT':
    'This export has been indented, as jq does. It needs each znode on one line: pass it through jq -c, or use the original file.',
  'cause.COMMANDS': ({ line }) =>
    `Line ${line} is a zkCli command. Run commands on the page Shell, or pipe the file into vivarium cli.`,
  'cause.FENCE': ({ line }) =>
    `Line ${line} is a Markdown fence, as copied from a web page or a chat. Delete the fences.`,
  'cause.COMMENT': ({ line }) => `Line ${line} has a comment, which JSON does not allow. Delete it.`,
  'cause.NOT_A_NUMBER': ({ line }) =>
    `Line ${line} has NaN or Infinity, which JSON does not allow. Put the value in double quotes.`,
  'cause.CURLY_QUOTES': ({ line }) => `Line ${line} has typographic quotes. Write " instead.`,
  'cause.JSON_QUOTES': ({ line }) =>
    `Line ${line} has a key or text without double quotes, which JSON needs.`,
  'cause.WIDE_COLON': ({ line }) => `Line ${line} has a full-width colon. Write “:” and a space.`,
  'cause.WIDE_SIGN': ({ line }) => `Line ${line} has a full-width colon or comma. Write “:” or “,”.`,
  'cause.ESCAPE': ({ line }) =>
    `Line ${line} has a backslash that begins no valid escape. Write a backslash as \\\\.`,
  'cause.COMMA': ({ line }) => `A comma is missing or a bracket does not match, at or before line ${line}.`,
  'cause.UNCLOSED': ({ line }) =>
    `A bracket or quote at or before line ${line} is not closed. The file may be truncated.`,
  'cause.AFTER_END': ({ line }) => `The JSON has ended, but more follows at line ${line}.`,
  'cause.INDENT': ({ line }) => `The indentation of line ${line} differs from that of the lines above it.`,
  'cause.MISFIT': ({ line }) =>
    `Line ${line} does not fit: check its indentation, and that brackets and quotes are closed.`,
  'cause.COLON': ({ line }) =>
    `Line ${line} is not “key: value”. A colon needs a space after it, and a title needs # before it.`,
  'cause.NESTED': ({ line }) =>
    `Line ${line} has a key inside a value. Put a value with a colon in quotes, and check the indentation of the next line.`,
  'cause.NO_KEY': ({ line }) => `Line ${line} is neither “key: value” nor “key=value”.`,
} satisfies Record<string, Message>;

type UploadTextKey = keyof typeof UPLOAD_TEXTS;
type UploadFault = Pick<Fault, 'code' | 'about'>;

export interface UploadCause {
  readonly key: UploadTextKey;
  readonly values: { readonly line: string; readonly name: string; readonly about: string };
}

/** Finds the text for the cause in the `about` of a BAD_UPLOAD; null if there is none. */
export function uploadCause({ code, about }: UploadFault): UploadCause | null {
  if (code !== 'BAD_UPLOAD' || about === undefined) return null;
  const [kind = '', line = '1', cause] = about.split(' ');
  const keys = [`file.${kind}`, `${line === '0' ? 'entry' : 'finding'}.${kind}`];
  if (kind === 'SYNTAX') keys.unshift(`cause.${cause}`);
  const key = keys.find((each): each is UploadTextKey => Object.hasOwn(UPLOAD_TEXTS, each));
  return key === undefined ? null : { key, values: { line, name: about.slice(kind.length + 1), about: '/' } };
}

/** Says in English why a file was rejected; null if the error has no known cause. */
export function uploadMeaning(fault: UploadFault): string | null {
  // The page never gets this one, because it lets the server guess the encoding.
  const [kind, line] = fault.about?.split(' ') ?? [];
  if (fault.code === 'BAD_UPLOAD' && kind === 'ENCODING')
    return `Line ${line} is not UTF-8. Save the file as UTF-8, or set the encoding parameter.`;
  const cause = uploadCause(fault);
  if (cause === null) return null;
  const message: Message = UPLOAD_TEXTS[cause.key];
  return typeof message === 'string' ? message : message(cause.values);
}
