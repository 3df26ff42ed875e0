// An import has one or more sources, such as `base` and `prod`. Each is an upload, and a later one overrides the earlier
// ones by path. A source overrides only what it states: a directory without a data file leaves the earlier value in
// place, and a file without ACLs the earlier ACL. Where a later source says that it has left something out, the earlier
// value is not written either, because it is not the one that belongs there.
import { type ImportFinding, type ImportFormat, isFolderFormat, UPLOAD_BYTES_MAX } from '@vivarium/contract';
import { isWithin, movedPath, nameOf, parentOf, parentOrNull } from '@vivarium/jute';
import { tooLarge } from '../../base/faults.ts';
import type { JobContext } from '../jobs/job-context.ts';
import type { PlanDraft } from '../plans/plan-draft.ts';
import { missingParent, type WantedNode } from '../plans/wanted-node.ts';
import { LeftOutPaths } from '../transfer/left-out.ts';
import { placeBelow } from '../transfer/target-path.ts';
import type { UploadHead } from '../transfer/upload-head.ts';
import { canHoldName } from './prunable-upload.ts';

const CHUNK = 512;
const WHY_KEPT = { excluded: 'pruneExcluded', omitted: 'pruneOmitted', submodule: 'pruneSubmodule' } as const;

export interface ImportSource {
  readonly upload: string;
  readonly head: UploadHead;
  /** The path in the tree that replaces the upload's root. */
  readonly place: string;
  readonly lacking: LeftOutPaths;
}

export interface SourceNode extends WantedNode {
  /** Whether an implied znode has no data in the source, as opposed to data that the format cannot state. */
  readonly isKnownEmpty?: boolean;
}

/** Returns where the root of each upload goes. A single upload goes to the target, whatever its paths. */
export function placeOfSource(head: UploadHead, target: string, sources: number): string {
  return sources === 1 ? target : placeBelow(target, head.source, head.root);
}

export class ImportSources {
  readonly all: readonly ImportSource[];
  readonly #context: JobContext;
  readonly #target: string;
  #configsets: Promise<ReadonlySet<string>> | undefined;

  private constructor(context: JobContext, all: readonly ImportSource[], target: string) {
    this.all = all;
    this.#context = context;
    this.#target = target;
  }

  /** @throws the errors of `UploadStore.head` */
  static async open(context: JobContext, uploads: readonly string[], target: string): Promise<ImportSources> {
    const all: ImportSource[] = [];
    for (const upload of uploads) {
      const head = await context.uploads.head(upload);
      const place = placeOfSource(head, target, uploads.length);
      const records = (head.leftOut ?? []).map((each) => ({
        ...each,
        path: movedPath(each.path, head.root, place),
      }));
      all.push({ upload, head, place, lacking: new LeftOutPaths(records) });
    }
    return new ImportSources(context, all, target);
  }

  /** Returns the source that has given a znode its value. */
  of({ source = 0 }: WantedNode): ImportSource {
    return this.all[source] as ImportSource;
  }

