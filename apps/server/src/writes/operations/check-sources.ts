import { type ImportPlanBody, isFolderFormat } from '@vivarium/contract';
import { isWithin } from '@vivarium/jute';
import { apiError, badUpload, FaultError } from '../../base/faults.ts';
import type { UploadStore } from '../jobs/uploads.ts';
import { placeOfSource } from './import-sources.ts';
import { checkPrunable } from './prunable-upload.ts';

/**
 * Checks that the uploads of a request can be planned. If there are several, a fault without a subject is about the ID
 * of the upload that caused it.
 * @throws EXPORT_TRUNCATED, BAD_UPLOAD, PRUNE_…, ROOT_GUESSED
 */
export async function checkSources(
  uploads: UploadStore,
  body: ImportPlanBody,
  target: string,
): Promise<void> {
  const ids = [body.upload, ...(body.overrides ?? [])];
  if (body.prune === true && target === '/') throw apiError('PRUNE_ROOT');
  const heads = await Promise.all(ids.map((id) => uploads.head(id)));
  const hasOneRoot =
    new Set(heads.map(({ source, root }) => (isFolderFormat(source) ? null : root))).size === 1;
  for (const [index, head] of heads.entries()) {
    const id = ids[index] as string;
    try {
      if (!head.whole) throw apiError('EXPORT_TRUNCATED');
      // Each root would move to the target by itself, so the same path in two sources would name different znodes.
      const isMoved = !isFolderFormat(head.source) && head.root !== '/' && !isWithin(head.root, target);
      if (!hasOneRoot && isMoved && ![undefined, body.confirmRoot].includes(head.guessedRoot))
        throw apiError('ROOT_GUESSED', { about: head.root, details: { root: head.root } });
      // An environment may have nothing to override.
      const nodes = index === 0 ? head.nodes : Math.max(1, head.nodes);
      if (body.prune === true)
        checkPrunable({ ...head, nodes }, placeOfSource(head, target, ids.length), body.confirmRoot);
      // An earlier source's value would be written in place of the entry that cannot be read.
      const [failure] = index === 0 ? [] : await uploads.failures(id);
      if (failure !== undefined) throw badUpload(failure.code, { line: failure.line });
    } catch (error) {
      if (!(error instanceof FaultError) || ids.length === 1) throw error;
      throw new FaultError({ about: id, ...error.fault, details: { ...error.fault.details, upload: id } });
    }
  }
}
