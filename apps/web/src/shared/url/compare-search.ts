/** URL parameters of the Compare page. */
export interface CompareSearch {
  path?: string;
  /** The other side: its ensemble (default: this one) and its path. */
  ensemble?: string;
  other?: string;
  /** The job whose results are shown. */
  job?: string;
  /** The znode whose difference is shown. */
  node?: string | undefined;
}

export function validateCompareSearch(search: Record<string, unknown>): CompareSearch {
  const names = ['path', 'ensemble', 'other', 'job', 'node'];
  return Object.fromEntries(
    Object.entries(search).filter(
      ([name, value]) => names.includes(name) && typeof value === 'string' && value !== '',
    ),
  );
}
