/** The root folder of the repository. */
export const root: string;

/** Returns the operating system. */
export function system(): NodeJS.Platform;
