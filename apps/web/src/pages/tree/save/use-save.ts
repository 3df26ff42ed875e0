import { JAVA_VALUE_BYTES_MAX, type JobView } from '@vivarium/contract';
import { commonAncestor } from '@vivarium/jute';
import { useEffect, useLayoutEffect, useRef, useState } from 'react';
import { type Consent, useConsent } from '../../../shared/confirmation/consent.tsx';
import { type GuardDraft, useGuardDraft } from '../../../shared/guard/guard-fields.tsx';
import { type ImpactCheck, useImpactCheck } from '../../../shared/impact/use-impact.ts';
import { isHeld } from '../../../shared/jobs/job-labels.ts';
import { useStore } from '../../../shared/store.ts';
import { type DraftMap, useDrafts } from '../../../shared/stores/drafts.ts';
import { useStream } from '../../../shared/stores/stream-store.ts';
import { showToast } from '../../../shared/ui/overlays/toast.ts';
import { useConflictCount } from './conflicts.ts';
import { useSaveTexts } from './en.ts';
import { type PreparedChange, prepareChange } from './prepare-change.ts';
import { saveRequest, savingDrafts, unrelatedDrafts } from './save-state.ts';
import { type SaveCheck, useSaveCheck } from './use-save-check.ts';
import { type SaveFailure, useSendChanges } from './use-send-changes.ts';

export interface SaveFlow {
  readonly showsReview: boolean;
  readonly changes: readonly PreparedChange[];
  readonly included: readonly PreparedChange[];
  readonly include: (paths: readonly string[], isIncluded: boolean) => void;
  readonly check: SaveCheck;
  readonly guard: GuardDraft;
  readonly impact: ImpactCheck;
  readonly consent: Consent;
  readonly canSave: boolean;
  readonly isSending: boolean;
  readonly job: JobView | undefined;
  readonly failure: SaveFailure | null;
  readonly save: () => void;
  /** Saves as soon as the checks have ended, unless they find something that the user should read. */
  readonly saveIfClean: () => void;
}

/** Takes the unsaved changes through their checks and, where it is needed, their review. */
export function useSave(): SaveFlow {
  const t = useSaveTexts();
  const showsReview = useStore(saveRequest, (state) => state === 'review');
  const isDirectMode = useStream(({ guard }) => guard?.mode === 'open');
  const [isSending, setSending] = useState(false);
  const [isQueued, setQueued] = useState(!showsReview);
  const [failure, setFailure] = useState<SaveFailure | null>(null);
  const [excluded, setExcluded] = useState<readonly string[]>(unrelatedDrafts);
  // A direct save writes what was on screen when it began, although the user may type on.
  const { changes, isPreparing, isStarting } = usePreparedChanges(!showsReview || isSending);
  const included = changes.filter(({ path }) => !excluded.includes(path));
  const paths = included.map(({ path }) => path);
  const hasConflicts = useConflictCount(new Map(included.map(({ path, draft }) => [path, draft]))) > 0;
  const isWritable = !hasConflicts && included.every(({ write }) => write !== null);
  const check = useSaveCheck(isWritable ? included : []);
  const guard = useGuardDraft(...paths);
  const impact = useImpactCheck(paths, 'save');
  const consent = useConsent([impact.confirmations], {
    path: paths.length > 0 ? commonAncestor(paths) : '/',
  });
  const { send, job } = useSendChanges();
  const isChecking = isPreparing || check.isPending || impact.isPending;
  const canSave =
    !isPreparing && !isSending && check.canSend && guard.isReady && !impact.isPending && consent.isGiven;
  const hasWarnings =
    check.notes.size > 0 ||
    check.fault !== null ||
    impact.effects.some(({ effect }) => effect.risk !== 'safe') ||
    included.some(({ problem, bytes }) => problem !== null || bytes.after > JAVA_VALUE_BYTES_MAX);
  const isOpen = useRef(true);
  useEffect(() => {
    isOpen.current = true;
    return () => {
      isOpen.current = false;
    };
  }, []);
  const save = async (): Promise<void> => {
    if (!canSave || paths.some((path) => savingDrafts.get().has(path))) return;
    setSending(true);
    setFailure(null);
    const result = await send(included, check.plan, {
      ...guard.guard,
      ...consent.guard,
      reviewed: showsReview,
    });
    if (isOpen.current) saveRequest.set(result === null ? null : 'review');
    else if (result !== null) showToast(t(result.outcome));
    if (result === null) return;
    setSending(false);
    setFailure(result);
    check.retry();
  };
  useEffect(() => {
    if (job?.state === 'waiting' && !isHeld(job) && saveRequest.get() === 'direct') saveRequest.set('review');
    const needsReview = !showsReview && !isDirectMode;
    if (!isQueued || saveRequest.get() === null || (isChecking && !needsReview)) return;
    setQueued(false);
    if (canSave && !hasWarnings && !needsReview) void save();
    else saveRequest.set('review');
  });
  // A plan is bound to ACL versions, and ZooKeeper does not announce that an ACL was repaired.
  const needsNewPlan = failure !== null && check.plan !== undefined;
  const retry = useRetry(check, isChecking, save);
  return {
    // An empty review would be laid out only to be replaced.
    showsReview: showsReview && !isStarting,
    ...{ changes, included, check, guard, impact, consent, canSave, isSending, job, failure },
    include(some, isIncluded) {
      setQueued(false);
      retry.cancel();
      setExcluded(isIncluded ? excluded.filter((path) => !some.includes(path)) : [...excluded, ...some]);
    },
    save: needsNewPlan ? retry.start : () => void save(),
    saveIfClean() {
      if (needsNewPlan) check.retry();
      setQueued(true);
    },
  };
}

