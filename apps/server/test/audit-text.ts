import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { auditFiles } from '../src/storage/audit/audit-files.ts';

/** Returns all lines of the audit log in a data folder, oldest first. */
export async function auditText(dataDir: string): Promise<string> {
  const files = await auditFiles(join(dataDir, 'audit.jsonl'));
  return (await Promise.all(files.map((file) => readFile(file, 'utf8')))).join('');
}
