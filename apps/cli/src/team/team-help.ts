/** Printed by `vivarium serve --help`. */
export const SERVE_HELP = `Usage: vivarium serve [--config FILE]

Serves one page for a team, until SIGTERM: all ensembles, logins and roles of FILE, a vivarium.yaml
(docs/guide/team.md). The file is read again on SIGHUP and when it changes.

  --config FILE   the configuration file

The smallest file:

  version: 1
  ensembles:
    - name: prod
      connect: zk1:2181,zk2:2181,zk3:2181

Without --config, variables stand for the keys of that file (docs/reference/variables.md). The smallest set:

  VIVARIUM_ENSEMBLES_0_NAME=prod
  VIVARIUM_ENSEMBLES_0_CONNECT=zk1:2181,zk2:2181,zk3:2181
  VIVARIUM_ADMIN_PASSWORD_FILE=/run/secrets/admin
`;

/** Printed by `vivarium check --help`. */
export const CHECK_HELP = `Usage: vivarium check [FILE] [--offline]

Reads FILE as "vivarium serve" does, and lists the guards of each ensemble. Prints a mistake with its line, its column
and how to fix it. Also names secrets and certificates that this machine does not have, which do not count as mistakes.
A warning names a probable mistake with which the server still starts.
Without FILE, it checks the variables of "vivarium serve", and prints the file that they stand for, without secrets.

  --offline   connects to nothing; without it, an ensemble is asked whether its masks and protected paths exist

Exit code: 0 without mistakes, also with warnings; 1 otherwise.
`;

/** Printed by `vivarium access --help`. */
export const ACCESS_HELP = `Usage: vivarium access explain USER [RIGHT] [ENSEMBLE] [PATH] --config FILE

Explains step by step why a user is allowed or denied an action: the matching name or group, the line, the role and
the path. Without RIGHT it lists what they may do. The Access page gives the same answer.

  USER            as FILE names them, such as local:ada, or only ada
  RIGHT           view, export, edit, operate, unlock, reveal, audit or admin
  ENSEMBLE        its name in FILE; the first one if missing
  --config FILE   the configuration file
  --group NAME    a group of USER, in addition to those of their last sign-in

Exit code: 0 if it is allowed, 1 otherwise.
`;

/** Printed by `vivarium schema --help`. */
export const SCHEMA_HELP = `Usage: vivarium schema > vivarium.schema.json

Prints the JSON Schema of the configuration file. Editors with a YAML language server complete and explain its keys
when the file begins with this line:

  # yaml-language-server: $schema=vivarium.schema.json
`;
