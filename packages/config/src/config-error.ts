/**
 * Thrown for an unusable configuration. The message is one sentence for the operator: what is wrong, where,
 * and how to fix it.
 */
export class ConfigError extends Error {
  override readonly name = 'ConfigError';
}
