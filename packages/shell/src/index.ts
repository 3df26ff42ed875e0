export { quoteWord, splitWords } from '@vivarium/jute';
export { permissionsText } from './acl-text.ts';
export { checkPath } from './check-path.ts';

export { COMMAND_LIST, onlyReads } from './command-table.ts';
export { type Completions, commonStart, complete } from './complete.ts';
export { javaDate } from './java-date.ts';
export { type Line, lineText } from './line.ts';
export { type OptionSet, parseOptions } from './options.ts';
export { countsPath, limitsPath } from './quota.ts';
export { type Outcome, type ParsedCommand, type Plan, Shell } from './shell.ts';
export { ShellError } from './shell-error.ts';
export { BATCHES_AT_ONCE, type TreeWriter } from './tree-writer.ts';
export type { ShellEvent } from './watch-lines.ts';
