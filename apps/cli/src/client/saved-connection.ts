import { type ConnectionDescription, describeStored, savedFile, savedIn } from '@vivarium/server';
import { UsageError } from '../flags/usage-error.ts';
import type { Terminal } from '../terminal/terminal.ts';

type SavedConnection = ReturnType<typeof savedIn>[number];

/** The connections that the dashboard has saved in a data directory, which are read once. */
export class SavedConnections {
  readonly #dataDir: string;
  readonly #all: readonly SavedConnection[];

  constructor(dataDir: string) {
    this.#dataDir = dataDir;
    this.#all = savedIn(savedFile(dataDir));
  }

  /**
   * Rejects a word that is the title of one connection, and also the name or the title of another.
   * @param isServed whether a running dashboard has an ensemble of that name
   */
  checkUnambiguous(word: string, isServed: boolean): void {
    const meant = this.#all.filter(
      ({ name, title }) => name === word || title.toLowerCase() === word.toLowerCase(),
    );
    const choices = meant.map(({ name, title }) => `${name} (titled "${title}")`);
    if (isServed && !meant.some(({ name }) => name === word))
      choices.push("the running dashboard's own ensemble");
    if (choices.length > 1)
      throw new UsageError(
        `--ensemble ${word}: may mean ${choices.join(' or ')}. Use a name or title that only one of them has, or --connect`,
      );
  }

  hasName(name: string): boolean {
    return this.#all.some((each) => each.name === name);
  }

  /** Returns the connection that is saved under this name or title. */
  find(word: string): SavedConnection | undefined {
    return this.#all.find(({ name, title }) => name === word || title === word);
  }

  /**
   * Describes the connection that is saved under this name or title.
   * @param hasDataFlag whether `--data` has named the directory
   * @throws UsageError, ConfigError
   */
  describe(name: string, { streams }: Terminal, hasDataFlag: boolean): Promise<ConnectionDescription> {
    this.checkUnambiguous(name, false);
    const found = this.find(name);
    if (found !== undefined) return describeStored(found, []);
    const all = this.#all;
    const advice = [
      ...(all.length > 0 ? [`Use one of ${all.map((each) => each.name).join(', ')}`] : []),
      ...(all.length === 0 && !hasDataFlag ? ['Add --data DIR, --connect-config FILE or --url URL'] : []),
      'If this was the ensemble of a "vivarium up" that has stopped, replace --ensemble with its connection flags, such as --connect HOST:PORT,… or --connect-config FILE',
      ...(streams.env.VIVARIUM_URL || streams.env.VIVARIUM_CONNECT_CONFIG
        ? ['With this flag, VIVARIUM_URL and VIVARIUM_CONNECT_CONFIG are ignored']
        : []),
    ];
    throw new UsageError(
      `--ensemble ${name}: no such connection is saved in ${this.#dataDir}. ${advice.join('. ')}`,
    );
  }
}
