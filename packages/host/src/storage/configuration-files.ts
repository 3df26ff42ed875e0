import { access, readFile, realpath, rm } from 'node:fs/promises';
import path from 'node:path';
import { type DiskOrder, type Membership, readMembership } from '@vivarium/engine';
import { replaceFile, syncDirectory } from '@vivarium/platform';
import type { EnsembleConfig } from '../config/ensemble-settings.ts';
import { withoutKeys } from '../config/without-keys.ts';
import type { ZooConfig } from '../config/zoo-config.ts';
import type { Logger } from '../server/logger.ts';
import { codeOf, DiskError } from './storage-error.ts';

type StoreOrder = Extract<DiskOrder, { type: 'storeConfiguration' }>;

/** The ensemble configuration that a member starts with. */
export interface KnownConfiguration {
  readonly membership: Membership;
  /** A newer configuration that was proposed but is not committed; null if there is none. */
  readonly proposed: Membership | null;
}

const LINES_OF_ENSEMBLE = /^(?:server\.|group|weight|dynamicConfigFile$|peerType$)/;
const SECURE_ADDRESS = /^secureClientPort(?:Address)?$/;
const CLIENT_ADDRESS = /^clientPort(?:Address)?$/;

/**
 * Writes the ensemble configuration to files beside zoo.cfg, as Apache does: the committed configuration to
 * `zoo.cfg.dynamic.<version>`, to which zoo.cfg refers, and a proposed one to `zoo.cfg.dynamic.next`. Unlike Apache,
 * keeps the comments and the order of the lines in zoo.cfg.
 */
export class ConfigurationFiles {
  /** The latest committed configuration and the latest proposed one. Updated even if writing the files fails. */
  known: KnownConfiguration;
  private readonly file: string | null;
  private readonly sid: number;
  private readonly logger: Logger;

  /** `file` is the path of zoo.cfg. If it is null, configurations are not written to disk. */
  private constructor(file: string | null, sid: number, known: KnownConfiguration, logger: Logger) {
    this.file = file;
    this.sid = sid;
    this.known = known;
    this.logger = logger;
  }

  /**
   * Loads the configuration that an earlier run stored. As in Apache, later changes are written to disk only if
   * `reconfigEnabled` is set.
   */
  static async open(
    config: ZooConfig,
    ensemble: EnsembleConfig,
    logger: Logger,
  ): Promise<ConfigurationFiles> {
    const { file, member } = config;
    const { sid, membership } = ensemble;
    // Version 0 means that the server lines are in zoo.cfg itself. In that case, any `.next` file was left by an
    // earlier ensemble, so ignore it.
    const next = file === null || membership.version === 0 ? null : await readIfThere(`${file}.dynamic.next`);
    const known = { membership, proposed: next === null ? null : readMembership(next) };
    return new ConfigurationFiles(member.reconfigEnabled ? file : null, sid, known, logger);
  }

  /**
   * Writes a proposed or committed configuration. Never rejects, because a member must keep serving even if its
   * configuration files are read-only.
   */
  async store(order: StoreOrder): Promise<void> {
    const membership = readMembership(order.text);
    if (order.name === 'proposed') this.known = { ...this.known, proposed: membership };
    else this.known = { membership, proposed: this.laterThan(order.version) };
    const { file } = this;
    if (file === null) return;
    try {
      if (order.name === 'proposed') await replaceTarget(`${file}.dynamic.next`, sorted(order.text, true));
      else await this.commit(file, order, membership);
      await syncDirectory(path.dirname(file));
    } catch (error) {
      const { message } = error as Error;
      this.logger.error(
        `the ensemble's membership has changed but cannot be saved next to ${file}: ${message}; ` +
          'until it is saved, a restart will use the old membership',
      );
    }
  }

  private laterThan(version: number): Membership | null {
    const { proposed } = this.known;
    return proposed !== null && proposed.version > version ? proposed : null;
  }

  private async commit(file: string, { text, version }: StoreOrder, { members }: Membership): Promise<void> {
    const dynamic = `${file}.dynamic.${version.toString(16)}`;
    await replaceTarget(dynamic, sorted(text, false));
    const before = await readFile(file, 'latin1');
    if (!/^\s*dynamicConfigFile\b/m.test(before)) await replaceTarget(`${file}.bak`, before);
    // Remove the client addresses from zoo.cfg that this member's server line has.
    const hasClient = (members.get(this.sid)?.client ?? null) !== null;
    const hasSecure = members.get(this.sid)?.secureClient !== undefined;
    const rest = withoutKeys(
      before,
      (key) =>
        LINES_OF_ENSEMBLE.test(key) ||
        (hasClient && CLIENT_ADDRESS.test(key)) ||
        (hasSecure && SECURE_ADDRESS.test(key)),
    );
    const end = rest === '' || rest.endsWith('\n') ? '' : '\n';
    await replaceTarget(file, `${rest}${end}dynamicConfigFile=${escaped(await realpath(dynamic))}\n`);
    if (this.known.proposed === null) await rm(`${file}.dynamic.next`, { force: true });
  }
}

async function readIfThere(file: string): Promise<string | null> {
  return readFile(file, 'latin1').catch((error) => {
    if (codeOf(error) === 'ENOENT') return null;
    throw new DiskError('read', file, error);
  });
}

/** Escapes a value of a properties file, which is read as ISO 8859-1 and gives backslashes a meaning. */
function escaped(value: string): string {
  return value
    .replaceAll('\\', '\\\\')
    .replace(/[^ -~]/g, (char) => `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`);
}

/** Sorts the lines like Apache. A committed configuration has no `version=` line: the version is in its file name. */
function sorted(text: string, withVersion: boolean): string {
  const lines = text.split('\n').filter((line) => withVersion || !line.startsWith('version='));
  return lines.sort().join('\n');
}

/** Replaces a file atomically, so that a crash leaves the old or the new one. Follows a symbolic link. */
async function replaceTarget(file: string, text: string): Promise<void> {
  const target = await access(file).then(
    () => realpath(file),
    () => file,
  );
  await replaceFile(target, text, 0o644);
}
