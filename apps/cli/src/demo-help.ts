/** Printed by `vivarium demo --help`. Kept apart, so that printing it does not load the web server. */
export const DEMO_HELP = `Usage: vivarium demo --connect HOST:PORT,…

Runs the "vivarium up" demo clients against a test ensemble, such as the one in docker-compose.yml, until Ctrl+C.
They create, change and delete znodes under /demo, with no undo. /demo remains until you delete it.

  --connect HOST:PORT,…        servers to use; chroots, TLS and credentials are not supported
`;
