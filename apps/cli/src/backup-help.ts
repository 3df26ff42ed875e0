/** Printed by `vivarium backup --help`. Kept apart, so that printing it does not load the web server. */
export const BACKUP_HELP = `Usage: vivarium backup --connect HOST:PORT,… --to DIR [options]
       vivarium backup --to DIR --list | --verify | --max-age 26h | --accept ID

Stores the tree as a ZooKeeper snapshot, and loads it again to verify it. A backup holds every secret,
unless it is encrypted.

  --connect HOST:PORT,…/CHROOT
  --connect-config FILE        the same, with TLS and logins from a YAML file. All other options under
                               "Existing servers" in "vivarium up --help" apply too, such as --tap
  --to DIR                     folder of the backups; each gets a folder in it
  --s3 FILE                    S3-compatible storage instead, as described in a YAML file (docs/guide/backups.md)
  --source tap|admin|walk      the only source to use; without it, the first that works: the tap (with --tap),
                               the AdminServer of 3.9, a client's walk
  --keep 2d,7d,4w              then deletes this ensemble's older backups: keeps all for 2 days, one a day for
                               7 days, and one a week for 4 weeks; without it, deletes nothing
  --encrypt-to KEY             encrypts for this public key of age, or for those in a file; may be repeated
  --json                       prints JSON instead of text

These make no backup. Without --connect, they cover all ensembles in the place.
  --list                       lists the backups, the times that they can restore, and their keys
  --verify                     reads each backup and its transactions again, and remembers the result
  --identity FILE              secret keys of age, with which --verify also loads encrypted backups
  --max-age 26h                fails if the last verified backup is older, if there is none, or if stored
                               transactions are more than 2 minutes late
  --no-transactions            lets --max-age and --verify pass although no transactions are copied
  --accept ID                  accepts the tree of a backup that is marked as lost, replaced or shrunk

Exit codes: 0 verified; 1 failed, incomplete, too old, or the tree has changed; 2 invalid arguments.
`;
