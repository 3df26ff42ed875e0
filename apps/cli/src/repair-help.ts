export const REPAIR_HELP = `Usage: vivarium repair PATH --to DIR [options]

Creates a startable data directory from one that fails to start, and lists every lost transaction.
PATH is never modified. Use this only if "vivarium open" shows that no intact member remains.

  --to DIR               new dataDir, readable only by you; must not already exist
  --dry-run              print what would be lost without writing anything
  --without ZXID         omit this oversized transaction; repeatable
  --salvage FILE         keep the transactions after the corruption in this log or set-aside file
  --member NAME          member to repair, if PATH contains several
  --jute-maxbuffer 4M    the servers' jute.maxbuffer, if not the default
  --max-unpacked 8G      maximum extracted size of an archive
`;
