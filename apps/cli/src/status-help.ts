/** Printed by `vivarium status --help`. Kept apart, so that printing it does not load the web server. */
export const STATUS_HELP = `Usage: vivarium status --connect HOST:PORT,… [--json]

Prints each member's mode, zxid and client count. One address is enough if the other members are reachable
from this machine. Client counts include this command's own connections.

  --connect HOST:PORT,…
  --connect-config FILE        read servers, TLS and credentials from a file. The credential and proxy options
                               in "vivarium up --help" also apply
  --kube NAMESPACE/NAME        use the pods of a Service or StatefulSet instead of --connect
  --ssh USER@HOST              connect through this jump host
  --admin-port 8080            AdminServer port; 0 disables it
  --json                       print JSON instead of a table

Exit codes: 0 all members are serving; 1 the ensemble is serving, but a member is not, has unknown status, or may be
undiscovered; 2 no leader, or not a single ensemble; 3 could not check.
To check a local server from its zoo.cfg, use "vivarium server status".
`;
