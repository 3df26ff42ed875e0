export const TOP = '/app/payments/config';
/** The children of `TOP`. Each holds `old-NAME` before a command, and a command writes `new-NAME`. */
export const NAMES = ['card', 'ledger', 'plain', 'rates', 'secret'];

export interface Entry {
  readonly name: string;
  /** `TOP` below the entry's chroot. */
  readonly top: string;
  readonly keys: object;
}

/** All lead to one server. The first two declare a mask and a protected path each, and get those of the other. */
export const ENTRIES: readonly Entry[] = [
  {
    name: 'prod',
    top: TOP,
    keys: { tag: 'PROD', mask: [`${TOP}/secret`], writes: { protect: [`${TOP}/ledger`] } },
  },
  {
    name: 'payments',
    top: '/config',
    keys: { chroot: '/app/payments', mask: ['/config/card'], writes: { protect: ['/config/rates'] } },
  },
  { name: 'editors', top: TOP, keys: { writes: { mode: 'review' } } },
];

export interface Safeguards {
  readonly isLocked: boolean;
  readonly protectedNames: readonly string[];
  readonly maskedNames: readonly string[];
}

export interface Consent {
  readonly unlocks: boolean;
  /** The protected child to confirm. The command then writes only that one. */
  readonly confirms?: string;
}

/** The calls that test one command against an entry. */
export interface Probe {
  /** Tries to write each child. */
  readonly write?: (entry: Entry, consent: Consent) => Promise<unknown>;
  /** Tries to show the value of each child, and returns the output. */
  readonly show?: (entry: Entry) => Promise<string>;
  /** The arguments of a call that neither writes nor shows values. */
  readonly inspect?: (entry: Entry) => string[];
}
