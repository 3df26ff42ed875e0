import type { Fault } from './fault.ts';
import type { FaultText } from './fault-text.ts';

/** The limits that the error TOO_LARGE names. The `values` in its details replace `{1}` and `{2}`. */
export const LIMIT_TEXTS = {
  DATA_BYTES: {
    meaning:
      'The data is too large. Together with its path and ACL, it must fit within jute.maxbuffer (1,048,575 bytes by default). Vivarium writes at most 32 MiB.',
    next: 'Store large values elsewhere and keep a reference here, or raise jute.maxbuffer on every member and client.',
  },
  TRANSACTION: {
    meaning:
      'These changes must be saved in one transaction, but the new values, or the old values needed for undo, exceed jute.maxbuffer in total.',
    next: 'Save fewer values at a time.',
  },
  PATH_DEPTH: {
    meaning: 'Paths and nesting in files are limited to 512 levels.',
    next: 'Use fewer levels.',
  },
  PATH_BYTES: {
    meaning: 'The path is too long. The limit is 8,192 bytes in UTF-8.',
    next: 'Use shorter names.',
  },
  ACL_ENTRIES: {
    meaning: 'An ACL is limited to 100 entries.',
    next: 'Remove entries, or combine addresses into a range.',
  },
  FIELD_LENGTH: {
    meaning: '“{1}” is limited to {2} characters.',
    next: 'Shorten it.',
  },
  FIELD_ITEMS: {
    meaning: '“{1}” is limited to {2} entries.',
    next: 'Remove some entries.',
  },
  REQUEST: {
    meaning: 'This request is limited to {1} bytes.',
    next: 'Shorten what you entered.',
  },
  ADDRESS: {
    meaning: 'A request’s URL and headers are limited to 64 KiB in total.',
    next: 'If the path is that long, use zkCli. Otherwise, clear this site’s cookies.',
  },
  UPLOAD: {
    meaning: 'Files are limited to 256 MiB, both compressed and uncompressed.',
    next: 'Import one subtree at a time.',
  },
  EXPANDED: {
    meaning:
      'The paths and values in a file are limited to 256 MiB in total. A value counts again each time an alias repeats it.',
    next: 'Import one subtree at a time, or use fewer aliases.',
  },
  ARCHIVE_ENTRIES: {
    meaning: 'A directory or ZIP archive is limited to 50,000 files and directories.',
    next: 'Import one subdirectory at a time.',
  },
  ZIP_EXPORT: {
    meaning: 'A ZIP archive is limited to 50,000 files and directories, and 256 MiB in total.',
    next: 'Export a smaller subtree, or export it as JSON lines.',
  },
  LINE: {
    meaning: 'Line {1} is too long. Lines in an export are limited to 64 MiB.',
    next: 'Remove that line.',
  },
  LIST: {
    meaning:
      'The list at line {1} is too large. A list is stored in one znode, so it is limited to 1,048,575 bytes.',
    next: 'Remove the list or split it across several keys.',
  },
  YAML_BYTES: {
    meaning: 'YAML files are limited to 4 MiB.',
    next: 'Split the file, or convert it to JSON.',
  },
  YAML_VALUES: {
    meaning: 'YAML files are limited to 200,000 values. A value counts again each time an alias repeats it.',
    next: 'Split the file, or convert it to JSON.',
  },
  MEMORY: {
    meaning: 'Reading the file requires more memory than the {1} MiB heap allows.',
    next: 'Import one subtree at a time, or raise `--max-old-space-size` in NODE_OPTIONS.',
  },
  TIME: {
    meaning: 'Reading the file took longer than the 10-minute limit.',
    next: 'Import one subtree at a time.',
  },
} as const satisfies Record<string, FaultText>;

export type Limit = keyof typeof LIMIT_TEXTS;

/** Returns the text for the limit that an error names, in the language of `texts`; null if it names none. */
export function limitText(
  texts: Readonly<Record<Limit, FaultText>>,
  { code, details: { kind = '', values = [] } = {} }: Pick<Fault, 'code' | 'details'>,
): FaultText | null {
  if (code !== 'TOO_LARGE' || !Object.hasOwn(texts, kind)) return null;
  const { meaning, next } = texts[kind as Limit];
  const word = (_: string, at: string): string =>
    (values[Number(at) - 1] ?? '').replace(/^\d+$/, (digits) => Number(digits).toLocaleString('en'));
  return { meaning: meaning.replace(/\{(\d)\}/g, word), next };
}
