import ms from 'ms';

/** The form of a duration, for a JSON schema. The unit is required, because `ms` reads a bare number as milliseconds. */
export const DURATION_PATTERN = String.raw`^(\d*\.?\d+)\s*([A-Za-z]+)$`;

/** Parses a number with its unit, such as `500ms`, `1.5 h` or `2 weeks`, as whole milliseconds; null for other text. */
export function parseDuration(text: string): number | null {
  const [, number, unit] = new RegExp(DURATION_PATTERN).exec(text.trim()) ?? [];
  if (number === undefined) return null;
  const durationMs: number | undefined = ms(`${number}${unit}` as ms.StringValue);
  return durationMs === undefined ? null : Math.round(durationMs);
}
