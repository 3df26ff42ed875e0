import { join } from 'node:path';
import type { SafeMode } from '@vivarium/contract';
import { nullIf } from '@vivarium/platform';
import Type from 'typebox';
import { StoredFileError } from '../../base/faults.ts';
import { strictestMode } from '../../base/strictest-mode.ts';
import { JsonFile } from '../files/json-file.ts';

/** Safe mode and protected paths that users chose for one ensemble. The paths include any chroot. */
export interface GuardChoice {
  /** The chosen safe mode; null until a user has chosen one. */
  readonly mode: SafeMode | null;
  readonly prefixes: readonly string[];
  /** Set once the lock has reached the other connections to the ensemble. Earlier releases did not pass it on. */
  readonly isShared?: boolean;
}

/** Fallback for a damaged guard file: block all writes, because the chosen safe mode is unknown. */
const LOCKED: GuardChoice = { mode: 'locked', prefixes: [] };

const safeMode = Type.Enum(['open', 'review', 'locked']);
const choiceShape = Type.Unsafe<GuardChoice>(
  Type.Object({
    mode: Type.Union([safeMode, Type.Null()]),
    prefixes: Type.Array(Type.String()),
    isShared: Type.Optional(Type.Boolean()),
  }),
);
/** Version 1 had one file for all ensembles, with their connect strings as labels. */
const firstShape = Type.Array(
  Type.Object({ connection: Type.String(), mode: safeMode, prefixes: Type.Array(Type.String()) }),
);

/** Merges guard settings: the union of their protected paths, and the strictest of their safe modes. */
export function mergeChoices(choices: readonly GuardChoice[]): GuardChoice {
  return {
    mode: strictestMode(choices.map(({ mode }) => mode)),
    prefixes: [...new Set(choices.flatMap(({ prefixes }) => prefixes))],
  };
}

/** The `guard.json` of one ensemble. */
export class GuardFile extends JsonFile<typeof choiceShape> {
  constructor(path: string) {
    super(path, { version: 2, schema: choiceShape });
  }

  /** Returns null if the file is missing, and the mode `locked` if it is damaged. @throws StartError if unreadable */
  override async read(): Promise<GuardChoice | null> {
    const choice = await super.read();
    if (this.problem !== null) return LOCKED;
    return (
      choice && { mode: choice.mode, prefixes: choice.prefixes, ...(choice.isShared && { isShared: true }) }
    );
  }
}

export const guardPathIn = (dir: string): string => join(dir, 'guard.json');

/** Whether the connection with the folder `dir` has a stored lock. A file that cannot be used counts as one. */
export async function isLockStored(dir: string): Promise<boolean> {
  const file = new GuardFile(guardPathIn(dir));
  const stored = await file.read().catch(nullIf(StoredFileError));
  return file.problem !== null || stored?.mode === 'locked';
}

/** Passes a lock on to the connection with the folder `dir`, which must not be running. */
export async function storeLock(dir: string): Promise<void> {
  const file = new GuardFile(guardPathIn(dir));
  const stored = await file.read().catch(nullIf(StoredFileError));
  // With a problem in this file, a connection starts locked or not at all.
  if (file.problem === null)
    await file.write({ prefixes: stored?.prefixes ?? [], mode: 'locked', isShared: true });
}

/**
 * Reads the old, version 1 `guard.json`, which held the safe mode and protected paths of all ensembles. Returns the
 * entries whose `connection` label is accepted by `isMine`.
 */
export async function firstGuard(
  dataDir: string,
  isMine: (label: string) => boolean,
): Promise<GuardChoice[]> {
  const file = new JsonFile(join(dataDir, 'guard.json'), { version: 1, schema: firstShape });
  const choices = (await file.read()) ?? [];
  return file.problem === null ? choices.filter(({ connection }) => isMine(connection)) : [LOCKED];
}
