// `vivarium cli` writes without the dashboard's services, so this module applies the safeguards of its file to each
// command before the command sends anything.
import { isSecret } from '@vivarium/applications';
import { parseSessionTarget } from '@vivarium/client';
import { protectingPrefix } from '@vivarium/contract';
import { isWithin, shellWord } from '@vivarium/jute';
import { countsPath, limitsPath, type ParsedCommand, ShellError } from '@vivarium/shell';
import { maskRulesOf } from '../../auth/access/rules.ts';
import {
  guardsFrom,
  hostKeysOf,
  type ResolvedEnsemble,
  type ResolvedFile,
  resolveEnsemble,
} from '../../source/connection/resolve-ensemble.ts';
import { protectedPaths } from '../guard/always-protected.ts';
import { modeInFile } from '../guard/decide-mode.ts';
import { CONFIG_PATH, pathOf, writesSubtree } from './command-paths.ts';

/** The safeguards that the user has lifted with flags. */
export interface TerminalConsent {
  readonly unlockReason?: string | undefined;
  readonly confirmedPaths?: readonly string[] | undefined;
  readonly reveals?: boolean | undefined;
}

/** The safeguards of one address. Paths are relative to its chroot. */
interface AddressGuards {
  /** The sentence that names the lock; null if there is none. */
  readonly lock: string | null;
  readonly prefixes: readonly string[];
  readonly isMasked: (path: string) => boolean;
}

/** Applies the lock, protected paths and masks of a configuration file to the commands of a shell. */
export class TerminalGuard {
  readonly #file: ResolvedFile;
  readonly #consent: TerminalConsent;
  readonly #byAddress = new Map<string, AddressGuards>();

  /** @param address the connect string with which the shell reaches the chosen entry, possibly through a tunnel */
  constructor(file: ResolvedFile, address: string, consent: TerminalConsent) {
    this.#file = file;
    this.#consent = consent;
    this.#byAddress.set(address, guardsOf(file.chosen));
  }

  /** Whether the value of a znode must not be printed or searched. */
  hides(address: string, path: string): boolean {
    return this.#consent.reveals !== true && this.#guardsAt(address).isMasked(path);
  }

  /** @throws ShellError with the code LOCKED, PROTECTED or MASKED */
  permit(address: string, command: ParsedCommand): void {
    if (command.right !== 'view') this.#permitWrite(this.#guardsAt(address), command);
    const masked = printedPathsOf(command).find((path) => this.hides(address, path));
    if (masked !== undefined)
      throw new ShellError(`The value of ${masked} is masked. To see it, start vivarium cli with --reveal.`, {
        code: 'MASKED',
      });
  }

  #permitWrite({ lock, prefixes }: AddressGuards, command: ParsedCommand): void {
    const { unlockReason, confirmedPaths = [] } = this.#consent;
    if (lock !== null && unlockReason === undefined)
      throw new ShellError(
        `${lock} Nothing was written. To write, start vivarium cli with --unlock "REASON".`,
        {
          code: 'LOCKED',
        },
      );
    const path = pathOf(command);
    const written = [
      path,
      ...(writesSubtree(command) ? prefixes.filter((each) => isWithin(each, path)) : []),
    ];
    const needed = new Set(written.flatMap((each) => protectingPrefix(prefixes, each) ?? []));
    const missing = [...needed].filter((prefix) => !confirmedPaths.includes(prefix));
    if (missing.length === 0) return;
    const flags = missing.map((prefix) => `--confirm ${shellWord(prefix)}`).join(' ');
    throw new ShellError(
      `${missing.join(', ')} ${missing.length === 1 ? 'is' : 'are'} protected. Nothing was written. To write, start vivarium cli with ${flags}.`,
      { code: 'PROTECTED' },
    );
  }

  #guardsAt(address: string): AddressGuards {
    return this.#byAddress.getOrInsertComputed(address, () => guardsAfterConnect(this.#file, address));
  }
}

/** Returns the znodes whose values a command prints. `grep` is not among them, because it skips masked values. */
function printedPathsOf({ command, words: [, path = '/'] }: ParsedCommand): string[] {
  if (command === 'get') return [path];
  if (command === 'listquota') return [limitsPath(path), countsPath(path)];
  return command === 'config' || command === 'reconfig' ? [CONFIG_PATH] : [];
}

function lockOf(entry: ResolvedEnsemble): string | null {
  const { least } = modeInFile(entry);
  return least?.mode === 'locked' ? `${entry.name} is locked (${least.setting}).` : null;
}

function guardsOf(entry: ResolvedEnsemble): AddressGuards {
  const { chroot = '/', writes, twins } = entry;
  return {
    lock: lockOf(entry),
    prefixes: protectedPaths(chroot, writes.protect, twins.protect),
    isMasked: maskRulesOf(entry, isSecret, twins).hasMask,
  };
}

/**
 * Returns the safeguards after `connect`. Any address may be another name for the chosen ensemble, so its safeguards stay,
 * and those of the entries with that address are added.
 */
function guardsAfterConnect({ chosen, entries }: ResolvedFile, address: string): AddressGuards {
  const hosts = hostKeysOf(address);
  const reached = entries
    .filter(
      ({ name, connect }) => name === chosen.name || hostKeysOf(connect).some((host) => hosts.includes(host)),
    )
    .map((each) => resolveEnsemble(each, entries));
  const names = new Set(reached.flatMap(({ name, twins }) => [name, ...twins.names]));
  const involved = entries.filter(({ name }) => names.has(name));
  const { chroot } = parseSessionTarget(address);
  const twins = guardsFrom(involved, chroot || '/');
  const maskSecrets = reached.some((each) => each.maskSecrets !== false);
  const locks = involved.map((each) => lockOf(resolveEnsemble(each, entries)));
  return {
    lock: locks.find((lock) => lock !== null) ?? null,
    prefixes: protectedPaths(chroot, [], twins.protect),
    isMasked: maskRulesOf({ mask: [], maskSecrets, chroot }, isSecret, twins).hasMask,
  };
}
