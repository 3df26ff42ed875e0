import type { ReachStep, SettingsPlace } from '@vivarium/contract';
import { StatusIcon } from '../ui/notes/status.tsx';
import { useConnectionTexts } from './en.ts';
import { ProblemText } from './problem-note.tsx';
import css from './reach-steps.module.css';

export interface ReachStepsProps {
  readonly host: string;
  readonly steps: readonly ReachStep[];
  readonly place: SettingsPlace;
}

/** Lists the steps of a server's connection test up to the first failure, and how to fix that failure. */
export function ReachSteps({ host, steps, place }: ReachStepsProps) {
  return (
    <ol>
      {steps.map((step) => (
        <Step key={step.step} host={host} step={step} place={place} />
      ))}
    </ol>
  );
}

/** Whether an address is that of this dashboard, which the server refuses to connect to. */
function isDashboard(host: string): boolean {
  return ['localhost', '127.0.0.1', '[::1]', location.hostname].some(
    (name) => host === `${name}:${location.port}`,
  );
}

function Step({
  host,
  place,
  step: { step, ok, tookMs, text, problem },
}: {
  readonly host: string;
  readonly place: SettingsPlace;
  readonly step: ReachStep;
}) {
  const t = useConnectionTexts();
  // For srvr show only the version and the mode.
  const message = text === null ? null : step === 'srvr' ? versionAndMode(text) : text;
  return (
    <li className={css.step} data-ok={ok} data-step={step}>
      <StatusIcon level={ok ? 'ok' : 'now'} />
      <span>{t(`step.${step}`)}</span>
      <span className="soft">{t('took', { ms: tookMs })}</span>
      {ok ? (
        <span className="mono">{message}</span>
      ) : (
        <span>
          {problem === undefined ? (
            t(step !== 'resolve' ? 'fix.srvr' : isDashboard(host) ? 'fix.ownPort' : 'fix.resolve')
          ) : (
            <ProblemText server={host} problem={problem} place={place} />
          )}
        </span>
      )}
    </li>
  );
}

function versionAndMode(text: string): string {
  const version = /^Zookeeper version: ([^,\s]*)/m.exec(text)?.[1] ?? '';
  const mode = /^Mode: .*$/m.exec(text)?.[0] ?? '';
  return [version, mode].filter((each) => each !== '').join(' · ');
}
