import { isNewer, parseObject } from '@vivarium/base';
import { importFinding, importFormat } from '@vivarium/contract';
import Type, { type Static } from 'typebox';
import { fits } from '../../base/fits.ts';
import { reportProblem } from '../../storage/files/data-file.ts';
import { readOn } from '../../storage/files/whole-lines.ts';
import { UPLOAD_VERSION } from './upload-file.ts';

/** First line of a converted upload. Imports read only this format, whatever the format of the original file. */
const uploadHead = Type.Object({
  format: Type.Literal('vivarium-upload'),
  version: Type.Literal(UPLOAD_VERSION),
  source: importFormat,
  root: Type.String(),
  nodes: Type.Integer(),
  whole: Type.Boolean(),
  unreadable: Type.Integer(),
  notes: Type.Array(importFinding),
});
export type UploadHead = Static<typeof uploadHead>;

/**
 * Returns the header of a stored upload, after checking that all of its nodes follow. So an import of a damaged upload
 * is refused before its first write. Returns null if the upload is not converted yet.
 *
 * @throws NEWER_FORMAT, FILE_DAMAGED
 */
export async function checkedHead(path: string): Promise<UploadHead | null> {
  let head: UploadHead | null = null;
  let nodes = 0;
  for await (const { from, bytes } of readOn(path)) {
    const lines = bytes.toString('utf8').split('\n');
    if (from === 0) head = headOf(path, lines.shift() ?? '');
    if (head === null) return null;
    if (lines.pop() !== '') throw reportProblem(path, 'cut').refusal;
    for (const text of lines) {
      const line = parseObject(text);
      if (line === null) throw reportProblem(path, 'damaged').refusal;
      if ('path' in line && line.implied !== true) nodes += 1;
    }
  }
  if (head === null || nodes < head.nodes) throw reportProblem(path, 'cut').refusal;
  return head;
}

/**
 * Parses the first line of the stored upload at `path`; null if the upload is not converted yet.
 * @throws NEWER_FORMAT, FILE_DAMAGED
 */
function headOf(path: string, line: string): UploadHead | null {
  const head = parseObject(line);
  if (head !== null && head.format !== 'vivarium-upload') return null;
  if (fits(uploadHead, head)) return head;
  throw reportProblem(path, isNewer(head?.version, UPLOAD_VERSION) ? 'newer' : 'damaged').refusal;
}
