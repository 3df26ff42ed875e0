import { ACCESS } from './commands/access/command.ts';
import { ACCOUNT } from './commands/account/command.ts';
import { BACKUP } from './commands/backup/command.ts';
import { CHECK } from './commands/check/command.ts';
import { CLI } from './commands/cli/command.ts';
import { CLIENTS } from './commands/clients/command.ts';
import { COMPARE } from './commands/compare/command.ts';
import { COMPLETION } from './commands/completion/command.ts';
import { DEMO } from './commands/demo/command.ts';
import { DOCTOR } from './commands/doctor/command.ts';
import { EXPORT } from './commands/export/command.ts';
import { IMPORT } from './commands/import/command.ts';
import { LOCKS } from './commands/locks/command.ts';
import { MAINTENANCE } from './commands/maintenance/command.ts';
import { OPEN } from './commands/open/command.ts';
import { LOG, SNAPSHOT } from './commands/print/command.ts';
import { REPAIR } from './commands/repair/command.ts';
import { RESTORE } from './commands/restore/command.ts';
import { SCHEMA } from './commands/schema/command.ts';
import { SERVE } from './commands/serve/command.ts';
import { SERVER } from './commands/server/command.ts';
import { STATUS } from './commands/status/command.ts';
import { TOKEN } from './commands/token/command.ts';
import { UNDO } from './commands/undo/command.ts';
import { UP } from './commands/up/command.ts';
import { WATCH } from './commands/watch/command.ts';
import type { Command } from './flags/command.ts';

/** All commands, in the order of `vivarium --help`. A command's code is imported only when it runs. */
export const COMMANDS: Readonly<Record<string, Command>> = {
  up: { ...UP, load: () => import('./commands/up/up.ts') },
  status: { ...STATUS, load: () => import('./commands/status/dispatch.ts') },
  doctor: { ...DOCTOR, load: () => import('./commands/doctor/doctor.ts') },
  clients: { ...CLIENTS, load: () => import('./commands/clients/clients.ts') },
  locks: { ...LOCKS, load: () => import('./commands/locks/locks.ts') },
  maintenance: { ...MAINTENANCE, load: () => import('./commands/maintenance/maintenance.ts') },
  open: { ...OPEN, load: () => import('./commands/open/open.ts') },
  watch: { ...WATCH, load: () => import('./commands/watch/watch.ts') },
  import: { ...IMPORT, load: () => import('./commands/import/import.ts') },
  export: { ...EXPORT, load: () => import('./commands/export/export.ts') },
  undo: { ...UNDO, load: () => import('./commands/undo/undo.ts') },
  backup: { ...BACKUP, load: () => import('./commands/backup/backup.ts') },
  compare: { ...COMPARE, load: () => import('./commands/compare/compare.ts') },
  repair: { ...REPAIR, load: () => import('./commands/repair/repair.ts') },
  restore: { ...RESTORE, load: () => import('./commands/restore/restore.ts') },
  serve: { ...SERVE, load: () => import('./commands/serve/serve.ts') },
  check: { ...CHECK, load: () => import('./commands/check/check.ts') },
  access: { ...ACCESS, load: () => import('./commands/access/access.ts') },
  schema: { ...SCHEMA, load: () => import('./commands/schema/schema.ts') },
  account: { ...ACCOUNT, load: () => import('./commands/account/account.ts') },
  token: { ...TOKEN, load: () => import('./commands/token/token.ts') },
  server: { ...SERVER, load: () => import('./commands/server/zk-server.ts') },
  cli: { ...CLI, load: () => import('./commands/cli/cli.ts') },
  demo: { ...DEMO, load: () => import('./commands/demo/demo.ts') },
  log: { ...LOG, load: async () => (await import('./commands/print/print.ts')).printer('log') },
  snapshot: {
    ...SNAPSHOT,
    load: async () => (await import('./commands/print/print.ts')).printer('snapshot'),
  },
  completion: {
    ...COMPLETION,
    load: async () => (await import('./commands/completion/completion.ts')).completer(COMMANDS),
  },
};
