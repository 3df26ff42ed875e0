import { BACKUP_HELP } from './backup-help.ts';
import { CLI_USAGE } from './commands/cli/cli-arguments.ts';
import { SERVER_HELP } from './commands/server/server-arguments.ts';
import { COMPARE_HELP } from './compare-help.ts';
import { DEMO_HELP } from './demo-help.ts';
import { DOCTOR_HELP } from './doctor-help.ts';
import { ACCOUNT_HELP, TOKEN_HELP } from './login/login-help.ts';
import { OPEN_HELP } from './open-help.ts';
import { LOG_HELP, SNAPSHOT_HELP } from './print-help.ts';
import { REPAIR_HELP } from './repair-help.ts';
import { RESTORE_HELP } from './restore-help.ts';
import type { CliCommand } from './run-command.ts';
import { STATUS_HELP } from './status-help.ts';
import { ACCESS_HELP, CHECK_HELP, SCHEMA_HELP, SERVE_HELP } from './team/team-help.ts';
import { EXPORT_HELP, IMPORT_HELP } from './transfer/transfer-help.ts';
import { UP_HELP } from './up-help.ts';

/** All commands, in the order of `vivarium --help`. A command's code is imported only when it runs. */
export const COMMANDS: Readonly<Record<string, CliCommand>> = {
  up: {
    summary: 'start an ensemble and dashboard, or connect to an existing ensemble',
    help: UP_HELP,
    run: async (args) => (await import('./commands/up/up.ts')).upCommand(args),
  },
  status: {
    summary: 'print the mode, zxid and client count of each member',
    help: STATUS_HELP,
    run: async (args) => (await import('./commands/status/status.ts')).statusCommand(args),
  },
  doctor: {
    summary: 'check a running ensemble for problems and suggest fixes',
    help: DOCTOR_HELP,
    run: async (args) => (await import('./commands/doctor/doctor.ts')).doctorCommand(args),
  },
  open: {
    summary: 'inspect the files of stopped or broken members',
    help: OPEN_HELP,
    run: async (args) => (await import('./commands/open/open.ts')).openCommand(args),
  },
  import: {
    summary: 'create, update and optionally delete znodes to match a directory or file',
    help: IMPORT_HELP,
    run: async (args) => (await import('./commands/import/import.ts')).importCommand(args),
  },
  export: {
    summary: 'save a subtree to a directory or file',
    help: EXPORT_HELP,
    run: async (args) => (await import('./commands/export/export.ts')).exportCommand(args),
  },
  backup: {
    summary: 'back up a running ensemble to a directory or S3, or list backups',
    help: BACKUP_HELP,
    run: async (args) => (await import('./commands/backup/backup.ts')).backupCommand(args),
  },
  compare: {
    summary: 'list znodes in a backup or data directory that a running ensemble is missing',
    help: COMPARE_HELP,
    run: async (args) => (await import('./commands/compare/compare.ts')).compareCommand(args),
  },
  repair: {
    summary: 'create a startable data directory from a corrupt one, and list any losses',
    help: REPAIR_HELP,
    run: async (args) => (await import('./commands/repair/repair.ts')).repairCommand(args),
  },
  restore: {
    summary: 'restore a backup or point in time to a new data directory, or restore a subtree',
    help: RESTORE_HELP,
    run: async (args) => (await import('./commands/restore/restore.ts')).restoreCommand(args),
  },
  serve: {
    summary: 'run a team server with multiple ensembles, sign-in and roles',
    help: SERVE_HELP,
    run: async (args) => (await import('./commands/serve/serve.ts')).serveCommand(args),
  },
  check: {
    summary: 'validate the configuration file for "vivarium serve"',
    help: CHECK_HELP,
    run: async (args) => (await import('./commands/check/check.ts')).checkCommand(args),
  },
  access: {
    summary: "explain a user's permissions on a team server",
    help: ACCESS_HELP,
    run: async (args) => (await import('./commands/access/access.ts')).accessCommand(args),
  },
  schema: {
    summary: "print the configuration file's JSON Schema for editors",
    help: SCHEMA_HELP,
    run: async (args) => (await import('./commands/schema/schema.ts')).schemaCommand(args),
  },
  account: {
    summary: "manage a team server's local accounts",
    help: ACCOUNT_HELP,
    run: async (args) => (await import('./commands/account/account.ts')).accountCommand(args),
  },
  token: {
    summary: "manage a team server's API tokens",
    help: TOKEN_HELP,
    run: async (args) => (await import('./commands/token/token.ts')).tokenCommand(args),
  },
  server: {
    summary: 'run a ZooKeeper server with a zoo.cfg, as zkServer.sh does',
    help: SERVER_HELP,
    run: async (args) => (await import('./commands/server/zk-server.ts')).serverCommand(args),
  },
  cli: {
    summary: 'run zkCli.sh commands',
    help: CLI_USAGE,
    run: async (args) => (await import('./commands/cli/cli.ts')).cliCommand(args),
  },
  demo: {
    summary: 'run the demo clients against a test ensemble',
    help: DEMO_HELP,
    run: async (args) => (await import('./commands/demo/demo.ts')).demoCommand(args),
  },
  log: {
    summary: 'print a transaction log',
    help: LOG_HELP,
    run: async (args) => (await import('./commands/print/print.ts')).logCommand(args),
  },
  snapshot: {
    summary: 'print a snapshot',
    help: SNAPSHOT_HELP,
    run: async (args) => (await import('./commands/print/print.ts')).snapshotCommand(args),
  },
};
