/** Printed by `vivarium compare --help`. Kept apart, so that printing it does not load the web server. */
export const COMPARE_HELP = `Usage: vivarium compare SOURCE… --connect HOST:PORT,…

Lists writes that are in SOURCE but missing from a running ensemble. This command is read-only.
SOURCE is a backup, a backup directory, or a member's data directory (DATA or DATA,LOGS), even a corrupt one.
It compares values, ACLs and sequence counters, and ignores ephemeral znodes. Znodes that clients may have written
or deleted since then are listed as changed.

  --connect HOST:PORT,…
  --connect-config FILE        read servers, TLS and credentials from a YAML file. The other "Existing servers"
                               options in "vivarium up --help" also apply
  --exact                      assume no later client writes, so every difference is a missing write
  --with DIR                   compare with a directory from "vivarium restore --to" instead of an ensemble

Exit codes: 0 nothing is missing; 1 something is missing or could not be compared; 2 invalid arguments;
3 inconclusive because znodes have changed, or an ACL or a sequence counter is hidden.
`;
