export const OPEN_HELP = `Usage: vivarium open PATH… [options]
       vivarium open --s3 FILE [ID] [--identity FILE] [--at ZXID|TIME]

Opens the files of stopped or broken members in the dashboard, showing whether they can start, their tree,
and every earlier state in their logs. The files are never modified.

PATH is one of
  a directory    a dataDir, its version-2, or a directory containing one or more members
  DATA,LOGS      both directories of a member that uses dataLogDir
  a file         a snapshot (also .gz or .snappy), a transaction log, a .tar.gz, a .tar or a .zip
  a backup       a directory created by "vivarium backup"

  --port 8080            dashboard port (default: 8080 or the next free port)
  --open                 open the dashboard in your browser
  --json                 print the findings in "vivarium doctor" format and exit
  --jute-maxbuffer 4M    the servers' jute.maxbuffer, if not the default
  --max-unpacked 8G      maximum extracted size of an archive; K, M, G or T
  --s3 FILE              open backup ID (default: the newest) from the S3 storage described in a YAML file
  --identity FILE        age secret key for an encrypted backup
  --at ZXID|TIME, --before ZXID, --ensemble NAME
                         open the tree that "vivarium restore" would select with these flags
  --host 0.0.0.0 --published-on-loopback
                         for containers whose port is published only on the loopback address
`;
