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
  chosen: 'selected manually',
  decoded: ({ size }) => `, ${size} decoded`,
  detect: 'Detect',
  'show.formatted': 'Show formatted',
  'show.decoded': 'Show content',
  'show.raw': 'Show unformatted',
  'show.hex': 'Show as hex',
  fields: 'Fields',
  readOnly: 'Znode data, read-only',
  cut: ({ shown, total }) => `Showing the first ${shown} of ${total}.`,
  large: 'Syntax highlighting is disabled for values over 256 KiB.',
  notJson: 'Not valid JSON.',
  notThis: ({ name }) =>
    `The data cannot be read as ${name}, so it is shown as hex. Choose another format, or add a decoding step.`,
  lossy: ({ name }) =>
    `Read-only: reversing the ${name} step would change bytes that you did not edit. Remove the step to edit its input.`,
  java: 'Read-only view of the classes and values in a serialized Java object. None of its code is executed.',
  'java.cut': 'This serialized Java object is truncated. The available part is shown.',
  'java.unreadable':
    'This serialized Java object can only be partly read without its classes, and the last values may be incorrect.',
  'java.long': 'This serialized Java object is too large to display in full. Only the beginning is shown.',
  'java.strings': 'Strings found in the data:',
  'failed.other': ({ name }) =>
    `The ${name} step failed because its input (shown below) uses a different encoding. Change or remove the step.`,
  'failed.cut': ({ name }) =>
    `The ${name} step failed because its input (shown below) is incomplete. The value may have been truncated when it was written.`,
  'failed.damaged': ({ name, detail }) =>
    `The ${name} step failed because its input (shown below) is corrupt: ${detail}.`,
  'failed.large': ({ name, limit }) =>
    `Read-only: the output of the ${name} step exceeds the ${limit} limit. Only the beginning is shown.`,
  integer: ({ bits, little }) =>
    `as a signed ${bits}-bit integer, big-endian as in Java (little-endian: ${little})`,
  'charset.ask': ({ name }) =>
    `The data is not UTF-8, and ${name} is only a guess. To edit the data, choose the encoding that displays correctly.`,
  'charset.use': ({ name, sample }) => `${name}: ${sample}`,
  'problem.syntax': ({ name, line, column, detail }) =>
    `The text is not valid ${name}: line ${line}, column ${column}.${detail ? ` ${detail}.` : ''}`,
  'problem.duplicate': ({ line, detail }) => `Duplicate key “${detail}” on line ${line}.`,
  'problem.escape': ({ line, detail }) =>
    `Java will reject “${detail}” on line ${line}: \\u must be followed by four hex digits. Use \\\\ for a backslash.`,
  'problem.noValue': ({ line, detail }) =>
    `Line ${line} has no “=”, so Java will read “${detail}” as a key with an empty value.`,
  'problem.marker': ({ line }) => `Line ${line} still contains a conflict marker.`,
  'problem.hexDigit': ({ line, column, detail }) =>
    `“${detail}” at line ${line}, column ${column} is not a hex digit.`,
  'problem.hexOdd': ({ line, column, detail }) =>
    `“${detail}” at line ${line}, column ${column} is an incomplete byte. Each byte needs two hex digits.`,
  'problem.character': ({ name, line, detail, code }) =>
    `The text cannot be saved: ${name} cannot encode “${detail}” (U+${code}, line ${line}).`,
  'problem.unwritable': ({ name }) => `The data cannot be saved: the ${name} step cannot encode it.`,
  'problem.show': 'Go to error',
  'syntax.unchecked': ({ name }) => `Could not validate the ${name}.`,
  'file.load': 'Load file…',
  'file.save': 'Download',
  'file.remove': 'Remove the file',
  'file.typed': 'Clear the data you entered first.',
  'file.chosen': ({ name, size }) => `Data from file ${name} (${plural(size, 'byte', 'bytes')})`,
  'file.large': ({ name, size, limit }) =>
    `Could not load ${name}: the file is ${formatInteger(size)} bytes, and Vivarium can write at most ${formatInteger(limit)}.`,
  'file.unreadable': ({ name }) => `Could not load ${name}: the browser was unable to read it.`,
  'file.same': ({ name }) => `The znode’s data is already identical to ${name}.`,
  'draft.first': 'Save or discard your changes first.',
  reverse: ({ steps }) => `The text will be re-encoded when you save: ${steps}.`,
  storeFormatted: 'Store formatted',
  layoutKept: 'Formatting will not be saved.',
  format: ({ name }) => `Format ${name}`,
  menu: 'Value actions',
  copy: 'Copy value',
  'copied.stored': 'Value copied as stored',
  'copied.decoded': 'Value copied as decoded text. Download it to get the stored bytes.',
  'copied.base64': 'Value copied as base64 because it is not UTF-8 text',
  maximise: 'Maximize',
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
    'Fields are read-only. Protobuf does not store field names or exact types, so the types shown are guesses.',
  'fields.named': 'Fields are read-only. Field names come from a built-in schema selected by path.',
} satisfies Catalogue;

export const useValueTexts = createTexts(en, async () => (await import('./zh.ts')).zh);