  /** Says why the sources tell nothing about a subtree, which pruning then keeps; null if they do. */
  readonly whyUnknown = (path: string): string | null => {
    for (const [index, { head, lacking }] of this.all.entries()) {
      // A later text file only overrides, but a later directory may have files that its upload has skipped.
      const limitsNames = index === 0 || isFolderFormat(head.source);
      if (limitsNames && !canHoldName(head.source, nameOf(path))) return 'pruneName';
      if (this.#isWithheld(head.source, path)) return 'pruneMasked';
      if (lacking.lacksValue(path)) return WHY_KEPT[lacking.reasonOf(path) ?? 'omitted'];
    }
    return null;
  };

  /** Whether pruning clears the data of a znode that the sources only imply. */
  async lacksData({ path, isKnownEmpty }: SourceNode): Promise<boolean> {
    if (isKnownEmpty !== true) return false;
    if (this.all.some(({ head, lacking }) => this.#isWithheld(head.source, path) || lacking.lacksValue(path)))
      return false;
    // Solr stores whether a configset is trusted in its znode, and treats one without that flag as trusted.
    if (nameOf(parentOf(movedPath(path, '/', this.#context.chroot || '/'))) !== 'configs') return true;
    this.#configsets ??= this.#findConfigsets();
    return !(await this.#configsets).has(path);
  }

  /**
   * Returns the znodes of all sources in chunks, parents first, and lists in the draft what it leaves out. Only the
   * overrides are held in memory.
   * @throws TOO_LARGE
   */
  async *nodes(draft: PlanDraft, onRead: (lines: number) => void): AsyncGenerator<SourceNode[]> {
    const overrides = new Map<string, SourceNode>();
    const skipped = new Map<string, string>();
    let bytes = 0;
    for (let index = 1; index < this.all.length; index += 1)
      for await (const nodes of this.#read(index, draft, skipped, onRead))
        for (const node of nodes) {
          bytes += node.path.length + (node.data?.length ?? 0);
          if (bytes > UPLOAD_BYTES_MAX) throw tooLarge('UPLOAD');
          overrides.set(node.path, overridden(overrides.get(node.path), node));
        }
    const supplied = new Set(
      [...overrides.values()].flatMap(({ path, isImplied }) => (isImplied ? [] : [path])),
    );
    const listSkipped = (): void => {
      for (const [path, why] of skipped) if (!supplied.has(path)) draft.leaveOut('skipped', path, why);
      skipped.clear();
    };
    for await (const nodes of this.#read(0, draft, skipped, onRead)) {
      listSkipped();
      yield nodes.map((node) => {
        const later = overrides.get(node.path);
        overrides.delete(node.path);
        return later === undefined ? node : overridden(node, later);
      });
    }
    listSkipped();
    const rest = [...overrides.values()];
    for (let at = 0; at < rest.length; at += CHUNK) yield rest.slice(at, at + CHUNK);
  }

  /** Returns the znodes of one source under their paths in the tree, and adds those that it drops to `skipped`. */
  async *#read(
    index: number,
    draft: PlanDraft,
    skipped: Map<string, string>,
    onRead: (lines: number) => void,
  ): AsyncGenerator<SourceNode[]> {
    const { upload, head, place, lacking } = this.all[index] as ImportSource;
    const later = this.all.slice(index + 1);
    const source = this.all.length === 1 ? undefined : index;
    const isFromFolder = isFolderFormat(head.source);
    let needsAncestors = source !== undefined;
    for await (const lines of this.#context.uploads.nodes(upload, CHUNK)) {
      const nodes: SourceNode[] = [];
      for (const line of lines) {
        if ('failure' in line) {
          leaveOutLine(draft, line.failure, head, place, source);
          continue;
        }
        const path = movedPath(line.node.path, head.root, place);
        if (needsAncestors) nodes.push(...this.#ancestorsOf(path).map((each) => ({ ...each, source })));
        needsAncestors = false;
        // A directory without a data file has no data. A text file may have no way to give data to its root.
        const isKnownEmpty = head.source !== 'vivarium' && (isFromFolder || path !== place);
        const node = Object.assign(line.node, { path, source, isFromFolder, isKnownEmpty });
        if (lacking.reasonOf(path) === 'excluded') skipped.set(path, 'excluded');
        else if (!later.some((each) => each.lacking.lacksValue(path))) nodes.push(node);
        else if (later.every((each) => each.lacking.reasonOf(path) === null))
          nodes.push({ ...node, data: null, isImplied: true });
        else if (!node.isImplied) skipped.set(path, 'leftOutLater');
      }
      yield nodes;
      onRead(lines.length);
    }
  }

  /** Returns the ancestors within the target, which another source may give a value. */
  #ancestorsOf(path: string): WantedNode[] {
    const ancestors: WantedNode[] = [];
    for (let up = parentOrNull(path); up !== null && isWithin(up, this.#target); up = parentOrNull(up))
      ancestors.unshift(missingParent(up));
    return ancestors;
  }

  async #findConfigsets(): Promise<Set<string>> {
    const found = new Set<string>();
    for (const { upload, head, place } of this.all)
      for await (const lines of this.#context.uploads.nodes(upload, CHUNK))
        for (const line of lines)
          if ('node' in line && nameOf(line.node.path) === 'solrconfig.xml')
            found.add(movedPath(parentOf(line.node.path), head.root, place));
    return found;
  }

  #isWithheld(format: ImportFormat, path: string): boolean {
    return format === 'folder' && this.#context.isSecret(path);
  }
}

function overridden(earlier: SourceNode | undefined, later: SourceNode): SourceNode {
  if (earlier === undefined) return later;
  const hasChildren = earlier.hasChildren || later.hasChildren;
  if (later.isImplied) {
    const isKnownEmpty = earlier.isKnownEmpty === true || later.isKnownEmpty === true;
    return { ...(earlier.isImplied && later.isFromFolder ? later : earlier), hasChildren, isKnownEmpty };
  }
  const { kind, kindKnown, ttlMs } = later.kindKnown || earlier.kind === 'ephemeral' ? later : earlier;
  const acl = later.acl ?? earlier.acl;
  return { ...later, hasChildren, kind, kindKnown, ttlMs, acl, counter: later.counter ?? earlier.counter };
}

function leaveOutLine(
  draft: PlanDraft,
  { code, line, about }: ImportFinding,
  head: UploadHead,
  place: string,
  source: number | undefined,
): void {
  // The root of a folder is only its name, so its files are listed under their paths in the tree.
  const subject = isFolderFormat(head.source) && about !== null ? movedPath(about, head.root, place) : about;
  const isPath = subject?.startsWith('/') === true;
  const detail = ['BAD_UPLOAD', line, code, ...(isPath ? [] : [subject ?? ''])].join(' ').trimEnd();
  draft.leaveOut('failed', isPath ? subject : '/', detail, source);
}
