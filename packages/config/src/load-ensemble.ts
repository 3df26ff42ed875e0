import type { DeclaredEnsemble } from './declared-ensemble.ts';
import { decodedText } from './decoded-text.ts';
import type { ParseConnect } from './read-ensemble.ts';

/**
 * Reads one ensemble from a YAML file that contains either a single entry of `ensembles:` or a whole vivarium.yaml.
 *
 * @param wanted name of the ensemble; may be null if the file declares only one
 * @param parseConnect `parseConnectString` of `@vivarium/client`
 * @throws ConfigError with file, line, column and how to fix it
 */
export async function loadEnsemble(
  path: string,
  wanted: string | null,
  parseConnect: ParseConnect,
): Promise<DeclaredEnsemble> {
  // Imported on demand, because nothing else at startup needs a YAML parser.
  const { readEnsemble } = await import('./read-ensemble.ts');
  return readEnsemble(path, decodedText(path), wanted, parseConnect);
}
