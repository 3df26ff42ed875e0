/** Whether a tag locks writes. */
export function isProdTag(tag: string | null): boolean {
  return tag?.trim().toUpperCase() === 'PROD';
}
