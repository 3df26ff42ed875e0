/** Returns a time in UTC with milliseconds, such as `2027-01-10T06:58:02.914Z`. */
export const timeOf = (ms: number): string => new Date(ms).toISOString();
