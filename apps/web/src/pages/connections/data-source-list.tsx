import type { ConnectionView, DataSourceView } from '@vivarium/contract';
import type { ReasonCode } from '@vivarium/timeline';
import { DataSourceMark } from '../../shared/connection/data-source-chips.tsx';
import { useConnectionTexts } from '../../shared/connection/en.ts';
import { stateName } from '../../shared/connection/source-state.ts';
import { BlindList } from '../../shared/four-letter/blind-list.tsx';
import { type Explain, useExplain, useTranslate } from '../../shared/i18n/language.ts';
import { useMemberName } from '../../shared/stores/member-names.ts';
import { Table } from '../../shared/ui/table/table.tsx';
import css from './connections.module.css';

/** Lists all data sources. Each shows its state, the reason if it is not fully available, and its state per member. */
export function DataSourceList({ view }: { readonly view: ConnectionView }) {
  const ct = useConnectionTexts();
  const stateOf = (source: DataSourceView): string => {
    const { state, resolutionMs: every } = source;
    const text = stateName(source, ct);
    if (state !== 'on' || every === null) return text;
    return `${text} · ${ct(every.idle === every.busy ? 'every' : 'everyBusy', { ms: every.idle, busy: every.busy })}`;
  };
  const blind = view.refusedWords.map(({ id, word, cause, reason }) => {
    const line = reason.code === 'notWhitelisted' ? `4lw.commands.whitelist=srvr, ${word}` : null;
    return { member: id, word, cause, reason, line };
  });
  return (
    <>
      {view.embedded ? null : <p className="note">{ct('cost')}</p>}
      <BlindList blind={blind} />
      <Table
        label={ct('sources')}
        rows={view.means}
        rowData={({ name, state }) => ({ 'data-testid': `data-source-${name}`, 'data-state': state })}
        isStacked
        columns={[
          {
            head: ct('column.source'),
            cell: ({ name, state }) => (
              <strong className={css.marked}>
                <DataSourceMark state={state} />
                {ct(`source.${name}`)}
              </strong>
            ),
          },
          { head: ct('column.state'), cell: stateOf },
          { head: ct('column.gives'), cell: (source) => <Details source={source} />, fit: 'wrap' },
        ]}
      />
    </>
  );
}

function Details({ source }: { readonly source: DataSourceView }) {
  const t = useTranslate();
  const explain = useExplain();
  const ct = useConnectionTexts();
  const nameOf = useMemberName();
  const { name, cause, members: seen } = source;
  return (
    <div className="soft">
      <p>{ct(`gives.${name}`)}</p>
      {cause === null ? null : <p>{whyNotOn(source, ct, explain)}</p>}
      {seen.length === 0 ? null : (
        <ul className="row" aria-label={t('members.title')}>
          {seen.map((each) => (
            <li key={each.id} className={css.marked}>
              <DataSourceMark state={each.state} />
              <span className="mono">{nameOf(each.id)}</span>
              {each.cause === null ? null : <span>{explain(each)}</span>}
            </li>
          ))}
        </ul>
      )}
    </div>
  );
}

type ConnectionTranslate = ReturnType<typeof useConnectionTexts>;

/** Reason codes for which this page overrides the default explanation. */
const SENTENCES: Partial<Record<ReasonCode, Parameters<ConnectionTranslate>[0]>> = {
  membersElsewhere: 'off.member-feed',
  probeNotStarted: 'off.election-probe',
  tapNotStarted: 'off.observer-tap',
  singleServer: 'off.alone',
  sslQuorum: 'off.sslQuorum',
  belowChroot: 'off.chroot',
  oldProtocol: 'off.old',
  observersCounted: 'off.counted',
  nextCopy: 'waiting.copy',
  copyCutOff: 'waiting.cutOff',
};

function whyNotOn({ cause, reason }: DataSourceView, ct: ConnectionTranslate, explain: Explain): string {
  const sentence = reason === null ? undefined : SENTENCES[reason.code];
  if (sentence === undefined) return explain({ cause, reason });
  return ct(sentence, reason !== null && 'minutes' in reason ? { minutes: reason.minutes } : {});
}
