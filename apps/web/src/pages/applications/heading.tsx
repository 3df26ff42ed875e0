import type { ApplicationDetails } from '@vivarium/contract';
import { useState } from 'react';
import { forgetMutation } from '../../shared/api/application-page.ts';
import { useSubmit } from '../../shared/api/use-submit.ts';
import { usePresentDemo } from '../../shared/demo/demo-store.ts';
import { useLocalText } from '../../shared/health/finding-parts.tsx';
import { formatAge } from '../../shared/i18n/format.ts';
import { useTranslate } from '../../shared/i18n/language.ts';
import { escapeInvisible, isWithin, shortPath } from '../../shared/path.ts';
import { useServerNowMs } from '../../shared/stores/clock.ts';
import { useRightDisabledReason } from '../../shared/stores/disabled-reason.ts';
import { BesideTabs } from '../../shared/ui/controls/beside-tabs.tsx';
import { Button, buttonClass } from '../../shared/ui/controls/button.tsx';
import { Callout } from '../../shared/ui/layout/facts.tsx';
import { ZnodeLink } from '../../shared/ui/links/znode-link.tsx';
import { FaultNote } from '../../shared/ui/notes/fault-note.tsx';
import { Dialog, DialogActions } from '../../shared/ui/overlays/dialog.tsx';
import { usePastMoment } from '../../shared/url/past-moment.ts';
import css from './applications.module.css';
import { useApplicationsTexts } from './en.ts';
import { claimOf, isMuted, type ShownProblem, useIsJudgedByHealth } from './shown-problems.ts';
import { useIsOutdated } from './use-is-outdated.ts';
import { withoutRepeats } from './without-repeats.ts';

interface DetailsProps {
  readonly details: ApplicationDetails;
}

interface HeadingProps extends DetailsProps {
  readonly problems: readonly ShownProblem[];
  /** Whether the last attempt to read the application failed. */
  readonly hasFailed: boolean;
}

/** Says whether all is well, then who is live and who leads. Open problems are named by their cards below it. */
export function Heading({ details, problems, hasFailed }: HeadingProps) {
  const t = useTranslate();
  const tApplications = useApplicationsTexts();
  const local = useLocalText();
  const isPast = usePastMoment() !== null;
  const isCut = useIsOutdated();
  const worst = problems.find((each) => !isMuted(each));
  const claim = claimOf(details, problems, isPast ? 'past' : isCut || hasFailed ? 'stale' : 'live');
  const isPending = useIsJudgedByHealth() && worst?.finding === null;
  const openClaim = worst?.level === 'advice' ? null : isPending ? 'pending' : 'problem';
  const key = worst && claim === 'muted' ? openClaim : claim;
  const first = key && tApplications(`claim.${key}`, { name: local(details.name), n: problems.length });
  // After "Last known state:", the summary must not be empty.
  const titles = claim === 'stale' ? [] : problems.map(({ text }) => local(text));
  const summary = withoutRepeats(local(details.summary), titles);
  return (
    <div className="heading">
      <h1
        data-testid="application-verdict"
        data-state={isPending ? 'pending' : (worst?.level ?? claim ?? 'none')}
      >
        {[first, summary].filter(Boolean).join(t('between.sentences')) || local(details.name)}
      </h1>
    </div>
  );
}

/** The age of the data and the actions on the application, beside the tabs. */
export function Toolbar({ details }: DetailsProps) {
  const t = useApplicationsTexts();
  const isLive = usePastMoment() === null;
  const disabledReason = useRightDisabledReason('operate');
  const [isForgetting, setForgetting] = useState(false);
  const { root, processes, isForgotten } = details;
  const [before, after] = t('open', { root: '\0' }).split('\0');
  return (
    <>
      <BesideTabs>
        <div className={`row ${css.tools}`} data-keeps-width>
          {isLive ? <Age readAtMs={details.readAtMs} /> : null}
          {isLive && !isForgotten && processes?.live === 0 ? (
            <Button disabledReason={disabledReason} onClick={() => setForgetting(true)}>
              {t('forget.open')}
            </Button>
          ) : null}
          <ZnodeLink path={root} className={buttonClass()} title={escapeInvisible(root)}>
            <span>
              {before}
              <span className="mono">{shortPath(escapeInvisible(root), 22)}</span>
              {after}
            </span>
          </ZnodeLink>
        </div>
      </BesideTabs>
      {isForgetting ? <ForgetDialog details={details} onClose={() => setForgetting(false)} /> : null}
    </>
  );
}

function Age({ readAtMs }: { readonly readAtMs: number }) {
  const t = useTranslate();
  const tApplications = useApplicationsTexts();
  const nowMs = useServerNowMs();
  return (
    <span className={`label ${css.age}`} title={tApplications('read.hint')}>
      {tApplications('read', { age: formatAge(nowMs - readAtMs, t) })}
    </span>
  );
}

function ForgetDialog({ details, onClose }: DetailsProps & { readonly onClose: () => void }) {
  const t = useApplicationsTexts();
  const name = useLocalText()(details.name);
  const { submit, isPending, fault } = useSubmit(forgetMutation);
  return (
    <Dialog title={t('forget.title', { name, root: escapeInvisible(details.root) })} onClose={onClose}>
      <p>{t('forget.effect')}</p>
      <FaultNote fault={fault} />
      <DialogActions onCancel={onClose} autoFocus>
        <Button
          variant="primary"
          disabled={isPending}
          onClick={() => void submit({ id: details.id }, { onSuccess: onClose })}
        >
          {t('forget')}
        </Button>
      </DialogActions>
    </Dialog>
  );
}

/** Says what could not be read, and what else limits or explains the page. */
export function Notes({ details, isProbable }: DetailsProps & { readonly isProbable: boolean }) {
  const t = useApplicationsTexts();
  const local = useLocalText();
  const { unread, notes, root, isForgotten } = details;
  const name = local(details.name);
  const isSimulated = usePresentDemo()?.actors.some(
    (actor) => actor.isSimulated && actor.roots.some((top) => isWithin(root, top)),
  );
  const lines = [
    ...(isSimulated ? [t('simulated', { name })] : []),
    ...(isProbable ? [t('probable', { name })] : []),
    ...(isForgotten ? [t('forgotten')] : []),
    ...notes.map(local),
  ];
  return (
    <>
      {unread === null ? null : (
        <Callout tone="caution" title={t('unread')}>
          {local(unread)}
        </Callout>
      )}
      {lines.length === 0 ? null : (
        <ul className={css.notes} data-testid="application-notes">
          {[...new Set(lines)].map((line) => (
            <li key={line}>{line}</li>
          ))}
        </ul>
      )}
    </>
  );
}
