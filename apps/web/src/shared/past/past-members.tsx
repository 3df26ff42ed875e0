import { useQuery } from '@tanstack/react-query';
import type { PastMembers as Members } from '@vivarium/contract';
import { drawnState, isInSync } from '@vivarium/timeline';
import { pastMembersQuery } from '../api/past.ts';
import { useTranslate } from '../i18n/language.ts';
import { useShortenNames } from '../stores/member-names.ts';
import { Pane } from '../ui/layout/pane.tsx';
import { Glyph } from '../ui/notes/glyph.tsx';
import type { PastMoment } from '../url/past-moment.ts';
import { usePastTexts } from './en.ts';
import css from './past.module.css';

/** Shows the members and their roles at a past point in time, if they were recorded. */
export function PastMembers({ moment }: { readonly moment: PastMoment }) {
  const t = useTranslate();
  const tPast = usePastTexts();
  const { data } = useQuery(pastMembersQuery(moment.at));
  const epoch = data?.epoch ?? null;
  return (
    <Pane
      title={t('ensemble.title')}
      caption={epoch === null ? undefined : tPast('members.epoch', { epoch })}
    >
      <div data-testid="past-members">{data === undefined ? null : <Roles members={data.members} />}</div>
    </Pane>
  );
}

function Roles({ members }: { readonly members: Members['members'] }) {
  const t = useTranslate();
  const shorten = useShortenNames();
  const tPast = usePastTexts();
  if (members.length === 0) return <p className="note">{tPast('members.unknown')}</p>;
  return (
    <ul className={css.members}>
      {members.map(({ name, role, condition }) => {
        const kind = condition === undefined || isInSync({ condition }) ? role : drawnState(condition);
        return (
          <li key={name} className="row" data-role={role}>
            <Glyph kind={kind} size={14} />
            <span className="mono">{shorten(name)}</span>
            <span className="soft">{t(`glyph.${kind}`)}</span>
          </li>
        );
      })}
    </ul>
  );
}
