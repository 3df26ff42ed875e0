/** Returns the operating system. */
export function system(): NodeJS.Platform;
