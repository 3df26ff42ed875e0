/** When this list was last compared with Apache's security page and release notes. */
export const LISTED_IN = '2026-12';
export const LATEST = '3.10.0';
export const LATEST_OF_3_9 = '3.9.7';
export const OLDEST_SUPPORTED = '3.8.0';
/** ZOOKEEPER-4925: a follower can miss transactions. */
export const LOSES_DATA = '3.9.3';

type Ranges = readonly (readonly [first: string, fixed: string])[];

const FIXED_IN_3_9_6: Ranges = [
  ['3.8.0', '3.8.7'],
  ['3.9.0', '3.9.6'],
];
const fixedIn397 = (first: string): Ranges => [
  [first, '3.8.8'],
  ['3.9.0', '3.9.7'],
];

/**
 * Each range names the first release with the fault, and the first without it. Where the heading of an advisory and its
 * description disagree, the description counts. The list omits CVE-2016-5017, which concerns only the C shell.
 */
export const VULNERABILITIES: Readonly<Record<string, Ranges>> = {
  'CVE-2026-115448': fixedIn397('3.8.0'),
  'CVE-2026-100302': fixedIn397('3.7.0'),
  'CVE-2026-100300': fixedIn397('0.0.0'),
  'CVE-2026-100252': fixedIn397('3.8.0'),
  'CVE-2026-100235': fixedIn397('0.0.0'),
  'CVE-2026-84501': FIXED_IN_3_9_6,
  'CVE-2026-84439': FIXED_IN_3_9_6,
  'CVE-2026-79993': FIXED_IN_3_9_6,
  'CVE-2026-59969': FIXED_IN_3_9_6,
  'CVE-2026-59739': FIXED_IN_3_9_6,
  'CVE-2026-24281': [
    ['3.8.0', '3.8.6'],
    ['3.9.0', '3.9.5'],
  ],
  'CVE-2026-24308': [
    ['3.8.0', '3.8.6'],
    ['3.9.0', '3.9.5'],
  ],
  'CVE-2025-58457': [['3.9.0', '3.9.4']],
  'CVE-2024-51504': [['3.9.0', '3.9.3']],
  'CVE-2024-23944': [
    ['3.6.0', '3.7.3'],
    ['3.8.0', '3.8.4'],
    ['3.9.0', '3.9.2'],
  ],
  'CVE-2023-44981': [
    ['0.0.0', '3.7.2'],
    ['3.8.0', '3.8.3'],
    ['3.9.0', '3.9.1'],
  ],
  'CVE-2019-0201': [
    ['0.0.0', '3.4.14'],
    ['3.5.0', '3.5.5'],
  ],
  'CVE-2018-8012': [
    ['0.0.0', '3.4.10'],
    ['3.5.0', '3.5.4'],
  ],
  'CVE-2017-5637': [
    ['3.4.0', '3.4.10'],
    ['3.5.0', '3.5.3'],
  ],
};
