/**
 * Thrown for an unusable configuration. The message is one sentence for the operator: what is wrong, where,
 * and how to fix it.
 */
export class ConfigError extends Error {
  override readonly name = 'ConfigError';
}

/** The warning for an empty key or variable. */
export const VALUE_NEEDED = 'has no value: set a value or remove it';
export const NO_VALUE = 'has no value, so it has no effect: set a value or remove it';
