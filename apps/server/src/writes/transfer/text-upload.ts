import { cleanText } from './clean-text.ts';
import { detectFormat, START_BYTES } from './detect-format.ts';
import { readUnknownText } from './guess-format.ts';
import type { ImportSink } from './import-sink.ts';
import { type LegacyEncoding, sampleOf } from './legacy-encoding.ts';
import { withoutConflict } from './merge-conflict.ts';
import type { FormatReader, UploadChoice } from './parsed-node.ts';
import { checkPlaceholders } from './placeholders.ts';
import { readerFor } from './readers.ts';
import type { Reading } from './upload-head.ts';
import { wholeText } from './whole-text.ts';

/** Reads an upload that is not an archive. @throws BAD_UPLOAD, TOO_LARGE, NotUtf8 */
export async function readTextUpload(
  from: string,
  intake: ImportSink,
  choice: UploadChoice,
  encoding: LegacyEncoding | null,
): Promise<Reading> {
  let reader: FormatReader | null = null;
  let start: Buffer[] = [];
  let otherFormat: Reading['otherFormat'];
  let sample: string | null = null;
  let startText = '';
  const begin = (): FormatReader => {
    const text = Buffer.concat(start);
    start = [];
    startText = text.toString('utf8');
    const format = detectFormat(startText, choice);
    const chosen =
      format === null
        ? wholeText((whole) => {
            otherFormat = readUnknownText(whole, intake, choice);
          })
        : readerFor(format, intake, choice);
    chosen.write(text);
    return chosen;
  };
  for await (const piece of withoutConflict(cleanText(from, encoding))) {
    if (encoding !== null) sample ??= sampleOf(piece.toString('utf8'));
    if (reader === null) {
      start.push(piece);
      if (start.reduce((sum, { length }) => sum + length, 0) >= START_BYTES) reader = begin();
    } else reader.write(piece);
  }
  (reader ?? begin()).end();
  noteInvisibleNames(intake);
  checkPlaceholders(startText, intake, choice.name ?? '', (choice.format ?? otherFormat) !== undefined);
  intake.flush();
  return {
    isRelative: intake.isRelative,
    ...(intake.profile && { profile: intake.profile }),
    ...(otherFormat && { otherFormat }),
    ...(encoding && { encoding: { name: encoding, sample: sample ?? '' } }),
  };
}

/** An export states the names that exist, but in other text an invisible character is rarely meant. */
function noteInvisibleNames(intake: ImportSink): void {
  if (intake.format === 'vivarium' || intake.format === 'zkui') return;
  for (const { path, line } of intake.slices.values())
    if (/\p{Default_Ignorable_Code_Point}/u.test(path)) intake.found('INVISIBLE', line);
}
