/** The sections of a vivarium.yaml. */
export const TEAM_SECTIONS = ['version', 'server', 'login', 'ensembles', 'access', 'alerts'] as const;

/**
 * Top-level keys of the configuration file. Code that reads only `alerts:` or `ensembles:` skips these keys instead of
 * reporting them as unknown.
 */
export const SKIPPED_SECTIONS = [...TEAM_SECTIONS, 'audit'] as const;
