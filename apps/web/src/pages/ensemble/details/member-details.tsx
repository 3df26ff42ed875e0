import { Link } from '@tanstack/react-router';
import type { EnsembleView, MemberView, SeriesPage } from '@vivarium/contract';
import { servesClients } from '@vivarium/timeline';
import { useControl } from '../../../shared/control/use-control.ts';
import { useBlockedCommands } from '../../../shared/four-letter/use-blocked-commands.ts';
import { currentEnsemble } from '../../../shared/http/address.ts';
import { isUnobserved } from '../../../shared/member/appearance.ts';
import { useShortenNames } from '../../../shared/stores/member-names.ts';
import { Pane } from '../../../shared/ui/layout/pane.tsx';
import { FaultNote } from '../../../shared/ui/notes/fault-note.tsx';
import type { EnsembleSearch } from '../../../shared/url/page-search.ts';
import { useEnsembleTexts } from '../en.ts';
import css from './details.module.css';
import { MemberActions } from './member-actions.tsx';
import { MemberCharts } from './member-charts.tsx';
import { MemberEvents } from './member-events.tsx';
import { MemberFacts } from './member-facts.tsx';
import { WordAnswer } from './word-answer.tsx';

/** The commands that the values of `panel` in a URL stand for. */
const PANEL_WORDS = { mntr: 'mntr', config: 'conf', '4lw': undefined, log: undefined } as const;

interface MemberDetailsProps {
  readonly ensemble: EnsembleView;
  readonly member: MemberView;
  readonly lastHour: SeriesPage | undefined;
  readonly search: EnsembleSearch;
  readonly onGo: (next: EnsembleSearch) => void;
}

/** The selected member: its actions, facts, recent events, charts and answers to four-letter commands. */
export function MemberDetails({ ensemble, member, lastHour, search, onGo }: MemberDetailsProps) {
  const t = useEnsembleTexts();
  const name = useShortenNames()(member.name);
  const sender = useControl(ensemble);
  const word = (search.panel && PANEL_WORDS[search.panel]) ?? search.word ?? 'srvr';
  // Without `cons`, sessions have no member, so a filter would hide them all.
  const filter = useBlockedCommands().byAny('cons') ? {} : ({ q: member.name, by: 'member' } as const);
  const clients = (
    <Link to="/c/$conn/sessions" params={{ conn: currentEnsemble }} search={filter}>
      {t('showClients')}
    </Link>
  );
  return (
    <Pane
      title={name}
      caption={member.address === name ? null : <span className="mono">{member.address}</span>}
      end={
        <>
          {servesClients(member) ? clients : null}
          <MemberActions {...{ ensemble, member, sender }} />
        </>
      }
    >
      <FaultNote fault={sender.fault} />
      <div className={css.columns}>
        <div className={css.summary}>
          <MemberFacts ensemble={ensemble} member={member} />
          <MemberEvents name={member.name} />
        </div>
        {isUnobserved(member) ? (
          <p className="soft">{t('details.unobserved')}</p>
        ) : (
          <>
            <MemberCharts ensemble={ensemble} member={member} lastHour={lastHour} />
            <WordAnswer
              member={member}
              word={word}
              format={search.as ?? (word === 'srvr' ? 'raw' : 'parsed')}
              onGo={onGo}
            />
          </>
        )}
      </div>
    </Pane>
  );
}
