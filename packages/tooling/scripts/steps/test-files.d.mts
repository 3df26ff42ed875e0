export function testsIn(folder: string, pattern: RegExp): string[];
export function unitTests(pattern: RegExp): string[];
