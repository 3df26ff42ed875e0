import { searchValidator, text } from './search-validator.ts';

/** URL parameters of the Compare page. */
export const validateCompareSearch = searchValidator({
  path: text,
  /** The other side: its ensemble (default: this one) and its path. */
  ensemble: text,
  other: text,
  /** The job whose results are shown. */
  job: text,
  /** The znode whose difference is shown. */
  node: text,
  /** The filter of the rows. */
  has: text,
});
export type CompareSearch = ReturnType<typeof validateCompareSearch>;
