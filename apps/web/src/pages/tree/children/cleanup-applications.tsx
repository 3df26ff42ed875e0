import type { JobItem } from '@vivarium/contract';
import { escapeInvisible } from '../../../shared/path.ts';
import { dialogCss } from '../../../shared/ui/overlays/dialog.tsx';
import css from './children.module.css';
import { useChildrenTexts } from './en.ts';

interface CleanupApplicationsProps {
  readonly items: readonly JobItem[];
  /** Whether the person selected the znodes. Only then is this a warning, because a rule never deletes them. */
  readonly isSelected: boolean;
}

/** Names the applications that a clean-up met, and their own commands for the selected znodes. */
export function CleanupApplications({ items, isSelected }: CleanupApplicationsProps) {
  const t = useChildrenTexts();
  const applications = items.filter(({ what }) => what === 'application' || what === 'maybeApplication');
  const commands = items
    .filter(({ what }) => what === 'command')
    .map(({ detail }) => escapeInvisible(detail ?? ''));
  if (applications.length === 0) return null;
  return (
    <div className={isSelected ? `caution ${dialogCss.paths}` : 'soft'} data-testid="cleanup-applications">
      {applications.map(({ what, path, detail }) => {
        const key = detail === null ? 'unknown' : what === 'application' ? 'known' : 'maybe';
        return (
          <p key={`${what} ${path} ${detail}`}>
            {t(`application.${key}`, { name: detail ?? '', path: escapeInvisible(path) })}
          </p>
        );
      })}
      {isSelected ? <p>{t('application.advice')}</p> : null}
      {commands.length === 0 ? null : (
        <div data-testid="cleanup-commands">
          <p>{t('commands')}</p>
          {commands.map((command) => (
            <p key={command} className={`mono ${dialogCss.paths} ${css.command}`}>
              {command}
            </p>
          ))}
        </div>
      )}
    </div>
  );
}
