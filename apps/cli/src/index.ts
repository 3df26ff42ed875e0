export { runCommandLine } from './main.ts';
export { parseUpArguments } from './up.ts';