const isPrepared = (change: PreparedChange | Promise<PreparedChange>): change is PreparedChange =>
  !(change instanceof Promise);

/** Prepares the drafts, except those of an earlier save that is still waiting. While `isFrozen`, edits are ignored. */
function usePreparedChanges(isFrozen: boolean): {
  changes: readonly PreparedChange[];
  isPreparing: boolean;
  isStarting: boolean;
} {
  const latest = useDrafts();
  const [listed, setListed] = useState(latest);
  if (!isFrozen && listed !== latest) setListed(latest);
  const [prepared, setPrepared] = useState<{ of?: DraftMap; changes: readonly PreparedChange[] }>();
  // Use a layout effect, so that the review is open before the next key event.
  useLayoutEffect(() => {
    const unsent = [...listed].filter(([path]) => !savingDrafts.get().has(path));
    const started = unsent.map(([path, draft]) => prepareChange(path, draft));
    if (started.every(isPrepared)) return setPrepared({ of: listed, changes: started });
    // The review does not wait for a parser.
    setPrepared((known) => known ?? { changes: [] });
    let isCurrent = true;
    void Promise.all(started).then((changes) => isCurrent && setPrepared({ of: listed, changes }));
    return () => {
      isCurrent = false;
    };
  }, [listed]);
  return {
    changes: prepared?.changes ?? [],
    isPreparing: prepared?.of !== listed,
    isStarting: prepared === undefined,
  };
}

/** Plans again and then saves, unless the new plan has a warning that the user has not seen. */
function useRetry(
  check: SaveCheck,
  isChecking: boolean,
  save: () => Promise<void>,
): { start: () => void; cancel: () => void } {
  const [accepted, setAccepted] = useState<readonly string[] | null>(null);
  const warnings = [...check.notes].flatMap(([path, notes]) =>
    notes.warnings.map((each) => `${each} ${path}`),
  );
  useEffect(() => {
    if (accepted === null || isChecking) return;
    setAccepted(null);
    if (warnings.every((each) => accepted.includes(each))) void save();
  });
  return {
    start() {
      check.retry();
      setAccepted(warnings);
    },
    cancel: () => setAccepted(null),
  };
}
