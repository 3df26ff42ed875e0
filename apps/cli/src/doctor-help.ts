/** Printed by `vivarium doctor --help`. Kept apart, so that printing it does not load the web server. */
export const DOCTOR_HELP = `Usage: vivarium doctor --connect HOST:PORT,… [options]

Monitors an ensemble briefly, then prints each problem, its cause and how to fix it.
It does not write to the ensemble or leave a data directory.

  --connect HOST:PORT,…/CHROOT
  --connect-config FILE        read servers, TLS and credentials from a YAML file. The other "Existing servers"
                               options in "vivarium up --help", such as --tap, also apply
  --server-log FILE            server log or pipe to search for causes; repeat for each server
  --for 15s                    duration, from 1s to 24h; most problems are reported after half that time
                               (default: 15s, extended to at most 10m while reads or checks are pending)
  --verbose                    also print all checks, coverage and advice details
  --json                       print JSON instead of text; progress always goes to standard error
  --alerts FILE                use the thresholds in a YAML file's "alerts:" section, without sending alerts

Exit codes: 0 no action needed; 1 Warning; 2 Critical; 3 could not check, or inconclusive.
A problem that ended during the run counts only if it kept recurring.
`;
