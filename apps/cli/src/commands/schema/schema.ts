import { TEAM_SCHEMA } from '@vivarium/config';
import type { Terminal } from '../../terminal/terminal.ts';

export async function run(_input: unknown, terminal: Terminal): Promise<number> {
  terminal.printJson(TEAM_SCHEMA, 2);
  return 0;
}
