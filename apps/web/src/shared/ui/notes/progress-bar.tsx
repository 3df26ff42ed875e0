import css from './progress-bar.module.css';

interface ProgressBarProps {
  readonly label: string;
  /** From 0 to 1; null while the total is unknown. */
  readonly share: number | null;
  /** State of a job, which sets the colour. */
  readonly state?: string;
}

/** Progress bar; hatched while the total is unknown. */
export function ProgressBar({ label, share, state }: ProgressBarProps) {
  return (
    <div
      className={css.bar}
      role="progressbar"
      aria-label={label}
      aria-valuemin={0}
      aria-valuemax={100}
      aria-valuenow={share === null ? undefined : Math.round(100 * share)}
      data-state={state}
      data-unknown={share === null}
    >
      {/* React sets this style by script, which the Content-Security-Policy allows. */}
      <span style={{ width: `${100 * (share ?? 1)}%` }} />
    </div>
  );
}
