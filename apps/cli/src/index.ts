export { parseUpArguments } from './commands/up/up-flags.ts';
export { runCommandLine } from './main.ts';
