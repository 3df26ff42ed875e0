import { pathPartsOf } from '@vivarium/backups';
import { type AclView, type CountName, isOpenEntry, isSameAcl, LEFT_OUT_FILE } from '@vivarium/contract';
import { joinPath, nameOf, parentOf } from '@vivarium/jute';
import type { Visibility } from '../../auth/access/visibility.ts';
import { isReadByAnyone, isWider } from '../../writes/acl/acl-rules.ts';
import type { Job } from '../../writes/jobs/job.ts';
import type { ReadJobContext } from '../../writes/jobs/job-context.ts';
import type { SubtreeNode } from '../../writes/jobs/read-subtree.ts';
import { DATA_FILE, FILE_NAME_BYTES_MAX, isHiddenName } from '../../writes/transfer/folder-layout.ts';
import {
  formatLeftOut,
  type LeftOutLists,
  noteLeftOut,
  noteLeftOutPath,
  WHOLE_FOLDER,
} from '../../writes/transfer/left-out.ts';
import { excludePatternsOf } from './exported-nodes.ts';

const NOT_ON_WINDOWS = /[<>:"|?*]|[. ]$|^(?:CON|PRN|AUX|NUL|COM\d|LPT\d)(?:\.|$)/i;

export interface FileOrFolder {
  readonly name: string;
  readonly mtime: number;
  readonly data?: Uint8Array;
}

/** Turns znodes into files and folders, and tells the job what is lost. Parents must come before their children. */
export class ZipLayout {
  readonly #job: Job<'export'>;
  readonly #context: ReadJobContext;
  /** ACLs are compared as the author sees them, because comparing hidden hashes would confirm a guessed password. */
  readonly #visibility: Visibility;
  /** The folder in the archive of each znode that has one. */
  readonly #folders = new Map<string, string>();
  /** The paths in the archive, each with its name as Windows and macOS compare it. */
  readonly #caseless = new Set<string>();
  /** The omitted and excluded paths, keyed by the znode whose directory records them. */
  readonly #leftOut = new Map<string, LeftOutLists>();
  #rootAcl: readonly AclView[] | null = null;
  /** The parents whose new children could get a wider ACL than the root's. */
  readonly #widerFolders = new Set<string>();
  /** Whether the archive lacks a value that it could hold. */
  lacksValues = false;

  constructor(job: Job<'export'>, context: ReadJobContext) {
    this.#job = job;
    this.#context = context;
    this.#visibility = context.visibilityOf(job.author);
    for (const pattern of excludePatternsOf(job.spec.body))
      noteLeftOut(this.#leftOut, job.spec.path, 'excludePatterns', pattern);
  }

  entriesOf(node: SubtreeNode): FileOrFolder[] {
    const { path, stat, made } = node;
    const isTop = path === this.#job.spec.path;
    const name = isTop ? topNameOf(path) : this.#placeOf(path);
    if (made.kind === 'ephemeral') return this.list('skipped', path, 'ephemeral');
    if (name === null) {
      // In a record, that name stands for the parent's value.
      if (nameOf(path) !== DATA_FILE) this.#note('omitted', path);
      return this.#miss(path, 'NO_FILE_NAME');
    }
    if (isTop) this.#rootAcl = node.acl.entries && this.#visibility.shownAcl(path, node.acl.entries);
    const data = this.#dataOf(node);
    if (!isTop && isHiddenName(nameOf(path))) this.list('hiddenName', path, null);
    const isFile = !isTop && stat.numChildren === 0;
    if (data === null) this.#noteOmitted(node, isFile);
    if (!isFile || data !== null) this.#checkName(path, nameOf(`/${name}`));
    const { mtime } = stat;
    if (isFile) return data === null ? [] : [{ name, mtime, data }];
    this.#folders.set(path, name);
    if (!isTop && this.#isWiderFolder(node)) this.#widerFolders.add(path);
    const own = data === null || data.length === 0 ? [] : [{ name: `${name}/${DATA_FILE}`, mtime, data }];
    return [{ name: `${name}/`, mtime }, ...own];
  }

  noteExcluded(path: string): void {
    this.#note('excluded', path);
  }

  /** Returns the files that record what is left out, once all znodes have been seen. */
  records(): FileOrFolder[] {
    const mtime = this.#context.wallMs();
    return [...this.#leftOut].flatMap(([path, record]) => {
      const folder = this.#folders.get(path);
      return folder === undefined
        ? []
        : { name: `${folder}/${LEFT_OUT_FILE}`, mtime, data: formatLeftOut(record) };
    });
  }

  #note(list: 'omitted' | 'excluded', path: string): void {
    noteLeftOutPath(this.#leftOut, this.#job.spec.path, list, path);
  }

  /** The children of a readable znode are known, so they can still be pruned. */
  #noteOmitted({ path, value }: SubtreeNode, isFile: boolean): void {
    const isUnread = value.is === 'denied';
    if (!isFile && isUnread) noteLeftOut(this.#leftOut, path, 'omitted', WHOLE_FOLDER);
    else if (!isFile) this.#note('omitted', joinPath(path, DATA_FILE));
    if ((isFile || isUnread) && path !== this.#job.spec.path) this.#note('omitted', path);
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
    const isSpecial = name === DATA_FILE || name === LEFT_OUT_FILE || name.includes('\\');
    return parent === undefined || isSpecial ? null : `${parent}/${name}`;
  }

  /** Returns why the archive must not hold a value; null if it may. */
  #whyOmitted({ path, value, acl: { entries: acl } }: SubtreeNode): string | null {
    const { spec } = this.#job;
    const isWithheld = spec.body.withoutSecrets === true && this.#context.isSecret?.(path) === true;
    if (isWithheld || value.is === 'masked' || this.#visibility.hides(path)) return 'MASKED';
    if (value.is !== 'known' || spec.body.dropAcls === true) return null;
    // An import gives a new znode its parent's ACL, which can only stand in for the root's.
    if (acl === null) return 'aclUnknown';
    const isInherited = this.#isRootAcl(path, acl) && !this.#widerFolders.has(parentOf(path));
    return isReadByAnyone(acl) || isInherited ? null : 'aclRestricted';
  }

  #isWiderFolder({ path, acl: { entries: acl } }: SubtreeNode): boolean {
    if (acl === null || this.#rootAcl === null || this.#widerFolders.has(parentOf(path))) return true;
    return isWider(this.#visibility.shownAcl(path, acl), this.#rootAcl);
  }

  #isRootAcl(path: string, acl: readonly AclView[]): boolean {
    return this.#rootAcl !== null && isSameAcl(this.#visibility.shownAcl(path, acl), this.#rootAcl);
  }

  /** Returns the bytes to store; null if they are omitted. */
  #dataOf(node: SubtreeNode): Uint8Array | null {
    const { path, value, acl, made } = node;
    const whyOmitted = this.#whyOmitted(node);
    if (whyOmitted !== null || value.is !== 'known') {
      this.lacksValues = true;
      this.#miss(path, whyOmitted ?? node.fault ?? 'NOAUTH');
      return null;
    }
    this.#job.add('nodes');
    if (value.data?.length && this.#context.isSecret?.(path)) this.#job.add('secrets');
    this.#job.add('bytes', value.data?.length ?? 0);
    if (acl.entries?.some(isOpenEntry) !== true) {
      const { path: root, body } = this.#job.spec;
      const opensRoot = path === root && body.dropAcls !== true && !isReadByAnyone(acl.entries ?? []);
      if (opensRoot) this.#job.endsPartly();
      this.list('withoutAcl', path, opensRoot ? 'rootRestricted' : null);
    }
    if (made.kind !== 'persistent') this.list('withoutKind', path, null);
    return value.data ?? new Uint8Array();
  }
}

/** Names the archive's one folder after the exported znode, unless an upload would refuse that name or skip it. */
function topNameOf(root: string): string {
  const name = root === '/' ? 'root' : nameOf(root);
  return isHiddenName(name) || pathPartsOf(name)?.[0] !== name ? 'znodes' : name;
}
