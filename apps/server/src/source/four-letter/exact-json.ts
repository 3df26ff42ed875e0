/** Matches JSON strings, so that digits inside them are left alone, and integers that may not fit in a double. */
const TEXT_OR_LONG = /"(?:[^"\\]|\\.)*"|-?\b\d{16,19}\b(?![.eE])/g;

/**
 * Parses a JSON object, keeping integers of 16 or more digits as strings so that session ids lose no precision. Returns
 * null if the text is not an object.
 */
export function parseExactJson(text: string): Readonly<Record<string, unknown>> | null {
  try {
    const exact = text.replace(TEXT_OR_LONG, (token) => (token.startsWith('"') ? token : `"${token}"`));
    const value: unknown = JSON.parse(exact);
    return typeof value === 'object' && value !== null && !Array.isArray(value)
      ? (value as Record<string, unknown>)
      : null;
  } catch (error) {
    // A string of many megabytes overflows the stack of the regular expression.
    if (error instanceof SyntaxError || error instanceof RangeError) return null;
    throw error;
  }
}
