import { useTranslate } from '../i18n/language.ts';
import { useStore } from '../store.ts';
import { live } from '../stores/live.ts';
import { isUnobserved } from './appearance.ts';
import { useUnobservedTexts } from './unobserved-en.ts';
import css from './unobserved-note.module.css';

/** Names the configured members that Vivarium does not observe, and says how to add them. */
export function UnobservedNote() {
  const t = useTranslate();
  const ut = useUnobservedTexts();
  const members = useStore(live, (now) => now.ensemble?.members) ?? [];
  const names = members.filter(isUnobserved).map(({ name }) => name);
  if (names.length === 0) return null;
  const addresses = members.filter(({ server }) => server !== null).map(({ address }) => address);
  return (
    <div className={css.note} data-testid="unobserved">
      <p>
        <strong>{ut('which', { names: names.join(t('between.items')) })}</strong> {ut('how')}
      </p>
      {addresses.includes('') ? null : (
        <p>
          {ut('example')} <code className="mono">{addresses.join(',')}</code>
        </p>
      )}
    </div>
  );
}
