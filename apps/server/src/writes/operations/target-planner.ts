import { inParallel } from '@vivarium/base';
import { createRequestBytes, OPEN_ACL, setRequestBytes } from '@vivarium/client';
import {
  type AclView,
  hasDigest,
  isOpenEntry,
  isSameAcl,
  maskDigests,
  type PlanWarning,
} from '@vivarium/contract';
import { Perms, parentOf, parentOrNull, type Stat } from '@vivarium/jute';
import type { Visibility } from '../../auth/access/visibility.ts';
import { hasAuth, isOpenAcl, isWider, isWiderForAnyone } from '../acl/acl-rules.ts';
import type { RequestedAcls } from '../acl/own-login.ts';
import { SequenceCounters } from '../jobs/sequence-counters.ts';
import {
  type CurrentNode,
  type CurrentNodeResult,
  type CurrentReader,
  seenNode,
} from '../plans/current-node.ts';
import { oldValueOf } from '../plans/excerpt.ts';
import type { PlanDraft } from '../plans/plan-draft.ts';
import { base64, contentOf, type ExpectedStat, type LeftOut } from '../plans/step.ts';
import { type StepChecks, warningsField } from '../plans/step-checks.ts';
import { toUndoChange, toUndoCreate } from '../plans/undo-needs.ts';
import { syntaxWarningOf } from '../plans/value-syntax.ts';
import { hasSameData, hasSameKind, missingParent, type WantedNode } from '../plans/wanted-node.ts';
import { limitOfPath, TOO_LARGE_DATA } from '../znodes/write-limits.ts';
import { planCounters } from './counter-steps.ts';

const IN_FLIGHT = 512;
/** A batch ends once its new values, and the present ones that it is expected to read, are this large. */
const BATCH_BYTES = 4_194_304;
/** Most znodes in a batch until the sizes of half as many present values are known. */
const UNSAMPLED_MAX = 128;

export interface TargetOptions {
  readonly read: CurrentReader;
  /** Comparing a hidden value would confirm a guess. So would hashes, if the author chooses the ACLs of the source. */
  readonly visibility: Pick<Visibility, 'hides'> & Partial<Visibility>;
  /** Needed unless the ACLs of the source are in the tree now. */
  readonly requestedAcls?: RequestedAcls | undefined;
  /** Null for a plan that is only counted. */
  readonly checks: StepChecks | null;
  /** A copy overwrites nothing. A restore is not held to the limits of new paths, because any client may exceed them. */
  readonly kind: 'import' | 'restore' | 'copy';
  /** Whether the source distinguishes null data from empty data. */
  readonly isExact: boolean;
  /** Whether the source may be another ensemble, whose paths and settings mean nothing here. */
  readonly isForeign?: boolean;
  /** Whether existing znodes keep their ACL, and a new one is never opened to everyone further than its parent. */
  readonly keepsAcls?: boolean;
  /** The ACL of new znodes that cannot get their parent's. */
  readonly chosenAcl?: readonly AclView[] | undefined;
  /** Returns whether a change is left out, because the user has not seen it. */
  readonly isUnseen?: (current: CurrentNode, isWider: boolean) => boolean;
  /** Whether a value is masked where it comes from, and not at its path in the target. */
  readonly unmasks: (node: WantedNode) => boolean;
  /** Returns the data to write in place of a value that the author may read. Default: that of the source. */
  readonly replacing?: (node: WantedNode, value: Uint8Array) => Uint8Array | null;
  /** Is told each znode of the source, and what is at its path. */
  readonly onCompared?: (node: WantedNode, current: CurrentNodeResult) => void;
}

/** A znode of the target, as the plan leaves it for its children. */
interface Parent {
  /** `absent` if it is missing and cannot be created; `taken` if the children must not be put below it. */
  readonly state: 'existing' | 'new' | 'absent' | 'taken' | 'ephemeral';
  /** Null if it is unknown. */
  readonly acl: readonly AclView[] | null;
  /** The ACL that children are compared with: that of the nearest ancestor that is not wider than its own parent. */
  readonly bound: readonly AclView[] | null;
  /** Set if the znode exists, and the plan leaves its ACL alone. */
  readonly expects?: ExpectedStat;
  /** If the plan changes its ACL: the old and the new one. */
  readonly possibleAcls?: readonly (readonly AclView[] | null)[];
}

