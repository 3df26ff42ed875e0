import { findStatement } from './foreign-text.ts';
import { syntaxFault } from './syntax-fault.ts';

export const PROPERTIES_NAME = /\.properties(?:\.gz)?$/i;
export const SHELL_NAME = /\.(?:sh|bash|zsh|env)(?:\.gz)?$|(?:^|[/\\])\.env[\w.-]*$/i;
const ASSIGNED = /^[ \t]*(export[ \t]+)?(\w+)=/;
const BARE_EXPORT = /^[ \t]*export[ \t]+([A-Za-z_][\w \t]*)(?:;[ \t]*)?(?:#.*)?$/;
const QUOTED_OR_COMMENT = /\\.|'[^']*'|"(?:\\.|[^"\\])*"|\s#.*/g;
/** Each of these matches a line that does more than set one variable, once its quotes and comment are removed. */
const STATEMENTS = [
  /^\s*(?:export\s+)?\w+=.*(?:;|&&)\s*export\s/,
  /^\s*export\s+\w.*\s[A-Za-z_]\w*=/,
  /^\s*export\s+\w+=[^=;]*;\s*$/,
  /^\s*export\s+\w[\w\s]*\\$/,
];
const QUOTED_VALUE = /^\s*(?:export\s+)?[\w.-]+=(["'])/;

/**
 * Blanks the lines that export variables without assigning them. Java reads `export HOST` as a property, so they stay
 * in a properties file, and in any text that does not export a variable of its own.
 */
export function withoutBareExports(lines: readonly string[], name = ''): readonly string[] {
  if (PROPERTIES_NAME.test(name) || !lines.some((line) => BARE_EXPORT.test(line))) return lines;
  const assignments = lines.map((line) => ASSIGNED.exec(line));
  const assigned = new Set(assignments.map((match) => match?.[2]));
  const exported = lines.map((line, at) =>
    /^[^#]*\\$/.test(lines[at - 1] ?? '') ? undefined : BARE_EXPORT.exec(line)?.[1],
  );
  const isForShell =
    assignments.some((match) => match?.[1] !== undefined) ||
    exported.some((names) => names?.match(/\w+/g)?.some((each) => assigned.has(each)));
  return isForShell ? lines.map((line, at) => (exported[at] === undefined ? line : '')) : lines;
}

/**
 * Refuses a quoted value of several lines, which Java would read as further keys. If each of them is `name=value`, only
 * the file's name shows that they are one value.
 * @throws BAD_UPLOAD
 */
export function refuseOpenQuote(all: readonly string[], name: string): void {
  const isPartOfValue = (line: string): boolean => SHELL_NAME.test(name) || !/^\s*[^\s=]+\s*=/.test(line);
  const open = findStatement(all, (_, at) => linesOfOpenQuote(all, at).some(isPartOfValue));
  if (open >= 0) throw syntaxFault(open + 1, 'OPEN_QUOTE');
}

/** Refuses shell code that Java would read as a part of a value. @throws BAD_UPLOAD */
export function refuseStatements(all: readonly string[]): void {
  const several = findStatement(all, (line, at) => {
    const joined = line.endsWith('\\') ? line.slice(0, -1) + (all[at + 1] ?? '') : line;
    const codes = [line, joined].map((text) => text.replace(QUOTED_OR_COMMENT, ''));
    return STATEMENTS.some((pattern) => codes.some((code) => pattern.test(code)));
  });
  if (several >= 0) throw syntaxFault(several + 1, 'STATEMENTS');
}

/** Returns the lines of a quoted value that begins at a line and ends on a later one, without a backslash to join them. */
function linesOfOpenQuote(all: readonly string[], at: number): readonly string[] {
  const line = all[at] ?? '';
  const quote = QUOTED_VALUE.exec(line)?.[1];
  if (quote === undefined || line.endsWith('\\')) return [];
  const split = (text = ''): string[] => text.replace(/\\./g, '').split(quote);
  if (split(line).length > 2) return [];
  for (let next = at + 1; next < all.length; next += 1) {
    const [, after] = split(all[next]);
    if (after === undefined) continue;
    const isEnd = /^\s*(?:[#;]|$)/.test(after) && !QUOTED_VALUE.test(all[next] ?? '');
    return isEnd ? all.slice(at, next + 1) : [];
  }
  return [];
}
