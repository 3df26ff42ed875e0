import type { ConnectionView, DataSourceView } from '@vivarium/contract';
import { useConnectionTexts } from '../../shared/connection/en.ts';
import { stateName } from '../../shared/connection/source-state.ts';
import { SourceSwitch } from '../../shared/connection/source-switch.tsx';
import { whyNotOn } from '../../shared/connection/why-not-on.ts';
import { useExplainReason, useTranslate } from '../../shared/i18n/language.ts';
import { useMemberName } from '../../shared/stores/member-names.ts';
import { useStream } from '../../shared/stores/stream-store.ts';
import { Status, StatusIcon } from '../../shared/ui/notes/status.tsx';
import { Table } from '../../shared/ui/table/table.tsx';

const levelOf = (state: DataSourceView['state']) =>
  state === 'on' ? 'ok' : state === 'failed' ? 'soon' : 'advice';

/** Lists all data sources. Each shows its state, the reason if it is not fully available, and its state per member. */
export function DataSourceList({ view }: { readonly view: ConnectionView }) {
  const t = useConnectionTexts();
  const watchKind = useStream(({ ensemble }) => ensemble?.watchKind);
  const stateOf = (source: DataSourceView) => {
    const { state, resolutionMs: every } = source;
    return (
      <>
        <Status level={levelOf(state)}>{stateName(source, t)}</Status>
        {state !== 'on' || every === null ? null : (
          <p className="label">
            {t(every.idle === every.busy ? 'every' : 'everyBusy', { ms: every.idle, busy: every.busy })}
          </p>
        )}
      </>
    );
  };
  return (
    <>
      <Table
        label={t('sources')}
        rows={view.dataSources}
        rowData={({ name, state }) => ({ 'data-testid': `data-source-${name}`, 'data-state': state })}
        isStacked
        columns={[
          { head: t('column.source'), cell: ({ name }) => <strong>{t(`source.${name}`)}</strong> },
          { head: t('column.state'), cell: stateOf },
          { head: t('column.gives'), cell: (source) => <Details source={source} />, fit: 'wrap' },
        ]}
      />
      <details className="note">
        <summary>{t('cost.title')}</summary>
        {watchKind === undefined ? null : <p>{t(`tree.${watchKind}`)}</p>}
        {view.embedded ? null : <p>{t('cost')}</p>}
      </details>
    </>
  );
}

function Details({ source }: { readonly source: DataSourceView }) {
  const t = useTranslate();
  const explain = useExplainReason();
  const tConnection = useConnectionTexts();
  const nameOf = useMemberName();
  const { name, reason, members: seen } = source;
  return (
    <div className="soft">
      <p>{tConnection(`gives.${name}`)}</p>
      {reason === null || reason.code.endsWith('NotStarted') ? null : (
        <p>{whyNotOn(source, tConnection, explain)}</p>
      )}
      {source.state !== 'off' && (name === 'observer-tap' || name === 'election-probe') ? (
        <SourceSwitch source={name === 'observer-tap' ? 'tap' : 'probe'} isOff={false} />
      ) : null}
      {seen.every(({ state }) => state === 'on') ? null : (
        <ul className="row" aria-label={t('members.title')}>
          {seen.map((each) => (
            <li key={each.id} className="row">
              <StatusIcon level={levelOf(each.state)} />
              <span className="mono">{nameOf(each.id)}</span>
              {each.reason === null ? null : <span>{explain(each.reason)}</span>}
            </li>
          ))}
        </ul>
      )}
    </div>
  );
}