const ABSENT: Parent = { state: 'absent', acl: null, bound: null };
const PARENT_FAULTS = {
  absent: 'NONODE',
  taken: 'NODEEXISTS',
  ephemeral: 'NOCHILDRENFOREPHEMERALS',
} as const;

/** Plans the writes that bring the znodes of a file, a past tree or another subtree into the tree. */
export class TargetPlanner {
  readonly #draft: PlanDraft;
  readonly #options: TargetOptions;
  readonly #parents = new Map<string, Parent>();
  readonly #counters = new SequenceCounters();
  #hasBegun = false;
  /** Average size of the present values in the last batch. */
  #presentBytes = 0;
  #hasSample = false;

  constructor(draft: PlanDraft, options: TargetOptions) {
    this.#draft = draft;
    this.#options = options;
  }

  /** Plans the next znodes. Parents come before their children; the missing ancestors of the first are created. */
  async add(given: readonly WantedNode[]): Promise<void> {
    const ancestors: WantedNode[] = [];
    if (!this.#hasBegun && given[0] !== undefined)
      for (let up = parentOrNull(given[0].path); up !== null; up = parentOrNull(up))
        ancestors.unshift(missingParent(up));
    this.#hasBegun ||= given.length > 0;
    let [batch, bytes] = [ancestors, 0];
    for (const node of given) {
      batch.push(node);
      bytes += (node.data?.length ?? 0) + this.#presentBytes;
      if (bytes < BATCH_BYTES && (this.#hasSample || batch.length < UNSAMPLED_MAX)) continue;
      await this.#addBatch(batch);
      [batch, bytes] = [[], 0];
    }
    await this.#addBatch(batch);
  }

  async #addBatch(nodes: readonly WantedNode[]): Promise<void> {
    // Nothing exists below a missing znode, also if that is among these.
    const missing = new Set<string>();
    for (const { path } of nodes) {
      const parent = parentOf(path);
      const state = this.#parents.get(parent)?.state;
      if (state === 'new' || state === 'absent' || missing.has(parent)) missing.add(path);
    }
    const possible = nodes.filter(({ path }) => !missing.has(path));
    const currentNodes = new Map<WantedNode, CurrentNodeResult>();
    await inParallel(possible, IN_FLIGHT, async (node) => currentNodes.set(node, await this.#read(node)));
    const sizes = [...currentNodes.values()].map((each) =>
      each !== 'NOAUTH' && each?.value.is === 'known' ? each.stat.dataLength : 0,
    );
    this.#hasSample ||= sizes.length >= UNSAMPLED_MAX / 2;
    if (sizes.length > 0) this.#presentBytes = sizes.reduce((sum, size) => sum + size) / sizes.length;
    for (const node of nodes) {
      if (node.isImplied && this.#parents.has(node.path)) continue;
      // The value of an implied znode is not compared, so it does not count as used.
      const hides = !node.isImplied && this.#options.visibility.hides;
      const current = seenNode(node.path, currentNodes.get(node) ?? null, hides);
      this.#options.onCompared?.(node, current);
      const parent = await this.#plan(this.#adapted(node, current), current);
      if (!node.hasChildren) continue;
      const { bound } = parent;
      const isHidden = bound !== null && this.#hidesHashes(node.path, bound);
      this.#parents.set(node.path, isHidden ? { ...parent, bound: maskDigests(bound) } : parent);
    }
    await this.#draft.flush();
  }

  /** Plans the sequence counters, once all znodes are planned. */
  async finish(): Promise<void> {
    const shortfalls = await this.#counters.planned(async (path) => {
      const current = this.#parents.get(path)?.state === 'new' ? null : await this.#options.read(path);
      return current === 'NOAUTH' ? null : current;
    });
    planCounters(this.#draft, shortfalls);
    await this.#draft.flush();
  }

  /**
   * Skips the ACL of a leaf that stays as it is, unless the source has an ACL to compare. No stat can replace that
   * comparison, because the ACLs in an export may have been edited.
   */
  #read(node: WantedNode): Promise<CurrentNodeResult> {
    const { read, visibility, isExact, chosenAcl = [] } = this.#options;
    // An interrupted job leaves a znode unfinished if that was to get children, a counter or an ACL with `auth`.
    const mayBeUnfinished = node.hasChildren || node.counter !== undefined || hasAuth(chosenAcl);
    if (node.acl !== null || node.isImplied || mayBeUnfinished) return read(node.path);
    return read(
      node.path,
      (current) =>
        mayBeParent(current.stat) ||
        visibility.hides(node.path) ||
        !hasSameKind(node, current) ||
        !hasSameData(this.#adapted(node, current), current, isExact),
    );
  }

  #adapted(node: WantedNode, current: CurrentNodeResult): WantedNode {
    const { replacing } = this.#options;
    const value = current === 'NOAUTH' ? null : current?.value;
    if (replacing === undefined || value?.is !== 'known' || value.data === null) return node;
    const data = replacing(node, value.data);
    return data === node.data ? node : { ...node, data };
  }

  #plan(node: WantedNode, current: CurrentNodeResult): Parent | Promise<Parent> {
    const { checks, kind } = this.#options;
    if (current !== null && current !== 'NOAUTH') checks?.see(current.acl.entries);
    if (node.isImplied && current !== null) {
      // The ancestors of a copy and the root are not part of the source, so its numbers prove nothing about them.
      if (kind !== 'copy' && node.path !== '/') this.#counters.see(node, false);
      return existing(current);
    }
    if (checks?.isSystem(node.path)) return this.#leaveOut('skipped', node, 'KEEPER_SYSTEM_TREE', current);
    const isUnreadable = current === 'NOAUTH' || current?.value.is === 'denied';
    if (node.isHidden === true || isUnreadable)
      return this.#leaveOut(kind === 'restore' ? 'hidden' : 'failed', node, 'NOAUTH', current);
    if (node.kind === 'ephemeral') {
      this.#counters.see(node, false);
      return this.#leaveOut('skipped', node, node.owner ?? node.kind, current);
    }
    const isSame = current !== null && hasSameData(node, current, this.#options.isExact);
    // Creating an unfinished znode again only sets its final ACL.
    if (current === null || (current.isUnfinished && isSame)) return this.#create(node, current);
    this.#counters.see(node, false);
    return this.#change(node, current, isSame);
  }

  async #create(node: WantedNode, current: CurrentNode | null): Promise<Parent> {
    const { path, data, kind, ttlMs, hasChildren, counter } = node;
    const { checks, keepsAcls, chosenAcl } = this.#options;
    const parent = this.#parents.get(parentOf(path));
    // The source got its first child while it was read.
    if (parent === undefined) return this.#leaveOut('failed', node, 'PARENT_CHANGED', current);
    if (parent.state !== 'existing' && parent.state !== 'new')
      return this.#leaveOut('failed', node, PARENT_FAULTS[parent.state], current);
    const isTooOpen = keepsAcls === true && node.acl !== null && isWiderForAnyone(node.acl, parent.acl);
    const own = (isTooOpen ? null : node.acl) ?? current?.acl.entries ?? null;
    // Neither ACL will do if each gives everyone something that the other does not.
    const mayInherit = own === null && !(node.acl && parent.acl && isWiderForAnyone(parent.acl, node.acl));
    const revealsHashes =
      this.#hidesHashes(parentOf(path), parent.acl ?? []) && this.#options.visibility.showsHashes?.(path);
    const inherited = mayInherit && !revealsHashes ? (checks?.inheritable(parent.acl) ?? null) : null;
    const wanted = own ?? inherited ?? chosenAcl;
    if (wanted === undefined) {
      this.#draft.report.add('aclNeeded');
      return this.#leaveOut('failed', node, 'ACL_NEEDED', current);
    }
    const acl = this.#storable(wanted, current?.acl.entries ?? parent.acl);
    if (typeof acl === 'string') return this.#leaveOut('failed', node, acl, current);
    const limit = limitOfPath(path);
    if (limit !== null && this.#options.kind !== 'restore')
      return this.#leaveOut('failed', node, `TOO_LARGE ${limit}`, current);
    if ((await checks?.fits(createRequestBytes(path, data?.length ?? 0, acl, ttlMs))) === false)
      return this.#leaveOut('failed', node, TOO_LARGE_DATA, current);
    const isOpener = parent.bound === null || isWider(acl, parent.bound);
    const of = parent.expects === undefined ? null : parent.acl;
    const undo = toUndoCreate(acl, parent.possibleAcls ?? [parent.acl]);
    const needs = { path, perms: Perms.create, of, acl, nodes: 1, bytes: data?.length ?? 0, undo };
    const warnings: PlanWarning[] = (await checks?.warningsOf(needs)) ?? [];
    if (isOpener) warnings.unshift('widerThanParent');
    this.#countIgnoredAcl(node, wanted);
    if (this.#unmasks(node)) warnings.unshift('unmasked');
    if (ttlMs !== null && this.#options.isForeign) warnings.push('ttlUnverified');
    if (this.#options.kind === 'import') warnings.push(...(await syntaxWarningOf(path, null, data)));
    const isMissingParent = node.isImplied && node.isFromFolder !== true;
    this.#draft.add({
      op: 'create',
      path,
      data: base64(data),
      acl,
      kind,
      ttlMs,
      hasChildren,
      counter,
      parent: parent.expects,
      from: node.from,
      source: node.source,
      ...(isMissingParent ? { isMissingParent } : {}),
      ...(inherited === null || (inherited.some(isOpenEntry) && !hasDigest(inherited))
        ? {}
        : { inheritsAcl: true }),
      ...warningsField(warnings),
    });
    this.#counters.see(node, current === null);
    this.#list('create', node, isMissingParent ? 'PARENT' : null);
    return { state: current === null ? 'new' : 'existing', acl, bound: isOpener ? parent.bound : acl };
  }

  async #change(node: WantedNode, current: CurrentNode, isDataSame: boolean): Promise<Parent> {
    const { path, data, hasChildren, counter } = node;
    const { checks, kind, keepsAcls, isUnseen } = this.#options;
    const wanted =
      (keepsAcls === true ? null : node.acl) ?? (current.isUnfinished ? current.acl.entries : null);
    const isHidden = current.acl.entries !== null && this.#hidesHashes(path, current.acl.entries);
    const known = isHidden ? maskDigests(current.acl.entries) : current.acl.entries;
    const comparable = isHidden ? null : current.acl.entries;
    const acl = wanted === null ? null : this.#storable(wanted, current.acl.entries, comparable);
    const isAclSame =
      acl === null ||
      (typeof acl !== 'string' && !current.isUnfinished && comparable !== null && isSameAcl(acl, comparable));
    const isKindSame = hasSameKind(node, current);
    this.#countIgnoredAcl(node, current.acl.entries);
    if (isDataSame && isAclSame && isKindSame) {
      this.#draft.addSame(path, contentOf(current.stat));
      return existing(current);
    }
    if (kind === 'copy') return { ...this.#leaveOut('failed', node, 'NODEEXISTS', current), state: 'taken' };
    if (!isKindSame) return this.#leaveOut('conflict', node, null, current);
    if (typeof acl === 'string') return this.#leaveOut('failed', node, acl, current);
    if (!isDataSame && (await checks?.fits(setRequestBytes(path, data?.length ?? 0))) === false)
      return this.#leaveOut('failed', node, TOO_LARGE_DATA, current);
    const after = isAclSame ? undefined : acl;
    const widens = after !== undefined && (known === null || isWider(after, known));
    if (isUnseen?.(current, widens)) return this.#leaveOut('failed', node, 'SUBTREE_CHANGED', current);
    const bytes = current.stat.dataLength;
    const perms = (isDataSame ? 0 : Perms.write) | (isAclSame ? 0 : Perms.admin);
    const growth = isDataSame ? 0 : (data?.length ?? 0) - bytes;
    const undo = toUndoChange(path, isDataSame ? undefined : bytes, after);
    const warnings =
      (await checks?.warningsOf({ path, perms, of: current.acl.entries, acl: after, bytes: growth, undo })) ??
      [];
    if (!isDataSame && this.#unmasks(node)) warnings.unshift('unmasked');
    const { value } = current;
    const old = value.is === 'known' ? value.data : bytes > 0 ? 'masked' : null;
    if (!isDataSame && checks !== null) warnings.push(...(await syntaxWarningOf(path, old, data)));
    const isUncompared = kind === 'import' && old === 'masked' && growth === 0 && isAclSame;
    if (isUncompared) this.#draft.report.add('uncompared');
    const before = value.is === 'known' ? oldValueOf(value.data, data) : { bytes, at: 0, excerpt: null };
    this.#draft.add({
      op: 'change',
      path,
      source: node.source,
      expects: contentOf(current.stat),
      ...(isDataSame ? {} : { data: { before, after: base64(data) } }),
      ...(after === undefined ? {} : { acl: { before: current.acl.entries, after }, hasChildren, counter }),
      ...(isUncompared && { isUncompared }),
      ...warningsField(widens ? ['wider', ...warnings] : warnings),
    });
    const aspects = isDataSame ? 'acl' : isAclSame ? 'data' : 'data acl';
    this.#list('change', node, value.is === 'masked' && !isDataSame ? 'MASKED' : aspects);
    if (after === undefined) return existing(current);
    // The user may still choose not to overwrite, so children are judged by the narrower ACL.
    const narrower = widens ? current.acl.entries : after;
    return { state: 'existing', acl: narrower, bound: narrower, possibleAcls: [current.acl.entries, after] };
  }

  /** Whether comparing an ACL would confirm a guessed password to somebody who may not see its hash. */
  #hidesHashes(path: string, acl: readonly AclView[]): boolean {
    return hasDigest(acl) && this.#options.visibility.showsHashes?.(path) === false;
  }

  /** Counts a znode that gets or keeps an ACL other than the one in the source. */
  #countIgnoredAcl({ acl }: WantedNode, actual: readonly AclView[] | null): void {
    if (this.#options.keepsAcls !== true || acl === null || actual === null) return;
    // Comparing the hashes would confirm a guessed password.
    if (!isSameAcl(maskDigests(acl), actual)) this.#draft.report.add('aclIgnored');
  }

  /** Everybody sees the size of a value, so an empty one is no secret. */
  #unmasks(node: WantedNode): boolean {
    return (node.data?.length ?? 0) > 0 && this.#options.unmasks(node);
  }

  /**
   * Returns an ACL as the servers can store it, or the reason why it cannot be set.
   * @param around the ACL of the znode or its parent
   * @param current an ACL that is known to be stored
   */
  #storable(
    wanted: readonly AclView[],
    around: readonly AclView[] | null,
    current: readonly AclView[] | null = null,
  ): readonly AclView[] | string {
    const { checks, kind, requestedAcls } = this.#options;
    // A hidden hash in a past tree may be that of an earlier password.
    const acl = kind === 'import' ? (requestedAcls?.resolve(wanted) ?? wanted) : wanted;
    if (requestedAcls?.exposes(acl, around)) return 'EXPOSES_LOGIN';
    if (checks === null || isOpenAcl(acl) || (current !== null && isSameAcl(acl, current))) return acl;
    // Beside the open entry, other entries grant nothing more.
    if (checks.dropsEntries(acl)) return acl.some(isOpenEntry) ? OPEN_ACL : 'KEEPER_DROPS_ACL';
    return checks.refusalOf(acl) ?? acl;
  }

  #list(what: 'create' | 'change', { path, data }: WantedNode, detail: string | null): void {
    const { report } = this.#draft;
    report.add(what);
    report.item(what, path, { detail });
    if (this.#options.kind === 'restore') report.add('bytes', data?.length ?? 0);
  }

  #leaveOut(
    what: LeftOut['what'],
    { path, from, source }: WantedNode,
    detail: string | null,
    current: CurrentNodeResult,
  ): Parent {
    this.#draft.leaveOut(what, this.#options.isForeign ? path : (from ?? path), detail, source);
    return current === null ? ABSENT : existing(current);
  }
}

/** Whether a znode has or had children, or is empty like a directory that has not got them yet. */
function mayBeParent({ numChildren, cversion, dataLength }: Stat): boolean {
  return numChildren > 0 || cversion > 0 || dataLength === 0;
}

function existing(current: CurrentNode | 'NOAUTH'): Parent {
  if (current === 'NOAUTH') return { state: 'existing', acl: null, bound: null };
  const { made, stat } = current;
  const acl = current.acl.entries;
  const state = made.kind === 'ephemeral' ? 'ephemeral' : 'existing';
  return { state, acl, bound: acl, expects: { czxid: stat.czxid, aversion: stat.aversion } };
}
