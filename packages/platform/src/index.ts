export { hasCode, isSystemError, MISSING, nullIf, nullIfSystemError } from './expected-errors.ts';
export {
  allowedFileName,
  directWriteFlag,
  durabilityWarning,
  makePrivateFolder,
  rename,
  syncDirectory,
  syncedWriteFlag,
} from './files.ts';
export { KnownAddresses } from './known-addresses.ts';
export { lockDirectory, type Unlock } from './lock.ts';
export {
  commandLineOf,
  endBySignal,
  fileDescriptorLimit,
  isRunning,
  onStopSignal,
  openFileDescriptors,
  openPage,
  processSpace,
  processStart,
  stopSignals,
} from './processes.ts';
export { gssLibraries, isLinux, isPortTaken, isWindows } from './system.ts';
