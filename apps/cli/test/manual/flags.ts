import { COMMANDS } from '../../src/commands.ts';
import { UP_HELP } from '../../src/up-help.ts';

/** Options that a command accepts although its `--help` does not explain them. */
export const FURTHER_OPTIONS: Readonly<Record<string, string>> = {
  up: `  --host 0.0.0.0 --published-on-loopback
                               only for containers whose port is published only on the loopback address
                               (default: 127.0.0.1)`,
  cli: `  -server HOST:PORT,…/CHROOT   servers (default: localhost:2181)
  -timeout 30000               session timeout in ms, and how long to wait for the session
  -r                           allow read-only members, which have no quorum
  --json                       print one JSON object per command and per event
  -waitforconnection           has no effect because the shell always waits for the connection`,
  server: `  --config DIR                 directory containing zoo.cfg; overrides ZOOCFGDIR
  -Dkey=value                  a system property, as in SERVER_JVMFLAGS`,
};

/** Commands that also accept the options under "Existing servers" of `vivarium up`. */
const CONNECTING = ['doctor', 'backup', 'restore'];

export const flagsIn = (text: string): string[] => text.match(/(?<![\w-])--?[a-z][a-z\d-]*/g) ?? [];

/** Returns the flags that docs/reference/commands.md gives for a command. */
export function flagsOf(name: string): string[] {
  const connection = CONNECTING.includes(name) ? UP_HELP.slice(UP_HELP.indexOf('Existing servers')) : '';
  return flagsIn(`--help -h ${COMMANDS[name]?.help} ${FURTHER_OPTIONS[name] ?? ''} ${connection}`);
}
