/** When this list was last compared with Apache's security page and release notes. */
export const LISTED_IN = '2026-12';
export const LATEST = '3.9.6';
export const OLDEST_SUPPORTED = '3.8.0';
/** ZOOKEEPER-4925: a follower can miss transactions. */
export const LOSES_DATA = '3.9.3';

/** Each range names the first release with the fault, and the first without it. */
export const VULNERABILITIES: Readonly<Record<string, readonly (readonly [string, string])[]>> = {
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
};
