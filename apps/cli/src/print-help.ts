export const LOG_HELP =
  'Usage: vivarium log print FILE\n\nPrints the transactions of a log file, one a line.';
export const SNAPSHOT_HELP =
  'Usage: vivarium snapshot print FILE\n\nPrints the znodes and sessions of a snapshot, one a line.';
