/** The sections of a vivarium.yaml. */
export const TEAM_SECTIONS = ['version', 'server', 'login', 'ensembles', 'access', 'alerts'] as const;

/** Top-level keys that are not reported as unknown when only `alerts` or `ensembles` is read from a file. */
export const SKIPPED_SECTIONS = [...TEAM_SECTIONS, 'audit'] as const;
