import { BACKUP_HELP } from './backup-help.ts';
import { CLI_USAGE } from './cli/cli-arguments.ts';
import { COMPARE_HELP } from './compare-help.ts';
import { DEMO_HELP } from './demo-help.ts';
import { DOCTOR_HELP } from './doctor-help.ts';
import { ACCOUNT_HELP, TOKEN_HELP } from './login/login-help.ts';
import { OPEN_HELP } from './open-help.ts';
import { LOG_HELP, SNAPSHOT_HELP } from './print-help.ts';
import { REPAIR_HELP } from './repair-help.ts';
import { RESTORE_HELP } from './restore-help.ts';
import type { CliCommand } from './run-command.ts';
import { SERVER_HELP } from './server/server-arguments.ts';
import { STATUS_HELP } from './status-help.ts';
import { ACCESS_HELP, CHECK_HELP, SCHEMA_HELP, SERVE_HELP } from './team/team-help.ts';
import { UP_HELP } from './up-help.ts';

/** All commands, in the order of `vivarium --help`. A command's code is imported only when it runs. */
export const COMMANDS: Readonly<Record<string, CliCommand>> = {
  up: {
    summary: 'start an ensemble and its page, or only the page of a running ensemble',
    help: UP_HELP,
    run: async (args) => (await import('./up.ts')).upCommand(args),
  },
  status: {
    summary: 'print the mode, zxid and clients of every member of a running ensemble',
    help: STATUS_HELP,
    run: async (args) => (await import('./status.ts')).statusCommand(args),
  },
  doctor: {
    summary: 'watch a running ensemble for some seconds, and print what is wrong and how to fix it',
    help: DOCTOR_HELP,
    run: async (args) => (await import('./doctor.ts')).doctorCommand(args),
  },
  open: {
    summary: 'show the files of stopped or broken members, and whether they start',
    help: OPEN_HELP,
    run: async (args) => (await import('./open.ts')).openCommand(args),
  },
  backup: {
    summary: 'back up a running ensemble into a folder or to S3, or list the backups',
    help: BACKUP_HELP,
    run: async (args) => (await import('./backup.ts')).backupCommand(args),
  },
  compare: {
    summary: 'list the znodes of a backup or a data folder that a running ensemble lacks',
    help: COMPARE_HELP,
    run: async (args) => (await import('./compare.ts')).compareCommand(args),
  },
  repair: {
    summary: 'write a data folder that starts from one that does not, and list what is lost',
    help: REPAIR_HELP,
    run: async (args) => (await import('./repair.ts')).repairCommand(args),
  },
  restore: {
    summary: 'restore a backup or a recorded moment into a new data folder, or a subtree of it',
    help: RESTORE_HELP,
    run: async (args) => (await import('./restore.ts')).restoreCommand(args),
  },
  serve: {
    summary: 'serve one page for a team: many ensembles, logins and roles from a file',
    help: SERVE_HELP,
    run: async (args) => (await import('./team/serve-command.ts')).serveCommand(args),
  },
  check: {
    summary: 'check the configuration file of "vivarium serve"',
    help: CHECK_HELP,
    run: async (args) => (await import('./team/check-command.ts')).checkCommand(args),
  },
  access: {
    summary: 'explain who may do what on the ensembles of a team, and why',
    help: ACCESS_HELP,
    run: async (args) => (await import('./team/access-command.ts')).accessCommand(args),
  },
  schema: {
    summary: 'print the JSON Schema of the configuration file, for editors',
    help: SCHEMA_HELP,
    run: async (args) => (await import('./team/schema-command.ts')).schemaCommand(args),
  },
  account: {
    summary: 'add and remove local accounts of a team server',
    help: ACCOUNT_HELP,
    run: async (args) => (await import('./login/account-command.ts')).accountCommand(args),
  },
  token: {
    summary: 'add and remove API tokens of a team server',
    help: TOKEN_HELP,
    run: async (args) => (await import('./login/token-command.ts')).tokenCommand(args),
  },
  server: {
    summary: 'run a ZooKeeper server with a zoo.cfg, as zkServer.sh does',
    help: SERVER_HELP,
    run: async (args) => (await import('./server/server-command.ts')).serverCommand(args),
  },
  cli: {
    summary: 'run the commands of zkCli.sh',
    help: CLI_USAGE,
    run: async (args) => (await import('./cli/cli-command.ts')).cliCommand(args),
  },
  demo: {
    summary: 'run the demo clients on an ensemble for trials',
    help: DEMO_HELP,
    run: async (args) => (await import('./demo.ts')).demoCommand(args),
  },
  log: {
    summary: 'print a transaction log',
    help: LOG_HELP,
    run: async (args) => (await import('./print.ts')).logCommand(args),
  },
  snapshot: {
    summary: 'print a snapshot',
    help: SNAPSHOT_HELP,
    run: async (args) => (await import('./print.ts')).snapshotCommand(args),
  },
};
