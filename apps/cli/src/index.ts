export { runCommandLine } from './main.ts';
export { parseUpArguments } from './up-flags.ts';
