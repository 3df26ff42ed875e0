import { useTranslate } from '../i18n/language.ts';
import { useStream } from '../stores/stream-store.ts';
import { VisibilityLink } from '../ui/links/visibility-link.tsx';
import { isUnobserved, nameOfMember } from './appearance.ts';
import { useMemberTexts } from './en.ts';

/** Names the configured members that Vivarium does not observe, and says what the leader knows of them. */
export function UnobservedNote() {
  const t = useTranslate();
  const tMember = useMemberTexts();
  const ensemble = useStream((state) => state.ensemble);
  if (ensemble === null) return null;
  const { members, standing } = ensemble;
  const names = members.filter(isUnobserved).map(({ id }) => nameOfMember(ensemble, id));
  if (names.length === 0) return null;
  const { verdict, leader } = standing;
  const n = members.find(({ id }) => id === leader)?.figures?.followersInSync;
  return (
    <p className="note" data-testid="unobserved">
      <strong>{tMember('which', { names: names.join(t('between.items')) })}</strong>{' '}
      {verdict.kind === 'led' && n !== undefined ? tMember('inSync', { n, all: verdict.voters - 1 }) : null}{' '}
      <VisibilityLink />
    </p>
  );
}
