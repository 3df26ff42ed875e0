import type { Catalogue } from '../../../../shared/i18n/message.ts';
import { formatInteger, plural } from '../../../../shared/i18n/plural.ts';
import { createTexts } from '../../../../shared/i18n/texts.ts';
import { en as dataTexts } from '../../../../shared/values/en.ts';

export const en = {
  ...dataTexts,
  null: 'no data (null)',
  empty: 'empty',
  stored: 'Stored',
  step: ({ n }) => `Decoding step ${n}`,
  add: 'Add a decoding step',
  remove: 'Remove this step',
  viewAs: 'View as',
  detected: 'detected',
  chosen: 'chosen by you',
  decoded: ({ size }) => `, ${size} decoded`,
  detect: 'Detect',
  'show.formatted': 'Show formatted',
  'show.decoded': 'Show content',
  'show.raw': 'Show unformatted',
  'show.hex': 'Show as hex',
  fields: 'Fields',
  readOnly: 'Data of the node, read-only',
  cut: ({ shown, total }) => `First ${shown} of ${total} shown.`,
  large: 'Over 256 KiB: shown without syntax highlighting.',
  notJson: 'Not valid JSON.',
  notThis: ({ name }) =>
    `The data cannot be read as ${name}, so it is shown as hex. Choose another format, or add a decoding step.`,
  lossy: ({ name }) =>
    `Read-only: reversing the step ${name} would change bytes that you did not edit. Remove that step to edit its input.`,
  java: 'The classes and values of a serialized Java object, read-only. None of its code is run.',
  'java.cut': 'This serialized Java object ends too early. The part that exists is shown.',
  'java.unreadable':
    'Only a part of this serialized Java object can be read without its classes, and the last values may be wrong.',
  'java.long': 'This serialized Java object is too long. Its beginning is shown.',
  'java.strings': 'Strings in its bytes:',
  'failed.other': ({ name }) =>
    `The step ${name} failed: its input, shown below, is in another encoding. Change or remove the step.`,
  'failed.cut': ({ name }) =>
    `The step ${name} failed: its input, shown below, ends too early. The value may have been cut when it was written.`,
  'failed.damaged': ({ name, detail }) =>
    `The step ${name} failed: its input, shown below, is damaged (${detail}).`,
  'failed.large': ({ name, limit }) =>
    `Read-only: the step ${name} unpacks to more than the limit of ${limit}. The beginning is shown.`,
  integer: ({ bits, little }) =>
    `as a signed ${bits}-bit integer, big-endian as in Java (little-endian: ${little})`,
  'charset.ask': ({ name }) =>
    `The data is not UTF-8, and ${name} is only a guess. To edit it, choose the encoding that reads correctly.`,
  'charset.use': ({ name, sample }) => `${name}: ${sample}`,
  'problem.syntax': ({ name, line, column, detail }) =>
    `The text is not valid ${name}: line ${line}, column ${column}.${detail ? ` ${detail}.` : ''}`,
  'problem.duplicate': ({ line, detail }) => `Line ${line} repeats the key “${detail}”.`,
  'problem.escape': ({ line, detail }) =>
    `Java refuses “${detail}” in line ${line}: \\u needs four hex digits. Write \\\\ for a backslash.`,
  'problem.noValue': ({ line, detail }) =>
    `Line ${line} has no “=”, so Java reads “${detail}” as a key with an empty value.`,
  'problem.marker': ({ line }) => `Line ${line} still has the marker of a conflict.`,
  'problem.hexDigit': ({ line, column, detail }) =>
    `“${detail}” in line ${line}, column ${column} is not a hex digit.`,
  'problem.hexOdd': ({ line, column, detail }) =>
    `“${detail}” in line ${line}, column ${column} is half a byte: each byte needs two digits.`,
  'problem.character': ({ name, line, detail, code }) =>
    `The text cannot be saved: ${name} has no character “${detail}” (U+${code}, line ${line}).`,
  'problem.unwritable': ({ name }) => `The data cannot be saved: the step ${name} cannot encode it.`,
  'problem.show': 'Go there',
  'syntax.unchecked': ({ name }) => `The ${name} could not be checked.`,
  'file.load': 'Load file…',
  'file.save': 'Download',
  'file.remove': 'Remove the file',
  'file.typed': 'Clear the typed data first.',
  'file.chosen': ({ name, size }) => `Data: the file ${name}, ${plural(size, 'byte', 'bytes')}`,
  'file.large': ({ name, size, limit }) =>
    `${name} was not loaded: it has ${formatInteger(size)} bytes, and Vivarium writes at most ${formatInteger(limit)}.`,
  'file.unreadable': ({ name }) => `${name} was not loaded: the browser could not read it.`,
  'file.same': ({ name }) => `The znode already has exactly the content of ${name}.`,
  'draft.first': 'Save or discard your changes first.',
  reverse: ({ steps }) => `Saving encodes the text again: ${steps}.`,
  storeFormatted: 'Store formatted',
  layoutKept: 'The formatting is not stored.',
  format: ({ name }) => `Format ${name}`,
  menu: 'Actions on the value',
  copy: 'Copy value',
  'copied.stored': 'Value copied as it is stored',
  'copied.decoded': 'Value copied as decoded text. For the stored bytes, download it.',
  'copied.base64': 'Value copied as base64, because it is not UTF-8 text',
  maximise: 'Maximise',
  'search.Find': 'Find',
  'search.Replace': 'Replace with',
  'search.next': 'Next',
  'search.previous': 'Previous',
  'search.all': 'Select all',
  'search.match case': 'Match case',
  'search.regexp': 'Regular expression',
  'search.by word': 'Whole words',
  'search.replace': 'Replace',
  'search.replace all': 'Replace all',
  'search.close': 'Close',
  foldAll: 'Fold or unfold all',
  entries: ({ n }) => plural(n, 'entry', 'entries'),
  'draft.elsewhere': 'You have unsaved changes that this view cannot show.',
  'draft.go': 'Show my changes',
  message: 'Protobuf message',
  noSchema: 'without a schema',
  guess: 'guessed',
  localTime: ({ time }) => `${time}, local time`,
  'column.field': 'Field',
  'column.number': 'No.',
  'column.type': 'Type',
  'column.value': 'Value',
  'column.bytes': 'Bytes',
  'fields.cut': ({ n }) => `Only the first ${n} fields are shown.`,
  'fields.guessed':
    'Fields are read-only. Protobuf stores neither names nor exact types, so the types are guesses.',
  'fields.named': 'Fields are read-only. The names come from a built-in schema, chosen by the path.',
} satisfies Catalogue;

export const useValueTexts = createTexts(en, async () => (await import('./zh.ts')).zh);
