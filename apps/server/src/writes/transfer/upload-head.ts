import { isNewer, parseObject } from '@vivarium/base';
import { importFinding, importFormat } from '@vivarium/contract';
import Type, { type Static } from 'typebox';
import { matchesSchema } from '../../base/matches-schema.ts';
import { reportProblem } from '../../storage/files/data-file.ts';

const VERSION = 1;

/** First line of a converted upload. Imports read only this format, whatever the format of the original file. */
const uploadHead = Type.Object({
  format: Type.Literal('vivarium-upload'),
  version: Type.Literal(VERSION),
  source: importFormat,
  root: Type.String(),
  nodes: Type.Integer(),
  whole: Type.Boolean(),
  unreadable: Type.Integer(),
  notes: Type.Array(importFinding),
});
export type UploadHead = Static<typeof uploadHead>;

/**
 * Parses the first line of the stored upload at `path`; null if the upload is not converted yet.
 * @throws NEWER_FORMAT, FILE_DAMAGED
 */
export function headOf(path: string, line: string): UploadHead | null {
  const head = parseObject(line);
  if (head !== null && head.format !== 'vivarium-upload') return null;
  if (matchesSchema(uploadHead, head)) return head;
  throw reportProblem(path, isNewer(head?.version, VERSION) ? 'newer' : 'damaged').refusal;
}
