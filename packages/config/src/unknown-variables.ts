import { editDistance } from './edit-distance.ts';
import { TEAM_SCHEMA } from './team.ts';
import { variablesOf } from './variable-names.ts';

export const ADMIN_USER = 'VIVARIUM_ADMIN_USER';
export const ADMIN_FILE = 'VIVARIUM_ADMIN_PASSWORD_FILE';
export const ADMIN_ENV = 'VIVARIUM_ADMIN_PASSWORD_ENV';
export const OF_ADMIN: readonly string[] = [ADMIN_USER, ADMIN_FILE, ADMIN_ENV];
/** Variables that other parts of Vivarium read, and the tag of its image as Compose files usually name it. */
export const OF_OTHERS: readonly string[] = [
  'VIVARIUM_CLI_HISTORY',
  'VIVARIUM_PROXY_PASSWORD',
  'VIVARIUM_TOKEN',
  'VIVARIUM_HEALTH_ADDRESS',
  'VIVARIUM_VERSION',
];
/** Variables of Vivarium's own tests, which the servers under test inherit. */
export const OF_TESTS =
  /^VIVARIUM_(?:[A-Z]+_(?:SEEDS?|STRIDE|RUNS)|ALL_PORTS|APPLICATIONS|BUILT|CHROMIUM|COMPARE_OUTAGE|DAY_HOURS|LANES|MUTATE|PICTURES|RELEASE|SET_UP|SOAK_SECONDS|STORM_FRAMES|SUBJECT|TEST_SCALE|TRACE|WARNINGS|ACTIONLINT|GECKODRIVER|HELM|WEED)$/;

/** Variables that name the ensemble of a command such as `vivarium status`. Servers and dashboards ignore them. */
const OF_COMMANDS = /^VIVARIUM_(?:CONNECT|CONNECT_CONFIG|URL|ENSEMBLE)$/;

const PREFIX = 'VIVARIUM_';

/**
 * Says what to write in place of a variable that sets nothing. The text never has its value, which may be a password.
 *
 * @param noEffect says that this command does not read a team's variables
 */
export function unknownVariable(variable: string, noEffect?: string): string {
  const nearest = nearestVariable(variable);
  const what = OF_COMMANDS.test(variable)
    ? 'applies only to commands such as "vivarium status"'
    : 'unknown setting';
  const unknown = `${variable}: ${what}; the closest match is ${nearest}`;
  if (noEffect !== undefined && !OF_OTHERS.includes(nearest)) return `${unknown}, which ${noEffect}`;
  return nearest === `${variable}_FILE`
    ? `${variable}: put the secret in a file and set ${nearest} to its path`
    : unknown;
}

function nearestVariable(variable: string): string {
  const indexes = (variable.match(/(?<=_)\d{1,3}(?=_|$)/g) ?? []).map(Number);
  const known = [...variablesOf(TEAM_SCHEMA, indexes), ...OF_ADMIN, ...OF_OTHERS];
  if (known.includes(`${variable}_FILE`)) return `${variable}_FILE`;
  // People also name a variable after a flag.
  const typed = variable
    .toUpperCase()
    .slice(PREFIX.length)
    .replace(/SAFE_?MODE|READ_?ONLY/, 'WRITES_MODE');
  const distances = known.map((name) => distanceTo(name.slice(PREFIX.length), typed));
  return known[distances.indexOf(Math.min(...distances))]!;
}

/** Words that are left out in a row count as one mistake, so that `MASK` finds `ENSEMBLES_0_MASK`. */
function distanceTo(name: string, typed: string): number {
  const words = name.split('_');
  const lacking = words.length - typed.split('_').length;
  const shortened =
    lacking <= 0
      ? []
      : words.slice(lacking).map((_, at) => [...words.slice(0, at), ...words.slice(at + lacking)].join('_'));
  return Math.min(editDistance(name, typed), ...shortened.map((each) => editDistance(each, typed) + 1));
}
