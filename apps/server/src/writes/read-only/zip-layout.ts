import { pathPartsOf } from '@vivarium/backups';
import { type CountName, isOpenEntry } from '@vivarium/contract';
import { nameOf, parentOf } from '@vivarium/jute';
import type { Job } from '../jobs/job.ts';
import type { ReadJobContext } from '../jobs/job-context.ts';
import type { SubtreeNode } from '../jobs/read-subtree.ts';
import { DATA_FILE, FILE_NAME_BYTES_MAX, isHiddenName } from '../transfer/folder-layout.ts';

const NOT_ON_WINDOWS = /[<>:"|?*]|[. ]$|^(?:CON|PRN|AUX|NUL|COM\d|LPT\d)(?:\.|$)/i;

interface FileOrFolder {
  readonly name: string;
  readonly data?: Uint8Array;
}

/** Turns znodes into files and folders, and tells the job what is lost. Parents must come before their children. */
export class ZipLayout {
  readonly #job: Job<'export'>;
  readonly #context: ReadJobContext;
  /** The folder in the archive of each znode that has one. */
  readonly #folders = new Map<string, string>();
  /** The paths in the archive, each with its name as Windows and macOS compare it. */
  readonly #caseless = new Set<string>();
  /** Whether the archive lacks a value that it could hold. */
  lacksValues = false;

  constructor(job: Job<'export'>, context: ReadJobContext) {
    this.#job = job;
    this.#context = context;
  }

  entriesOf(node: SubtreeNode): FileOrFolder[] {
    const { path, stat, made } = node;
    const isTop = path === this.#job.spec.path;
    const name = isTop ? topNameOf(path) : this.#placeOf(path);
    if (made.kind === 'ephemeral') return this.list('skipped', path, 'ephemeral');
    if (name === null) return this.#miss(path, 'NO_FILE_NAME');
    const data = this.#dataOf(node);
    if (!isTop && isHiddenName(nameOf(path))) this.list('hiddenName', path, null);
    const isFile = !isTop && stat.numChildren === 0;
    if (!isFile || data !== null) this.#checkName(path, nameOf(`/${name}`));
    if (isFile) return data === null ? [] : [{ name, data }];
    this.#folders.set(path, name);
    const own = data === null || data.length === 0 ? [] : [{ name: `${name}/${DATA_FILE}`, data }];
    return [{ name: `${name}/` }, ...own];
  }

  list(what: CountName<'export'>, path: string, detail: string | null): [] {
    this.#job.add(what);
    this.#job.item(what, path, { detail });
    return [];
  }

  #miss(path: string, code: string): [] {
    this.#job.endsPartly();
    return this.list('missed', path, code);
  }

  /** Lists a znode that the archive holds, but that some systems cannot unpack. */
  #checkName(path: string, name: string): void {
    const caseless = path.replace(/[^/]*$/, () => name.normalize().toLowerCase());
    if (Buffer.byteLength(name) > FILE_NAME_BYTES_MAX) this.list('badFileName', path, 'longName');
    else if (NOT_ON_WINDOWS.test(name)) this.list('badFileName', path, 'windowsName');
    else if (this.#caseless.has(caseless)) this.list('badFileName', path, 'sameName');
    if (path !== '/') this.#caseless.add(caseless);
  }

  /** Returns a znode's path in the archive; null if an upload would take that path for another znode. */
  #placeOf(path: string): string | null {
    const [name, parent] = [nameOf(path), this.#folders.get(parentOf(path))];
    return parent === undefined || name === DATA_FILE || name.includes('\\') ? null : `${parent}/${name}`;
  }

  /** Returns the bytes to store; null if they are masked or cannot be read. */
  #dataOf({ path, data, acl, made, fault }: SubtreeNode): Uint8Array | null {
    const isWithheld = this.#job.spec.body.withoutSecrets === true && this.#context.isSecret?.(path) === true;
    const isMasked = isWithheld || this.#context.isMasked(this.#job.author, path);
    if (isMasked || data === undefined) {
      this.lacksValues = true;
      this.#miss(path, isMasked ? 'MASKED' : (fault ?? 'NOAUTH'));
      return null;
    }
    this.#job.add('nodes');
    if (data?.length && this.#context.isSecret?.(path)) this.#job.add('secrets');
    this.#job.add('bytes', data?.length ?? 0);
    if (acl?.some(isOpenEntry) !== true) {
      this.#job.endsPartly();
      this.list('withoutAcl', path, null);
    }
    if (made.kind !== 'persistent') this.list('withoutKind', path, null);
    return data ?? new Uint8Array();
  }
}

/** Names the archive's one folder after the exported znode, unless an upload would refuse that name or skip it. */
function topNameOf(root: string): string {
  const name = root === '/' ? 'root' : nameOf(root);
  return isHiddenName(name) || pathPartsOf(name)?.[0] !== name ? 'znodes' : name;
}
