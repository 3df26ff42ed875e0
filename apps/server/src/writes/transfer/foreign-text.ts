import { FENCE, syntaxFault, TEMPLATE_STATEMENT } from './syntax-fault.ts';

/** A command of zkCli with its options and the start of its path. */
const ZK_COMMAND = String.raw`(?:create|set|setAcl|delete|deleteall|rmr|get|ls)(?:\s+(?:-\w|\d+))*\s+["']?`;
/** Such a command on its own, or after zkCli's prompt. */
export const COMMAND = new RegExp(String.raw`^\s*(?:\[zk: [^\]]*\]\s*)?${ZK_COMMAND}/`, 'i');
/** Such a command as the arguments of zkCli, or of a variable that stands for it. */
const CALL = new RegExp(
  String.raw`^\s*(?:[^\s=:]*(?:zkCli|zookeeper-shell)(?:\.\w+)?"?|"?\$\{?\w+\}?"?|%\w+%)\s+(?:[^\s=:]\S*\s+){0,3}${ZK_COMMAND}[/$]`,
  'i',
);
const SHELL_STATEMENT =
  /^\s*(?:(?:fi|done|esac)\s*$|(?:if|while)\s+\[|for \w+ in |set -[eux]|@?echo\s+["$o]|(?:declare|readonly)\s+(?:-\w+\s+)?\w+=|(?:export\s+)?[A-Z_][A-Z\d_]+\+=)/;
/** A common command with arguments, unless the line is an entry whose key has a space in it. */
const SHELL_COMMAND =
  /^\s*(?:echo|cd|exec|source|\.|nohup|sudo|java|mkdir|rm|cp|mv|chmod|chown|curl|sleep|ulimit|docker|kubectl|bash|sh|\.\/[\w./-]+) +(?![\w ]*[=:\t])\S/;
const SHELL_VARIABLE = /^\s*(?:export\s+)?[^\s=]+=/;
/** A comma or semicolon before any `=` or `:`. */
const CSV_ROW = /^(?:"[^"]*"|[^=:,;"]+)[,;]/;

/**
 * Refuses a script. Only lines at the level of the first one count, because others may be part of a value.
 * @throws BAD_UPLOAD
 */
export function refuseScript(all: readonly string[], name: string): void {
  const call = findStatement(all, (line) => CALL.test(line));
  const isDeclared =
    /^#!\s*\//.test(all[0] ?? '') || (/\.(?:ba)?sh$/i.test(name) && !all.some((line) => COMMAND.test(line)));
  const isShell = (line: string): boolean =>
    SHELL_STATEMENT.test(line) || SHELL_COMMAND.test(line) || (isDeclared && !SHELL_VARIABLE.test(line));
  const shell = findStatement(all, isShell);
  if (call >= 0) throw syntaxFault(call + 1, 'ZKCLI_SCRIPT');
  if (shell >= 0) {
    const nested = all.findIndex((line) => CALL.test(line) || COMMAND.test(line));
    throw nested >= 0 ? syntaxFault(nested + 1, 'ZKCLI_SCRIPT') : syntaxFault(shell + 1, 'SCRIPT');
  }
  const command = findStatement(all, (line) => COMMAND.test(line));
  if (command >= 0) throw syntaxFault(command + 1, 'COMMANDS');
}

/** Refuses a template with statements. @throws BAD_UPLOAD */
export function refuseTemplate(all: readonly string[]): void {
  const statement = findStatement(all, (line) => TEMPLATE_STATEMENT.test(line));
  if (statement >= 0) throw syntaxFault(statement + 1, 'TEMPLATE');
}

/** Refuses a Markdown table, and blocks in braces as in HOCON, HCL and nginx. @throws BAD_UPLOAD */
export function refuseLayout(all: readonly string[]): void {
  const rule = findStatement(all, (line) => /^\s*\|(?: ?:?-+:? ?\|){2,}\s*$/.test(line));
  if (rule >= 0) throw syntaxFault(rule + 1, 'MARKDOWN');
  const block = findStatement(all, (line) => /^\s*\w[\w."/ -]*\{\s*$/.test(line));
  if (block >= 0) throw syntaxFault(block + 1, 'BLOCKS');
}

/** Whether every line is a row of comma-separated text. */
export function areCsvRows(entries: readonly string[]): boolean {
  return entries.length > 0 && entries.every((line) => CSV_ROW.test(line) && !FENCE.test(line));
}

/** Returns the index of the first line that passes `test`, among those that cannot be part of a value; else -1. */
export function findStatement(
  all: readonly string[],
  test: (line: string, index: number) => boolean,
): number {
  const isEntry = (line: string): boolean => /^\s*[^\s#]/.test(line);
  const indent = all.find(isEntry)?.search(/\S/) ?? 0;
  return all.findIndex(
    (line, index) =>
      isEntry(line) && line.search(/\S/) <= indent && !all[index - 1]?.endsWith('\\') && test(line, index),
  );
}
