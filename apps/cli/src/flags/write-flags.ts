import { CONFIRMATIONS } from '@vivarium/contract';

/** The flags of a command that previews a write, and then asks for it. */
export const WRITE_FLAGS = {
  'dry-run': { help: 'show only the preview' },
  write: { help: 'write without confirmation' },
  unlock: {
    value: 'REASON',
    help: 'unlock a locked ensemble, such as one tagged PROD; the audit log records the reason',
  },
  confirm: { value: 'PATH', help: 'allow writes at and below this protected path' },
} as const;

/** Returns the switches with which a command gives the confirmations that its writes can need. */
export function confirmationFlags(
  command: 'import' | 'restore' | 'undo',
): Record<`allow-${string}`, { help: string }> {
  const flags = Object.values(CONFIRMATIONS).flatMap(({ flag }) =>
    flag && (flag.only ?? command) === command ? flag : [],
  );
  return Object.fromEntries(flags.map(({ name, help }) => [name, { help }]));
}
