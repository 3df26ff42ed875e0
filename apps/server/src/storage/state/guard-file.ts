import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { type SafeMode, safeMode } from '@vivarium/contract';
import Type from 'typebox';
import { fits } from '../../base/fits.ts';
import { replaceFile } from '../files/replace-file.ts';

export const GUARD_VERSION = 2;

/** Safe mode and protected paths that users chose for one ensemble. The paths include any chroot. */
export interface GuardChoice {
  /** The chosen safe mode; null until a user has chosen one. */
  readonly mode: SafeMode | null;
  readonly prefixes: readonly string[];
}

/** Fallback for an unreadable guard file: block all writes, because the chosen safe mode is unknown. */
const UNREADABLE: GuardChoice = { mode: 'locked', prefixes: [] };
const STRICTNESS: readonly (SafeMode | null)[] = [null, 'open', 'review', 'locked'];

const choiceShape = Type.Object({
  mode: Type.Union([safeMode, Type.Null()]),
  prefixes: Type.Array(Type.String()),
});
/** Version 1 had one file for all ensembles, with their connect strings as labels. */
const firstShape = Type.Array(
  Type.Object({ connection: Type.String(), mode: safeMode, prefixes: Type.Array(Type.String()) }),
);

export function strictest(modes: readonly (SafeMode | null)[]): SafeMode | null {
  return STRICTNESS[Math.max(0, ...modes.map((mode) => STRICTNESS.indexOf(mode)))] ?? null;
}

/** Merges guard settings: the union of their protected paths, and the strictest of their safe modes. */
export function mergeChoices(choices: readonly GuardChoice[]): GuardChoice {
  return {
    mode: strictest(choices.map(({ mode }) => mode)),
    prefixes: [...new Set(choices.flatMap(({ prefixes }) => prefixes))],
  };
}

/**
 * Reads the stored guard settings; null if the file is missing. Invalid content yields the mode `locked`.
 * @throws any other file system error
 */
export async function readGuard(file: string): Promise<GuardChoice | null> {
  const value = await readJson(file);
  if (value === undefined) return null;
  return fits(choiceShape, value) ? { mode: value.mode, prefixes: value.prefixes } : UNREADABLE;
}

export function writeGuard(file: string, { mode, prefixes }: GuardChoice): Promise<void> {
  return replaceFile(file, JSON.stringify({ version: GUARD_VERSION, mode, prefixes }));
}

/**
 * Reads the old, version 1 `guard.json`, which held the safe mode and protected paths of all ensembles. Returns the
 * entries whose `connection` label is accepted by `isMine`.
 */
export async function firstGuard(
  dataDir: string,
  isMine: (label: string) => boolean,
): Promise<GuardChoice[]> {
  const value = await readJson(join(dataDir, 'guard.json'));
  if (value === undefined) return [];
  return fits(firstShape, value) ? value.filter(({ connection }) => isMine(connection)) : [UNREADABLE];
}

/** Parses a JSON file. Returns undefined if the file is missing, and null if it is not valid JSON. */
async function readJson(file: string): Promise<unknown> {
  let text: string;
  try {
    text = await readFile(file, 'utf8');
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return undefined;
    throw error;
  }
  try {
    return JSON.parse(text);
  } catch {
    return null;
  }
}
