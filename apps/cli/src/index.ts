export { runDoctor } from './commands/doctor/check-up.ts';
export { unpackExport } from './commands/export/unpack-export.ts';
export { readSource } from './commands/import/read-source.ts';
export { restoreSubtree } from './commands/restore/restore-subtree.ts';
export { previewLines, resultLines } from './commands/restore/subtree-report.ts';
export { runCommandLine } from './main.ts';
