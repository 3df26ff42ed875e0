/** Printed by `vivarium demo --help`. Kept apart, so that printing it does not load the web server. */
export const DEMO_HELP = `Usage: vivarium demo --connect HOST:PORT,…

Runs the demo clients of "vivarium up" on an ensemble for trials, such as that of docker-compose.yml, until Ctrl C.
They create, change and delete znodes below /demo, without an undo. /demo stays until you delete it.

  --connect HOST:PORT,…        the servers, without a chroot, TLS or a login
`;
