import { useQuery } from '@tanstack/react-query';
import { Undo2 } from 'lucide-react';
import { nodeAccessQuery } from '../../../shared/api/tree.ts';
import { useJobTexts } from '../../../shared/jobs/en.ts';
import { reasonText } from '../../../shared/jobs/reason-text.ts';
import { SizeWarnings } from '../../../shared/large-write/size-warnings.tsx';
import { displayPath } from '../../../shared/path.ts';
import { useStore } from '../../../shared/store.ts';
import { useTransferTexts } from '../../../shared/transfer/en.ts';
import { IconButton } from '../../../shared/ui/controls/button.tsx';
import { LineChange } from '../../../shared/ui/text/line-change.tsx';
import { useChildrenTexts } from '../children/en.ts';
import { useNodeTexts } from '../en.ts';
import { AuthButton } from '../node/auth-button.tsx';
import { fitsCell, savesNull } from '../node/draft.ts';
import { useValueTexts } from '../node/value/en.ts';
import { ProblemNote } from '../node/value/problem-note.tsx';
import { ChangeDiff } from './change-diff.tsx';
import { rebasedLine, useConflict } from './conflicts.ts';
import { useSaveTexts } from './en.ts';
import type { PreparedChange } from './prepare-change.ts';
import { ReviewConflict } from './review-conflict.tsx';
import css from './save.module.css';
import { rejectedDrafts } from './save-state.ts';
import { useDiscardDrafts } from './use-discard.ts';
import type { ChangeNotes } from './use-save-check.ts';
import type { SaveFailure } from './use-send-changes.ts';
import { useShowInEditor } from './use-show-in-editor.ts';

/** The review checks the syntax itself, in the format that the user chose. */
const SYNTAX_WARNINGS: readonly string[] = ['breaksJson', 'breaksSyntax', 'badSyntax', 'conflictMarker'];

interface ReviewRowProps {
  readonly change: PreparedChange;
  readonly notes: ChangeNotes | undefined;
  /** The outcome of the last attempt in this review. */
  readonly failure: SaveFailure | null;
  readonly isIncluded: boolean;
  /** Whether no other change is included, so that no plan checks its size. */
  readonly isOnlyWrite: boolean;
  readonly isSending: boolean;
  /** Null if this is the only change. */
  readonly onInclude: ((isIncluded: boolean) => void) | null;
}

/** One change in the review, with its diff and its warnings. */
export function ReviewRow({
  change,
  notes,
  failure,
  isIncluded,
  isOnlyWrite,
  isSending,
  onInclude,
}: ReviewRowProps) {
  const t = useSaveTexts();
  const tChildren = useChildrenTexts();
  const tJob = useJobTexts();
  const discard = useDiscardDrafts();
  const { path, draft } = change;
  const conflict = useConflict(path, isSending ? undefined : draft);
  const rebased = rebasedLine(draft, conflict);
  const isRejected = useStore(rejectedDrafts, (all) => all.has(draft));
  const isUncertain = failure?.outcome === 'unknown';
  const failedCode = isRejected || isUncertain ? failure?.codes.get(path) : undefined;
  const code = failedCode ?? notes?.code;
  const isExplainedBelow =
    failedCode !== undefined && failure?.fault?.code === failedCode && !failure.fault.current;
  const isLine =
    rebased !== null ||
    (onInclude !== null && fitsCell(draft) && change.shown === draft.text && !savesNull(draft));
  const line = <LineChange before={(rebased ?? draft).baseText} after={draft.text} />;
  // The page's own syntax check also names the line, and a rejection supersedes its forecast.
  const warnings =
    notes?.warnings.filter((each) => !SYNTAX_WARNINGS.includes(each) && code === undefined) ?? [];
  return (
    <li data-change={path} data-path={path} data-included={isIncluded}>
      <div className={css.heading}>
        {onInclude === null ? (
          <span className="mono">{displayPath(path)}</span>
        ) : (
          <>
            <label className="mono">
              <input
                type="checkbox"
                aria-label={t('include', { path: displayPath(path) })}
                checked={isIncluded}
                disabled={isSending}
                onChange={({ target }) => onInclude(target.checked)}
              />
              {displayPath(path)}
            </label>
            {isLine && line}
            <IconButton
              variant="quiet"
              icon={Undo2}
              label={tChildren('edit.revert')}
              disabled={isSending}
              onClick={() => discard(path)}
            />
          </>
        )}
      </div>
      {isLine ? onInclude === null && line : <ChangeDiff change={change} />}
      {conflict !== null && <ReviewConflict {...{ path, draft, conflict }} showsTheirs={rebased === null} />}
      {conflict === null && code !== undefined && !isExplainedBelow && (
        <Rejection {...{ path, code, isUncertain }} />
      )}
      <ChangeProblem change={change} />
      {isOnlyWrite && !(isExplainedBelow && code === 'TOO_LARGE') && (
        <SizeWarnings op="setData" path={path} bytes={change.bytes.after} />
      )}
      {warnings.map((warning) => (
        <p key={warning} className="caution" data-warning={warning}>
          {warning === 'denied'
            ? t('denied')
            : tJob(`warn.${warning}`, { n: 1, members: notes?.uncheckedMembers ?? '' })}
        </p>
      ))}
      {(code === 'NOAUTH' || warnings.includes('denied')) && <Authenticate path={path} />}
    </li>
  );
}

const reveal = (element: HTMLElement | null): void => void element?.scrollIntoView({ block: 'nearest' });

interface RejectionProps {
  readonly path: string;
  readonly code: string;
  /** Whether the save may have been applied. */
  readonly isUncertain: boolean;
}

function Rejection({ path, code, isUncertain }: RejectionProps) {
  const t = useSaveTexts();
  const reason =
    reasonText({ path, what: 'failed', detail: code }, useJobTexts(), useTransferTexts()) ?? code;
  return (
    <p ref={reveal} className={css.error}>
      {code === 'MASKED' ? t('masked') : t(isUncertain ? 'unconfirmed' : 'reason', { reason })}
    </p>
  );
}

function Authenticate({ path }: { readonly path: string }) {
  const { data } = useQuery(nodeAccessQuery(path));
  return (
    <div>
      <AuthButton acl={data?.acl ?? []} />
    </div>
  );
}

function ChangeProblem({ change: { path, draft, problem, shown, format } }: Pick<ReviewRowProps, 'change'>) {
  const t = useSaveTexts();
  const tNode = useNodeTexts();
  const tValue = useValueTexts();
  const showInEditor = useShowInEditor();
  const show = (offset: number): void => showInEditor(path, draft, shown, offset);
  if (problem === null) return null;
  if (typeof problem !== 'string') return <ProblemNote {...{ problem, format }} text={shown} onShow={show} />;
  const texts = {
    unchecked: tValue('syntax.unchecked', { name: tValue(`name.${format}`) }),
    tooLarge: tNode('editor.tooLarge'),
    needsEditor: t('needsEditor'),
  };
  return <p className="caution">{texts[problem]}</p>;
}
