import { JAVA_VALUE_BYTES_MAX, type JobView } from '@vivarium/contract';
import { commonAncestor } from '@vivarium/jute';
import { useEffect, useEffectEvent, useLayoutEffect, useReducer, useRef, useState } from 'react';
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
import { reduceSave, startSave } from './save-steps.ts';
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
  const [state, dispatch] = useReducer(reduceSave, showsReview, startSave);
  const { step, failure } = state;
  const isSending = step === 'sending';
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
  const warnings = [...check.notes].flatMap(([path, notes]) =>
    notes.warnings.map((each) => `${each} ${path}`),
  );
  const needsReview = !showsReview && !isDirectMode;
  if (step === 'queued' && (needsReview || !isChecking))
    dispatch({ type: 'checked', canSave, isClean: !hasWarnings && !needsReview, warnings });
  const write = useEffectEvent(async (): Promise<void> => {
    if (saveRequest.get() === null || paths.some((path) => savingDrafts.get().has(path))) {
      dispatch({ type: 'notSaved', failure: null });
      return;
    }
    const result = await send(included, check.plan, {
      ...guard.guard,
      ...consent.guard,
      reviewed: showsReview,
    });
    if (!isOpen.current && result !== null) showToast(t(result.outcome));
    if (isOpen.current && result === null) saveRequest.set(null);
    if (result === null) return;
    dispatch({ type: 'notSaved', failure: result });
    check.retry();
  });
  useLayoutEffect(() => void (isSending && write()), [isSending]);
  // A direct save that has to wait for the ensemble shows why.
  const isDelayed = job?.state === 'waiting' && !isHeld(job);
  const needsAttention = step === 'review' || isDelayed;
  useLayoutEffect(() => {
    if (needsAttention && saveRequest.get() === 'direct') saveRequest.set('review');
  }, [needsAttention]);
  // A plan is bound to ACL versions, and ZooKeeper does not announce that an ACL was repaired.
  const needsNewPlan = failure !== null && check.plan !== undefined;
  const queue = (accepted: readonly string[] | null): void => {
    if (needsNewPlan) check.retry();
    dispatch({ type: 'queue', accepted });
  };
  return {
    // An empty review would be laid out only to be replaced.
    showsReview: showsReview && !isStarting,
    ...{ changes, included, check, guard, impact, consent, canSave, isSending, job, failure },
    include(some, isIncluded) {
      dispatch({ type: 'selectionChanged' });
      setExcluded(isIncluded ? excluded.filter((path) => !some.includes(path)) : [...excluded, ...some]);
    },
    save() {
      if (needsNewPlan) queue(warnings);
      else if (canSave) dispatch({ type: 'send' });
    },
    saveIfClean: () => queue(null),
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
