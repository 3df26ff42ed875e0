export const INTEROP_STAGES: readonly { arguments(): readonly string[] }[];
