/** Printed by `vivarium serve --help`. */
export const SERVE_HELP = `Usage: vivarium serve [--config FILE]

Runs a team server until SIGTERM, using the ensembles, sign-in methods and roles in FILE, a vivarium.yaml
(docs/guide/team.md). The file is reloaded on SIGHUP and whenever it changes.

  --config FILE   the configuration file

A minimal file:

  version: 1
  ensembles:
    - name: prod
      connect: zk1:2181,zk2:2181,zk3:2181

Without --config, settings come from environment variables (docs/reference/team-reference.md). A minimal set:

  VIVARIUM_ENSEMBLES_0_NAME=prod
  VIVARIUM_ENSEMBLES_0_CONNECT=zk1:2181,zk2:2181,zk3:2181
  VIVARIUM_ADMIN_PASSWORD_FILE=/run/secrets/admin
`;

/** Printed by `vivarium check --help`. */
export const CHECK_HELP = `Usage: vivarium check [FILE] [--offline]

Validates FILE for "vivarium serve" and lists each ensemble's safeguards. Errors include the line, column and fix.
Secrets and certificates missing from this machine are reported but are not errors. Warnings mark likely mistakes
that do not prevent startup.
Without FILE, it checks the "vivarium serve" environment variables and prints the equivalent file, without secrets.

  --offline   do not connect to the ensembles to check that masked and protected paths exist

Exit code: 0 if there are no errors, even with warnings; 1 otherwise.
`;

/** Printed by `vivarium access --help`. */
export const ACCESS_HELP = `Usage: vivarium access explain USER [PERMISSION] [ENSEMBLE] [PATH] --config FILE

Explains why a user is allowed or denied an action, showing the matching name or group, line, role and path.
Without PERMISSION, it lists the user's permissions. The Access page shows the same information.

  USER            user name as in FILE, such as local:ada or just ada
  PERMISSION      one of view, edit, operate, maintain, inspect, connections, export,
                  unlock, reveal, audit, admin, backup
  ENSEMBLE        ensemble name (default: the first in FILE)
  --config FILE   the configuration file
  --group NAME    add a group to those from the user's last sign-in

Exit code: 0 if allowed, 1 otherwise.
`;

/** Printed by `vivarium schema --help`. */
export const SCHEMA_HELP = `Usage: vivarium schema > vivarium.schema.json

Prints the configuration file's JSON Schema. Editors with a YAML language server can complete and explain keys
if the file starts with this line:

  # yaml-language-server: $schema=vivarium.schema.json
`;
