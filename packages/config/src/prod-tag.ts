import { editDistance } from './edit-distance.ts';

/** Whether a tag locks writes. */
export function isProdTag(tag: string | null): boolean {
  return tag?.trim().toUpperCase() === 'PROD';
}

/** Returns the warning for a tag that was probably meant to lock writes, and does not; otherwise null. */
export function tagWarning(tag: string | null): string | null {
  if (tag === null || isProdTag(tag)) return null;
  const plain = tag.normalize('NFKC').toLowerCase();
  if (/\b(?:pre|non?)[-_ ]|[预非准]/.test(plain)) return null;
  const words = [plain, ...plain.split(/[^a-z]+/)];
  const isSimilar = words.some((word) =>
    ['prod', 'production'].some((meant) => editDistance(word, meant) <= 1),
  );
  return isSimilar || /生产|线上|正式/.test(plain) ? `the tag ${tag} does not lock writes: use PROD` : null;
}
