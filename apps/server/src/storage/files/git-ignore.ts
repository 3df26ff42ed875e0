import { constants } from 'node:fs';
import { open, readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { ENSEMBLES, MISSING, nullIf, SAVED_CONNECTIONS } from '@vivarium/platform';

const IGNORE_FILE = '.gitignore';
const HEADING = '# Vivarium stores passwords and znode values in these files.';

/** Files at the top of the data folder. Each may have temporary, rotated or unreadable copies, such as `NAME.part`. */
const FILES = [
  'accounts.json',
  SAVED_CONNECTIONS,
  'alias.key',
  'api-tokens.json',
  'audit.jsonl',
  'audit-[0-9]*.jsonl',
  'chain-end.json',
  'ensemble.json',
  'guard.json',
  'labels.jsonl',
  'people.json',
  'roles.json',
  'vivarium.lock',
  'vivarium.log',
];
const FOLDERS = [ENSEMBLES, 'member-[0-9]*', 'unassigned'];
const PATTERNS = [
  ...FILES.flatMap((name) => [`/${name}`, `/${name}.*`]),
  ...FOLDERS.map((name) => `/${name}/`),
];

/**
 * Makes Git ignore Vivarium's files in the data folder. It lists them instead of ignoring `*`, and only appends to an
 * existing `.gitignore`, because the folder may hold the user's own files too, now or later.
 */
export async function ignoreInGit(dataDir: string): Promise<void> {
  const file = join(dataDir, IGNORE_FILE);
  const text = await readFile(file, 'utf8').catch(nullIf(...MISSING));
  const lines = (text ?? '').split(/\r?\n/);
  const missing = [HEADING, ...PATTERNS].filter((line) => !lines.includes(line));
  if (missing.length === 0) return;
  // Among other files, the user may add rules to it and want to commit them.
  if (!text && (await readdir(dataDir)).every(isOwnName)) missing.push(`/${IGNORE_FILE}`);
  const { O_WRONLY, O_CREAT, O_APPEND, O_NOFOLLOW } = constants;
  const handle = await open(file, O_WRONLY | O_CREAT | O_APPEND | O_NOFOLLOW, 0o644);
  try {
    await handle.appendFile(`${text ? '\n' : ''}${missing.join('\n')}\n`);
  } finally {
    await handle.close();
  }
}

function isOwnName(name: string): boolean {
  const numbered = name.replace(/(?<=^audit-|^member-)[\d-]+/, '[0-9]*');
  return (
    name === IGNORE_FILE ||
    FOLDERS.includes(numbered) ||
    FILES.some((file) => numbered === file || numbered.startsWith(`${file}.`))
  );
}
