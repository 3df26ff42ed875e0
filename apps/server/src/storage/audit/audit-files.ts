import { readdir } from 'node:fs/promises';
import { join, parse } from 'node:path';
import { MISSING, nullIf } from '@vivarium/platform';

/**
 * Returns the audit log's files, oldest first: `audit.jsonl` if it exists, then one file per month, such as
 * `audit-2026-12.jsonl`.
 */
export async function auditFiles(base: string): Promise<string[]> {
  const { dir, name, ext } = parse(base);
  const names = new Set(await readdir(dir).catch(nullIf(...MISSING)));
  const months = [...names].filter((each) => monthIn(each, name, ext) !== null).sort();
  return [...(names.has(`${name}${ext}`) ? [`${name}${ext}`] : []), ...months].map((each) => join(dir, each));
}

/** Returns the file of a month such as `2026-12`. */
export function monthFile(base: string, month: string): string {
  const { dir, name, ext } = parse(base);
  return join(dir, `${name}-${month}${ext}`);
}

/** Returns the month in an audit file's name, such as `2026-12`; null for the base file `audit.jsonl`. */
export function monthOf(base: string, file: string): string | null {
  const { name, ext } = parse(base);
  return monthIn(parse(file).base, name, ext);
}

function monthIn(file: string, name: string, ext: string): string | null {
  if (!file.startsWith(`${name}-`) || !file.endsWith(ext)) return null;
  const month = file.slice(name.length + 1, file.length - ext.length);
  return /^\d{4}-\d{2}$/.test(month) ? month : null;
}
