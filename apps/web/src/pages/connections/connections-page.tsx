import { EditConnectionLink } from '../../shared/connection/edit-link.tsx';
import { useConnectionTexts } from '../../shared/connection/en.ts';
import { TapBehindNote } from '../../shared/connection/tap-behind.tsx';
import { useConnection } from '../../shared/connection/use-connection.ts';
import { useGuardTexts } from '../../shared/guard/en.ts';
import { GuardButton } from '../../shared/guard/guard-button.tsx';
import { formatBytes, formatCount } from '../../shared/i18n/format.ts';
import { useExplain, useTranslate } from '../../shared/i18n/language.ts';
import { visible } from '../../shared/path.ts';
import { useLive } from '../../shared/stores/live.ts';
import { useMemberName } from '../../shared/stores/member-names.ts';
import { useLabel } from '../../shared/stores/use-label.ts';
import { Fact, Facts } from '../../shared/ui/facts.tsx';
import { ErrorNote } from '../../shared/ui/fault-note.tsx';
import { UnseenHeading } from '../../shared/ui/page-heading.tsx';
import { usePageTitle } from '../../shared/ui/page-title.ts';
import { Pane, Panes } from '../../shared/ui/pane.tsx';
import css from './connections.module.css';
import { DataSourceList } from './data-source-list.tsx';
import { ReachPane } from './reach-pane.tsx';
import { SightPane } from './sight-pane.tsx';
import { StoragePane } from './storage-pane.tsx';

/** Page that shows the current connection and its data sources. It also has a connection test for other servers. */
export function ConnectionsPage() {
  const t = useTranslate();
  const ct = useConnectionTexts();
  const { data, error } = useConnection();
  usePageTitle(t('nav.connections'));
  return (
    <>
      <UnseenHeading />
      <Panes className={css.columns}>
        {data?.embedded === false ? <SightPane view={data} /> : null}
        <WhatPane />
        <GuardPane />
        <Pane title={ct('sources')} className={css.wide}>
          <ErrorNote error={error} />
          {data !== undefined ? (
            <DataSourceList view={data} />
          ) : error === null ? (
            <p className={css.body}>{t('verdict.connecting')}</p>
          ) : null}
        </Pane>
        <ReachPane isWide={data?.replica == null} />
        {data === undefined || data.replica === null ? null : <ReplicaPane />}
        <StoragePane />
      </Panes>
    </>
  );
}

function WhatPane() {
  const ct = useConnectionTexts();
  const ensemble = useLive((now) => now.ensemble);
  const label = useLabel() ?? '';
  if (ensemble === null) return null;
  const { embedded, members, client, treeMeans } = ensemble;
  return (
    <Pane title={ct('what')} end={<EditConnectionLink />}>
      <div className={css.body}>
        <p>{ct(embedded ? 'embedded' : 'connected')}</p>
        <Facts>
          <Fact name={ct('label')}>
            <span className="mono">{broken(label)}</span>
          </Fact>
          <Fact name={ct('addresses')}>
            <ul className="mono">
              {members
                .filter(({ isPolled }) => isPolled !== false)
                .map(({ id, name, address }) => (
                  <li key={id}>{name === address ? name : `${name} ${address}`}</li>
                ))}
            </ul>
          </Fact>
          <Fact name={ct('session')}>{ct(`session.${client.state}`)}</Fact>
          <Fact name={ct('tree')}>{ct(`tree.${treeMeans}`)}</Fact>
        </Facts>
      </div>
    </Pane>
  );
}

/** Allows line breaks between addresses, but not inside one. */
function broken(label: string): string {
  return label.replaceAll(',', ',\u200b');
}

function GuardPane() {
  const ct = useConnectionTexts();
  const gt = useGuardTexts();
  const guard = useLive((now) => now.guard);
  if (guard === null) return null;
  return (
    <Pane title={ct('guard')} caption={ct('guardCaption')}>
      <div className={css.body}>
        <p className="row">
          <strong data-testid="safe-mode">{gt(`mode.${guard.mode}`)}</strong>
          <span>{gt(`says.${guard.mode}`)}</span>
        </p>
        <div className="row">
          <span>{ct('guardChange')}</span>
          <GuardButton />
        </div>
        <p className="label">{ct('prefixes')}</p>
        <ul className={`mono row ${css.prefixes}`}>
          {guard.prefixes.map((prefix) => (
            <li key={prefix}>{visible(prefix)}</li>
          ))}
        </ul>
      </div>
    </Pane>
  );
}

function ReplicaPane() {
  const t = useTranslate();
  const ct = useConnectionTexts();
  const explain = useExplain();
  const { data } = useConnection();
  const nameOfMember = useMemberName();
  if (data?.replica == null) return null;
  const { streaming, leader, zxid, nodes, copies } = data.replica;
  const name = leader === null ? '?' : nameOfMember(leader);
  const { history } = data;
  return (
    <Pane title={ct('replica')} caption={ct('replicaCaption')}>
      <TapBehindNote />
      <div className={css.body}>
        <Facts>
          <Fact name={ct('replicaState')}>
            {streaming ? ct('streaming', { leader: name }) : ct('notStreaming')}
          </Fact>
          <Fact name={ct('zxid')}>
            <span className="mono">{zxid}</span>
          </Fact>
          <Fact name={ct('nodes')}>
            <span className="mono">{formatCount(nodes)}</span>
          </Fact>
          <Fact name={ct('copies')}>
            <span className="mono">{formatCount(copies)}</span>
          </Fact>
          {history === null ? null : (
            <Fact name={ct('history')}>
              {history.fromZxid === null
                ? ct('historyEmpty', { size: formatBytes(history.bytes, t) })
                : ct('historyFrom', { size: formatBytes(history.bytes, t), from: history.fromZxid })}
              {history.fault === null
                ? null
                : ` · ${explain({ cause: history.fault, reason: history.reason })}`}
            </Fact>
          )}
        </Facts>
      </div>
    </Pane>
  );
}
