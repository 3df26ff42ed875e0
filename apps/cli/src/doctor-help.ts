/** Printed by `vivarium doctor --help`. Kept apart, so that printing it does not load the web server. */
export const DOCTOR_HELP = `Usage: vivarium doctor --connect HOST:PORT,… [options]

Watches an ensemble for a while, and prints what is wrong, why, and how to fix it.
It writes nothing to the ensemble, and leaves no data folder.

  --connect HOST:PORT,…/CHROOT
  --connect-config FILE        the same, with TLS and logins from a YAML file. All other options under
                               "Existing servers" in "vivarium up --help" apply too, such as --tap
  --server-log FILE            a server's log or a pipe, which names further causes; once for each server
  --for 15s                    how long to watch, from 1s to 24h; most problems count after half of it.
                               Default: 15 s, then up to 10 min until all is read and no suspicion is open
  --verbose                    also prints every check, the coverage, and the details of advice
  --json                       prints JSON instead of text; progress goes to standard error either way
  --alerts FILE                takes the limits from the "alerts:" section of a YAML file; sends no alerts

Exit codes: 0 nothing needs action, 1 something soon, 2 something now, 3 could not check or not settled.
A problem that ended during the run counts only if it kept coming back.
`;
