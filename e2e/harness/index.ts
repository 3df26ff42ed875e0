export { installAdminServer, installApacheVersion, NEWEST_APACHE, NEWEST_KIND } from './apache-versions.ts';
export { type Finished, type RunOptions, run, spawnGroup } from './children.ts';
export { Conversation } from './conversation.ts';
export {
  Ensemble,
  type EnsembleMember,
  type EnsembleOptions,
  prepareEnsemble,
  startEnsemble,
} from './ensemble.ts';
export { contradictions, expectConsistent, History } from './ensemble-history.ts';

export { EnsembleLoad } from './ensemble-load.ts';
export { fourLetterWord } from './four-letter-word.ts';
export { freePort } from './free-port.ts';
export { Keeper } from './keeper.ts';
export { parseRead, type RawReconfig, type RawReply, RawSession } from './raw-session.ts';
export { Relay } from './relay.ts';
export { prepareServer, type RunningServer, type ServerOptions, startServer, writeConfig } from './server.ts';
export {
  apacheClassPath,
  isAvailable,
  type ServerKind,
  serverCommand,
  vivariumCommand,
  vivariumScript,
} from './server-command.ts';
export { freshDirectory, removeWorkDirectories, workDirectory } from './work-directory.ts';
