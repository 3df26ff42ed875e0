import type { PlanWarning } from '@vivarium/contract';
import { checkValue, findConflictMarker } from '@vivarium/values';

const LESS_THAN = 0x3c;
const GREATER_THAN = 0x3e;

/**
 * Checks the syntax of a planned value.
 * @param before null for a new znode. A `masked` value is not read, and counts as valid.
 */
export async function syntaxWarningOf(
  path: string,
  before: Uint8Array | null | 'masked',
  after: Uint8Array | null,
): Promise<PlanWarning[]> {
  if (hasMarker(after) && (before === 'masked' || !hasMarker(before))) return ['conflictMarker'];
  const checked = after === null ? null : checkValue(path, before, after);
  const found = checked instanceof Promise ? await checked : checked;
  if (found === null) return [];
  if (!before?.length) return ['badSyntax'];
  return [found.language === 'json' ? 'breaksJson' : 'breaksSyntax'];
}

function hasMarker(data: Uint8Array | null): boolean {
  if (data === null) return false;
  const bytes = Buffer.from(data.buffer, data.byteOffset, data.length);
  if (!bytes.includes(LESS_THAN) && !bytes.includes(GREATER_THAN)) return false;
  return findConflictMarker(bytes.toString('latin1')) >= 0;
}
