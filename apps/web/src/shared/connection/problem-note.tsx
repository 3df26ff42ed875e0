import { useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import { describeProblem, type ReachStep, type SettingsPlace } from '@vivarium/contract';
import type { Reason } from '@vivarium/timeline';
import { Unplug } from 'lucide-react';
import { reachMutation } from '../api/connection.ts';
import { ensemblesQuery, isLoginPending } from '../api/ensembles.ts';
import { useSubmit } from '../api/use-submit.ts';
import { currentEnsemble } from '../http/address.ts';
import { useExplainReason } from '../i18n/language.ts';
import { useShortenNames } from '../stores/member-names.ts';
import { useStream } from '../stores/stream-store.ts';
import { Button } from '../ui/controls/button.tsx';
import { ManualLink } from '../ui/links/manual-link.tsx';
import css from '../ui/notes/banner.module.css';
import { FaultNote } from '../ui/notes/fault-note.tsx';
import { LoginPrompt } from './login-prompt.tsx';
import { useProblemTexts } from './problem-texts.ts';
import { TEST_HASH } from './test-hash.ts';
import { useDiagnosisTexts } from './use-diagnosis.ts';
import { WithheldLogin } from './withheld-login.tsx';

/** Note on every page while the ensemble cannot be reached or read. It says why, and what to do. */
export function ProblemNote() {
  const t = useProblemTexts();
  const problem = useStream((state) => state.ensemble?.client.problem);
  const place = useStream((state) => state.ensemble?.configuredIn ?? 'flags');
  const shorten = useShortenNames();
  if (problem === undefined) return null;
  const isAboutName =
    problem.kind === 'noAddress' || problem.kind === 'noNameServer' || problem.about === 'forward';
  return (
    <div className={css.banner}>
      <div role="alert" className={css.line} data-testid="connection-problem" data-kind={problem.kind}>
        <Unplug size={16} />
        <ProblemText
          server={isAboutName ? problem.server : shorten(problem.server)}
          problem={problem}
          place={place}
        />
        {problem.kind === 'tunnel' && !isLoginPending(problem.reason) && (
          <RetryTunnel server={problem.server} />
        )}
        <Link to="/c/$conn/connections" params={{ conn: currentEnsemble }} hash={TEST_HASH}>
          {t('details')}
        </Link>
        <ManualLink topic="connecting" />
      </div>
      {isLoginPending(problem.reason) && <LoginPrompt />}
      {problem.withheldFrom && <WithheldLogin addresses={problem.withheldFrom.join(', ')} />}
    </div>
  );
}

interface ProblemTextProps {
  readonly server: string;
  readonly problem: NonNullable<ReachStep['problem']>;
  readonly place: SettingsPlace;
}

function useDiagnosis({ server, problem, place }: ProblemTextProps) {
  const { problems } = useDiagnosisTexts();
  const explain = useExplainReason();
  return describeProblem(problems, problem, {
    server,
    place,
    explain,
  });
}

/** Describes a connection problem and how to fix it. */
export function ProblemText(props: ProblemTextProps) {
  const { cause, fix } = useDiagnosis(props);
  return (
    <>
      <strong>{cause}</strong> <span>{fix}</span>
    </>
  );
}

/** Says why `ssh` or `kubectl` opens no route, and what to do. */
export function TunnelProblem({ reason }: { readonly reason: Reason }) {
  const { fix } = useDiagnosis({
    server: '',
    problem: { kind: 'tunnel', about: null, reason },
    place: 'form',
  });
  return <span>{fix}</span>;
}

/** A test of the connection starts its tunnel again, even after a refused login. A team's server does not allow that. */
function RetryTunnel({ server }: { readonly server: string }) {
  const t = useProblemTexts();
  const canStart = useQuery(ensemblesQuery).data?.canAdd === true;
  const { submit, isPending, fault } = useSubmit(reachMutation);
  if (!canStart) return null;
  return (
    <>
      <Button disabled={isPending} onClick={() => void submit(server)}>
        {t('retry')}
      </Button>
      <FaultNote fault={fault} />
    </>
  );
}
