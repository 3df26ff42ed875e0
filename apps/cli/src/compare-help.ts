/** Printed by `vivarium compare --help`. Kept apart, so that printing it does not load the web server. */
export const COMPARE_HELP = `Usage: vivarium compare SOURCE… --connect HOST:PORT,…

Lists the writes that SOURCE has and a running ensemble lacks. It writes nothing.
SOURCE is a backup, a folder of backups, or a member's data folder (DATA or DATA,LOGS), which may be damaged.
Ephemeral znodes do not count. Znodes that clients may have written or deleted since are listed as changed.

  --connect HOST:PORT,…
  --connect-config FILE        the same, with TLS and logins from a YAML file. All other options under
                               "Existing servers" in "vivarium up --help" apply too
  --exact                      no client has written since, so every difference is a missing write
  --with FOLDER                compare with a folder from "vivarium restore --to" instead of an ensemble

Exit codes: 0 nothing is missing; 1 something is missing or could not be compared; 2 invalid arguments;
3 znodes have changed, so it cannot tell.
`;
