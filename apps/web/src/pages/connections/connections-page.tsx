import { useLocation, useNavigate } from '@tanstack/react-router';
import { ALERTS_HASH } from '../../shared/alerts/alerts-hash.ts';
import { EditConnectionLink } from '../../shared/connection/edit-link.tsx';
import { useConnectionTexts } from '../../shared/connection/en.ts';
import { TapBehindNote } from '../../shared/connection/tap-behind.tsx';
import { TEST_HASH } from '../../shared/connection/test-hash.ts';
import { useConnection } from '../../shared/connection/use-connection.ts';
import { useGuardTexts } from '../../shared/guard/en.ts';
import { GuardButton } from '../../shared/guard/guard-button.tsx';
import { formatBytes, formatCount } from '../../shared/i18n/format.ts';
import { useExplainReason, useTranslate } from '../../shared/i18n/language.ts';
import { escapeInvisible } from '../../shared/path.ts';
import { useMemberName } from '../../shared/stores/member-names.ts';
import { useStream } from '../../shared/stores/stream-store.ts';
import { useEnsembleLabel } from '../../shared/stores/use-ensemble-label.ts';
import { Tabs } from '../../shared/ui/controls/tabs.tsx';
import { Fact, Facts } from '../../shared/ui/layout/facts.tsx';
import { Heading } from '../../shared/ui/layout/page-heading.tsx';
import { usePageTitle } from '../../shared/ui/layout/page-title.ts';
import { Pane, Panes } from '../../shared/ui/layout/pane.tsx';
import { VISIBILITY_HASH } from '../../shared/ui/links/visibility-link.tsx';
import { ErrorNote } from '../../shared/ui/notes/fault-note.tsx';
import { AlertsPane } from './alerts-pane.tsx';
import css from './connections.module.css';
import { DataSourceList } from './data-source-list.tsx';
import { ReachPane } from './reach-pane.tsx';
import { StoragePane } from './storage-pane.tsx';
import { VisibilityPanes } from './visibility-pane.tsx';

/** The tabs, by the fragment of their address. */
const TABS = {
  connection: ConnectionTab,
  [VISIBILITY_HASH]: VisibilityTab,
  'safe-mode': GuardPane,
  [ALERTS_HASH]: AlertsPane,
  [TEST_HASH]: ReachPane,
  storage: StoragePane,
};
type Tab = keyof typeof TABS;
const NAMES = Object.keys(TABS) as Tab[];

/** Settings, with one tab for each subject. */
export function ConnectionsPage() {
  const title = useTranslate()('nav.connections');
  const t = useConnectionTexts();
  const navigate = useNavigate();
  const tab = useLocation({ select: ({ hash }) => NAMES.find((name) => name === hash) ?? 'connection' });
  const Content = TABS[tab];
  usePageTitle(title);
  return (
    <>
      <Heading>{title}</Heading>
      <Tabs
        label={title}
        value={tab}
        options={NAMES.map((value) => ({ value, text: t(`tab.${value}`) }))}
        onChoose={(hash) => void navigate({ to: '.', hash, replace: true })}
      >
        <Panes key={tab}>
          <Content />
        </Panes>
      </Tabs>
    </>
  );
}

function ConnectionTab() {
  const t = useConnectionTexts();
  const { data, error } = useConnection();
  return (
    <>
      <ErrorNote error={error} />
      <WhatPane />
      {data === undefined ? null : (
        <Pane title={t('sources')} className={css.sources}>
          <DataSourceList view={data} />
        </Pane>
      )}
      <ReplicaPane />
    </>
  );
}

function VisibilityTab() {
  const { data, error } = useConnection();
  return (
    <>
      <ErrorNote error={error} />
      {data === undefined ? null : <VisibilityPanes view={data} />}
    </>
  );
}

function WhatPane() {
  const t = useConnectionTexts();
  const ensemble = useStream((state) => state.ensemble);
  const label = useEnsembleLabel() ?? '';
  if (ensemble === null) return null;
  const { members, client } = ensemble;
  return (
    <Pane title={t('what')} end={<EditConnectionLink />}>
      <div className={css.body}>
        <Facts>
          <Fact name={t('label')}>
            <span className="mono">{broken(label)}</span>
          </Fact>
          <Fact name={t('addresses')}>
            <ul className="mono">
              {members
                .filter(({ isPolled }) => isPolled !== false)
                .map(({ id, name, address }) => (
                  <li key={id}>{name === address ? name : `${name} ${address}`}</li>
                ))}
            </ul>
          </Fact>
          <Fact name={t('session')}>{t(`session.${client.state}`)}</Fact>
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
  const t = useConnectionTexts();
  const tGuard = useGuardTexts();
  const guard = useStream((state) => state.guard);
  if (guard === null) return null;
  return (
    <Pane title={t('tab.safe-mode')} end={<GuardButton />}>
      <div className={css.body}>
        <p className="row">
          <strong data-testid="safe-mode">{tGuard(`mode.${guard.mode}`)}</strong>
          <span>{tGuard(`says.${guard.mode}`)}</span>
        </p>
        {guard.needsApproval ? <p>{t('needsApproval')}</p> : null}
        {guard.needsReason ? <p>{t('needsReason')}</p> : null}
        <PathList label={t('prefixes')} paths={guard.prefixes} />
        {guard.masks === undefined ? null : <PathList label={t('masks')} paths={guard.masks} />}
      </div>
    </Pane>
  );
}

function PathList({ label, paths }: { readonly label: string; readonly paths: readonly string[] }) {
  return (
    <div>
      <p className="label">{label}</p>
      <ul className="mono">
        {paths.map((path) => (
          <li key={path}>{escapeInvisible(path)}</li>
        ))}
      </ul>
    </div>
  );
}

function ReplicaPane() {
  const t = useTranslate();
  const tConnection = useConnectionTexts();
  const explain = useExplainReason();
  const { data } = useConnection();
  const nameOfMember = useMemberName();
  if (data?.replica == null) return null;
  const { streaming, leader, zxid, nodes, copies } = data.replica;
  const name = leader === null ? '?' : nameOfMember(leader);
  const { history } = data;
  return (
    <Pane title={tConnection('replica')}>
      <TapBehindNote />
      <div className={css.body}>
        <Facts>
          <Fact name={tConnection('replicaState')}>
            {streaming ? tConnection('streaming', { leader: name }) : tConnection('notStreaming')}
          </Fact>
          <Fact name={tConnection('zxid')}>
            <span className="mono">{zxid}</span>
          </Fact>
          <Fact name={tConnection('nodes')}>
            <span className="mono">{formatCount(nodes)}</span>
          </Fact>
          <Fact name={tConnection('copies')}>
            <span className="mono">{formatCount(copies)}</span>
          </Fact>
          {history === null ? null : (
            <Fact name={tConnection('history')}>
              {history.fromZxid === null
                ? tConnection('historyEmpty', { size: formatBytes(history.bytes, t) })
                : tConnection('historyFrom', { size: formatBytes(history.bytes, t), from: history.fromZxid })}
              {history.reason === null ? null : ` · ${explain(history.reason)}`}
            </Fact>
          )}
        </Facts>
      </div>
    </Pane>
  );
}
