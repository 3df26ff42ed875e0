// A module of its own, so that a session without a configuration file does not load the safeguards.
export { TerminalGuard } from '@vivarium/server';
export { checkUnlockReason } from '../../client/unlock.ts';
