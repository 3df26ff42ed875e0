// This file and those that load it first must parse on Node.js 12, which Ubuntu 22.04 ships.

/**
 * Supported versions of Node.js, as `[major, least minor]`. The last entry includes all later major versions.
 * @satisfies {Record<string, [number, number][]>}
 */
const SUPPORTED = {
  // Node.js 21, 22.0 and 22.1 lack zlib.crc32.
  running: [
    [20, 19],
    [22, 2],
  ],
  // These two follow from the packages in the lockfile.
  building: [
    [20, 19],
    [22, 12],
  ],
  'testing or packaging': [
    [20, 19],
    [22, 12],
    [24, 0],
  ],
};

/**
 * Returns why this version of Node.js does not suit the purpose; null if it does.
 * @param {keyof typeof SUPPORTED} purpose
 * @param {string} version
 */
function nodeRefusal(purpose, version) {
  const [major = 0, minor = 0] = version.split('.').map(Number);
  // These are not supported, but have zlib.crc32, so an existing installation keeps working.
  if (purpose === 'running' && major === 20 && minor >= 15) return null;
  const lines = SUPPORTED[purpose];
  const newest = Math.max(...lines.map(([line]) => line));
  if (major > newest || lines.some(([line, least]) => major === line && minor >= least)) return null;
  const names = lines.map(([line, least]) => (least === 0 ? line : `${line} (from ${line}.${least})`));
  return `${purpose} Vivarium needs Node.js ${names.join(', ')} or later, and this is ${version}. Install one from nodejs.org.`;
}

/**
 * Exits with a message unless the running Node.js suits the purpose.
 * @param {keyof typeof SUPPORTED} purpose
 */
function requireNode(purpose) {
  const refusal = nodeRefusal(purpose, process.versions.node);
  if (refusal === null) return;
  process.stderr.write(`vivarium: ${refusal}\n`);
  process.exit(1);
}

module.exports = { nodeRefusal, requireNode };
