/** Fields of a JSON object whose shape is not checked yet. */
export type JsonObject = Readonly<Record<string, unknown>>;

/** Parses a JSON object or array. Returns null for any other text. */
export function parseObject(text: string): JsonObject | null {
  try {
    const value: unknown = JSON.parse(text);
    return typeof value === 'object' ? (value as JsonObject | null) : null;
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
    return null;
  }
}

/** Whether a stored format version is higher than the one that this release writes. */
export function isNewer(version: unknown, known: number): boolean {
  return typeof version === 'number' && version > known;
}
