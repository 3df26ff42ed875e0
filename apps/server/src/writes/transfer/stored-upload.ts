import { parseObject } from '@vivarium/base';
import { reportProblem } from '../../storage/files/data-file.ts';
import { readStored } from '../../storage/files/packed-lines.ts';
import { headOf, type UploadHead } from './upload-head.ts';

/**
 * Returns the header of a stored upload, after checking that all of its nodes follow. So an import of a damaged upload
 * is refused before its first write. Returns null if the upload is not converted yet.
 *
 * @throws NEWER_FORMAT, FILE_DAMAGED
 */
export async function checkedHead(path: string): Promise<UploadHead | null> {
  let head: UploadHead | null = null;
  let nodes = 0;
  for await (const { from, bytes } of readStored(path)) {
    // Only the head needs its text. The other lines have the same structure in Latin-1, which decodes much faster.
    const lines = bytes.toString(from === 0 ? 'utf8' : 'latin1').split('\n');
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

/** Like `checkedHead`, but reads only the header. */
export async function storedHead(path: string): Promise<UploadHead | null> {
  for await (const { bytes } of readStored(path))
    return headOf(path, bytes.toString('utf8', 0, bytes.indexOf('\n')));
  return null;
}
