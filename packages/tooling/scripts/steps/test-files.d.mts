export function testsIn(folder: string, pattern: RegExp): string[];
export function unitTests<Patterns extends RegExp[]>(
  ...patterns: Patterns
): { [At in keyof Patterns]: string[] };
