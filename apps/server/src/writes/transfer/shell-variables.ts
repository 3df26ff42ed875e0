import { findStatement } from './foreign-text.ts';
import { syntaxFault, UNMEANT_ESCAPE } from './syntax-fault.ts';

export const PROPERTIES_NAME = /\.properties(?:\.gz)?$/i;
export const SHELL_NAME =
  /\.(?:sh|bash|zsh|env|envrc)(?:\.gz)?$|(?:^|[/\\])\.env\.(?!ya?ml|json|properties)[\w.-]+$/i;
const ASSIGNED = /^[ \t]*(export[ \t]+)?(\w+)=/;
const BARE_EXPORT = /^[ \t]*export[ \t]+([A-Za-z_][\w \t]*)(?:;[ \t]*)?(?:#.*)?$/;
/** An escape, a comment, or text that a shell keeps together. */
const NOT_CODE = /\\.|'[^']*'|"(?:\\.|[^"\\])*"|`[^`]*`|\$\([^()]*\)|\$\{[^{}]*\}|\s#.*/g;
/** Each of these matches code that does more than set one variable. */
const STATEMENTS = [
  /^\s*(?:export\s+)?\w+=[^\s;&]*\s*(?:;|&&)\s*export\s/,
  /^\s*export\s+\w+=.*\s[A-Za-z_]\w*=/,
  /^\s*export\s+\w+\s[\w\s]*\w=/,
  /^\s*export\s+\w+=[^=;]*;\s*$/,
];
const QUOTED_VALUE = /^\s*(?:export\s+)?[\w.-]+\s*=\s*(["'])/;
/** A line that Java reads as its author means it. */
const PLAIN_LINE = /^\s*(?:[#!]|$|[^\s=]+\s*=)/;

/**
 * Blanks the lines that export variables without assigning them. Java reads `export HOST` as a property, so they stay
 * in a properties file, and in any text of another name that exports no variable of its own.
 */
export function withoutBareExports(lines: readonly string[], name = ''): readonly string[] {
  if (PROPERTIES_NAME.test(name) || !lines.some((line) => BARE_EXPORT.test(line))) return lines;
  const assignments = lines.map((line) => ASSIGNED.exec(line));
  const assigned = new Set(assignments.map((match) => match?.[2]));
  const exported = lines.map((line, at) =>
    isContinued(lines[at - 1]) ? undefined : BARE_EXPORT.exec(line)?.[1],
  );
  const isForShell =
    SHELL_NAME.test(name) ||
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
  const isPartOfValue = (line: string): boolean => SHELL_NAME.test(name) || !PLAIN_LINE.test(line);
  const open = findStatement(all, (_, at) => linesOfOpenQuote(all, at).some(isPartOfValue));
  if (open >= 0) throw syntaxFault(open + 1, 'OPEN_QUOTE');
}

/** Refuses shell code that Java would read as a part of a value. @throws BAD_UPLOAD */
export function refuseStatements(all: readonly string[]): void {
  const several = findStatement(all, (_, at) => {
    let last = at;
    while (isContinued(all[last])) last += 1;
    const code = all
      .slice(at, last + 1)
      .join('\n')
      .replaceAll('\\\n', '')
      .replace(NOT_CODE, '');
    return STATEMENTS.some((pattern) => pattern.test(code)) || (last > at && BARE_EXPORT.test(code));
  });
  if (several >= 0) throw syntaxFault(several + 1, 'STATEMENTS');
}

/** Refuses a backslash in a `.env` or shell file that Java would drop or turn into another character. @throws BAD_UPLOAD */
export function refuseBackslashes(all: readonly string[], name: string): void {
  if (!SHELL_NAME.test(name)) return;
  // A shell reads these escapes as Java does.
  const at = findStatement(all, (line) => UNMEANT_ESCAPE.test(line.replace(/\\[\\"'`$]|\s#.*/g, '/')));
  if (at >= 0) throw syntaxFault(at + 1, 'BACKSLASH');
}

function isContinued(line = ''): boolean {
  return line.endsWith('\\') && !/^\s*#/.test(line) && !BARE_EXPORT.test(line);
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
    // Two values that are only a quote, as in the options of a CSV reader.
    const areBothBare = line.endsWith(quote) && QUOTED_VALUE.test(all[next] ?? '');
    const isEnd = /^\s*(?:[#;]|$)/.test(after) && !areBothBare;
    return isEnd ? all.slice(at, next + 1) : [];
  }
  return [];
}
