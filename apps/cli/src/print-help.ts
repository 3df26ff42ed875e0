export const LOG_HELP =
  'Usage: vivarium log print FILE\n\nPrints the transactions in a log file, one per line.';
export const SNAPSHOT_HELP =
  'Usage: vivarium snapshot print FILE\n\nPrints the znodes and sessions in a snapshot, one per line.';
