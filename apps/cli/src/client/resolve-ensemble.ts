import { ConfigError } from '@vivarium/config';
import { type CommandConnection, type ConnectedEnsemble, connectedEnsemble } from '@vivarium/server';

/** Reads the files of a connection, and opens its tunnel. @throws ConfigError, StartError */
export async function resolveEnsemble(connection: CommandConnection): Promise<ConnectedEnsemble> {
  const external = await connectedEnsemble(connection, (text) => connection.print?.(`Warning: ${text}`));
  if (external === null) throw new ConfigError('specify the ensemble with --connect or --connect-config');
  return external;
}
