import { ConfigError } from '../config-error.ts';
import { addressOf, type ParsedSettings } from './written-setting.ts';

/** An expression or statement of Jinja, Go's templates or ERB. */
const TEMPLATE = /\{\{[^{}\n]+\}\}|\{%[-\s]|<%[-=\s]/;
/** Without its generated server lines, a zoo.cfg would look like that of a standalone server. */
const SERVER_TEMPLATE = /^[ \t]*server\.(?:\{\{|<%)/m;
const ABOUT_ADDRESS = /zk|zoo|port|server|host|address|connect|quorum/i;

/**
 * Names the kind of a text that cannot give an address: an unfilled template, a shell script or a list of records.
 *
 * @param found what was read from the text; null if it was rejected
 * @throws ConfigError
 */
export function refuseUnusable(
  text: string,
  source: string,
  found: (ParsedSettings & { readonly jaas?: unknown }) | null,
): void {
  const settings = found?.settings.map(([, each]) => each) ?? [];
  // A text in no known format is taken for a connect string.
  const isUnread =
    found?.jaas === undefined &&
    settings.every(({ key, value }) => key === 'connect' && /[\n"]|\s-/.test(value));
  const unfilled = settings.find(({ value }) => TEMPLATE.test(value));
  if (unfilled === undefined && !isUnread && !SERVER_TEMPLATE.test(text)) return;
  const lines = text.split('\n');
  const isUnfilled = (line: string): boolean => !/^\s*#/.test(line) && TEMPLATE.test(line);
  const line = lines.findIndex((each) => isUnfilled(each) && ABOUT_ADDRESS.test(each));
  if (unfilled !== undefined || line >= 0) {
    const place = unfilled?.place.includes(' line ')
      ? unfilled.place
      : `${source} line ${(line < 0 ? lines.findIndex(isUnfilled) : line) + 1}`;
    throw new ConfigError(
      `${place}: this is an unfilled template; use the file that your deployment tool generates from it`,
    );
  }
  if (/^\s*\[\s*\{/.test(text))
    throw new ConfigError(
      `${source} is a list of records, not a connection file; enter the address as host:port`,
    );
  if (/^\s*#! ?\//.test(text) && (found === null || settings.length > 0 || addressOf(found) === undefined))
    throw new ConfigError(
      `${source} is a shell script that sets no address variable such as ZK_HOST; enter the address as host:port`,
    );
}
