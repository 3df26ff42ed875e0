import type { Declaration } from '../../flags/command.ts';
import { FORM } from './server-arguments.ts';

const FLAGS = {
  config: { value: 'DIR', help: 'directory containing zoo.cfg; overrides ZOOCFGDIR' },
  '-Dkey=value': { help: 'a system property, as in SERVER_JVMFLAGS' },
} as const;

export const SERVER: Declaration = {
  group: 'run',
  summary: 'run a ZooKeeper server with a zoo.cfg, as zkServer.sh does',
  usage: [FORM],
  description: `Supports the same commands, environment variables and exit codes as zkServer.sh:

  start-foreground  run a server until it gets SIGTERM
  start, stop       start it in the background, or stop it
  restart           stop, then start
  status            print its mode
  version           print its version
  print-cmd         print the command that "start" runs

Without zoo.cfg, it uses the file named by ZOOCFGDIR and ZOOCFG, then conf/zoo.cfg
in the working directory, then the installed one.`,
  flags: FLAGS,
  syntax: 'apache',
  examples: {
    'Run a server in the foreground': 'server start-foreground conf/zoo.cfg',
    'Print its mode': 'server status conf/zoo.cfg',
  },
  exitCodes: 'those of zkServer.sh.',
};
