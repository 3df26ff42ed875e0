import type { FindingLevel } from '@vivarium/contract';
import { CircleAlert, CircleCheck, CircleHelp, Info, type LucideIcon, TriangleAlert } from 'lucide-react';
import type { ReactNode } from 'react';
import css from './status.module.css';

export type StatusLevel = FindingLevel | 'ok' | 'unknown';

const ICONS: Record<StatusLevel, LucideIcon> = {
  now: TriangleAlert,
  soon: CircleAlert,
  advice: Info,
  ok: CircleCheck,
  unknown: CircleHelp,
};

interface StatusIconProps {
  readonly level: StatusLevel;
  /** Accessible name, if no text beside the icon states the level. */
  readonly label?: string | undefined;
}

/** The icon of a level, in its color. */
export function StatusIcon({ level, label }: StatusIconProps) {
  const Icon = ICONS[level];
  const role = label === undefined ? undefined : 'img';
  return (
    <Icon
      size={15}
      className={css.icon}
      data-level={level}
      role={role}
      aria-label={label}
      aria-hidden={!role}
    />
  );
}

/** A word or a count with the icon and the color of its level. */
export function Status({ level, children }: { readonly level: StatusLevel; readonly children: ReactNode }) {
  return (
    <span className={css.status} data-level={level}>
      <StatusIcon level={level} />
      {children}
    </span>
  );
}
