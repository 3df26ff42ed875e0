/** Printed by `vivarium restore --help`. Kept apart, so that printing it does not load the web server. */
export const RESTORE_HELP = `Usage: vivarium restore [SOURCE] --to DIR [--at ZXID|TIME] [options]
       vivarium restore [SOURCE] --subtree PATH --connect HOST:PORT,… [--at ZXID|TIME] [options]

Writes a data folder for a new ensemble: without sessions and ephemerals, with the sequence counters, and with a
higher epoch. SOURCE keeps its data. It is a backup, its download, a folder of backups, a member's data folder
(DATA or DATA,LOGS), or a dashboard's data folder with the tap's history; without it, .vivarium.

  --to DIR                     the new data folder; it must be missing or empty
  --at ZXID|TIME               the tree after a transaction, such as 0x500001a2f, or at a time: 14:32:05,
                               "2026-12-26 14:32", 2026-12-26T13:32:05Z, "10m ago". Without a zone, this machine's.
                               14:32:05 ends just before that second, so it leaves out a delete of 14:32:05.
                               A moment that SOURCE does not reach needs --accept-loss. Without --at, the newest tree
  --before ZXID                the tree just before that transaction
  --ensemble NAME              which ensemble, if SOURCE has several
  --s3 FILE                    reads backups from S3, as described in a YAML file; SOURCE is then a backup's id
  --identity FILE              the private age key of encrypted backups; may be given several times
  --accept-loss                restores although writes may be missing, and says which
  --epoch N                    the new epoch; without it, at least 1000 above the last known one
  --persistent                 stores containers and TTL nodes as persistent znodes, for ZooKeeper 3.4
  --keeper                     prints the steps for ClickHouse Keeper, also if SOURCE does not say that it is of Keeper

With --subtree, it writes into a running ensemble instead. It shows a preview first, and asks for the znode's name.

  --subtree PATH               the znode to restore, with everything below it; znodes created later stay
  --connect HOST:PORT,…        the ensemble; the flags of "vivarium up" for logins, TLS and proxies apply too
  --dry-run                    shows only the preview
  --write                      writes without asking
  --unlock REASON              unlocks a locked ensemble, such as one tagged PROD; the audit log keeps the reason
  --data DIR                   where the audit log and the undo record go; without it, .vivarium
`;
