import type { Fault } from './fault.ts';
import type { FaultText } from './fault-text.ts';

/**
 * The limits that the error TOO_LARGE names. Its `about` is the name of the limit, followed by the words that replace
 * `{1}` and `{2}`, such as `FIELD_LENGTH guard.reason 500`.
 */
export const LIMIT_TEXTS = {
  DATA_BYTES: {
    meaning:
      'The data is too large. With its path and ACL, it must fit jute.maxbuffer, which is 1,048,575 bytes by default. Vivarium writes at most 32 MiB.',
    next: 'Store large values elsewhere and keep a reference here, or raise jute.maxbuffer on every member and client.',
  },
  TRANSACTION: {
    meaning:
      'These changes are saved in one transaction. Together, the new values, or the old ones needed to undo them, exceed jute.maxbuffer.',
    next: 'Save fewer values at a time.',
  },
  PATH_DEPTH: {
    meaning: 'A path, or the nesting in a file, may have at most 512 levels.',
    next: 'Use fewer levels.',
  },
  PATH_BYTES: {
    meaning: 'The path is too long. With all its names it may have at most 8,192 bytes in UTF-8.',
    next: 'Use shorter names.',
  },
  ACL_ENTRIES: {
    meaning: 'An ACL may have at most 100 entries.',
    next: 'Remove entries, or combine addresses into a range.',
  },
  FIELD_LENGTH: {
    meaning: '“{1}” may have at most {2} characters.',
    next: 'Shorten it.',
  },
  FIELD_ITEMS: {
    meaning: '“{1}” may have at most {2} entries.',
    next: 'Remove some.',
  },
  REQUEST: {
    meaning: 'This request may have at most {1} bytes.',
    next: 'Shorten what you entered.',
  },
  ADDRESS: {
    meaning: 'The address and the headers of a request may have at most 64 KiB together.',
    next: 'If the path is that long, use zkCli. Otherwise delete the cookies of this site.',
  },
  UPLOAD: {
    meaning: 'A file may have at most 256 MiB, before and after unpacking.',
    next: 'Import one subtree at a time.',
  },
  EXPANDED: {
    meaning:
      'The paths and values of a file may have at most 256 MiB together. A value counts again each time that an alias repeats it.',
    next: 'Import one subtree at a time, or use fewer aliases.',
  },
  ARCHIVE_ENTRIES: {
    meaning: 'A folder or ZIP archive may have at most 50,000 files and folders.',
    next: 'Import one subfolder at a time.',
  },
  ZIP_EXPORT: {
    meaning: 'A ZIP archive may have at most 50,000 files and folders, with 256 MiB together.',
    next: 'Export a smaller subtree, or export it as JSON lines.',
  },
  LINE: {
    meaning: 'Line {1} is too long. A line of an export may have at most 64 MiB.',
    next: 'Remove that line.',
  },
  LIST: {
    meaning:
      'The list at line {1} is too large. As the data of one znode, a list may have at most 1,048,575 bytes.',
    next: 'Remove the list, or split it over several keys.',
  },
  YAML_BYTES: {
    meaning: 'A YAML file may have at most 4 MiB.',
    next: 'Split the file, or convert it to JSON.',
  },
  YAML_VALUES: {
    meaning:
      'A YAML file may have at most 200,000 values. A value counts again each time that an alias repeats it.',
    next: 'Split the file, or convert it to JSON.',
  },
  MEMORY: {
    meaning: 'Reading the file needs more memory than the heap of {1} MiB.',
    next: 'Import one subtree at a time, or raise `--max-old-space-size` in NODE_OPTIONS.',
  },
  TIME: {
    meaning: 'Reading a file may take at most 10 minutes.',
    next: 'Import one subtree at a time.',
  },
} as const satisfies Record<string, FaultText>;

export type Limit = keyof typeof LIMIT_TEXTS;

/** Returns the text for the limit that an error names, in the language of `texts`; null if it names none. */
export function limitText(
  texts: Readonly<Record<Limit, FaultText>>,
  { code, about = '' }: Pick<Fault, 'code' | 'about'>,
): FaultText | null {
  const words = about.split(' ');
  const [name = ''] = words;
  if (code !== 'TOO_LARGE' || !Object.hasOwn(texts, name)) return null;
  const { meaning, next } = texts[name as Limit];
  const word = (_: string, at: string): string =>
    (words[Number(at)] ?? '').replace(/^\d+$/, (digits) => Number(digits).toLocaleString('en'));
  return { meaning: meaning.replace(/\{(\d)\}/g, word), next };
}
