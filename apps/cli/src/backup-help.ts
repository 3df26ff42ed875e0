/** Printed by `vivarium backup --help`. Kept apart, so that printing it does not load the web server. */
export const BACKUP_HELP = `Usage: vivarium backup --connect HOST:PORT,… --to DIR [options]

Stores the tree as a ZooKeeper snapshot, and loads it again to verify it. A backup holds every secret.

  --connect HOST:PORT,…/CHROOT
  --connect-config FILE        the same, with TLS and logins from a YAML file. All other options under
                               "Existing servers" in "vivarium up --help" apply too, such as --tap
  --to DIR                     folder of the backups; each gets a folder in it
  --s3 FILE                    S3-compatible storage instead, as described in a YAML file (docs/backups.md)
  --source tap|admin|walk      the only source to use; without it, the first that works: the tap (with --tap),
                               the AdminServer of 3.9, a client's walk
  --keep 2d,7d,4w              then deletes this ensemble's older backups: keeps all for 2 days, one a day for
                               7 days, and one a week for 4 weeks; without it, deletes nothing
  --list                       only lists the backups; without --connect, those of all ensembles
  --json                       prints JSON instead of text

Exit codes: 0 verified, 1 failed or incomplete, 2 invalid arguments.
`;
