import type { DeclaredTeam } from './declared-team.ts';
import { decodedText } from './decoded-text.ts';
import type { TeamParsers } from './read-team.ts';

/**
 * Reads a vivarium.yaml.
 *
 * @throws ConfigError with file, line, column and how to fix it
 */
export async function loadTeam(path: string, parsers: TeamParsers): Promise<DeclaredTeam> {
  // Imported on demand, because nothing else at startup needs a YAML parser.
  const { readTeam } = await import('./read-team.ts');
  return readTeam(path, decodedText(path), parsers);
}
