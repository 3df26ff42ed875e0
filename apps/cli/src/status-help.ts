/** Printed by `vivarium status --help`. Kept apart, so that printing it does not load the web server. */
export const STATUS_HELP = `Usage: vivarium status --connect HOST:PORT,… [--json]

Prints the mode, zxid and clients of every member of an ensemble. One address is enough
if the other members can be reached from here. The clients include this command's own connections.

  --connect HOST:PORT,…
  --connect-config FILE        the same, with TLS and logins from a file. The options for logins and for
                               a proxy in "vivarium up --help" apply too
  --kube NAMESPACE/NAME        in place of --connect: the pods of a Service or StatefulSet
  --ssh USER@HOST              reaches the servers through this jump host
  --admin-port 8080            port of the servers' AdminServer; 0 turns it off
  --json                       prints JSON instead of a table

Exit codes: 0 every member serves, 1 the ensemble serves but a member does not, is not observed or may be unknown,
2 no leader, or not one ensemble, 3 could not check.
For the server of a zoo.cfg on this machine, see "vivarium server status".
`;
