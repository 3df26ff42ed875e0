import type { EnsembleView, MemberView, StandingView } from '@vivarium/contract';
import type { ReactNode } from 'react';
import { formatCount, formatSpan } from '../../shared/i18n/format.ts';
import { useLanguage, useTranslate } from '../../shared/i18n/language.ts';
import { pollCommands } from '../../shared/i18n/poll-commands.ts';
import { glyphOf, modeLine } from '../../shared/member/appearance.ts';
import css from '../../shared/member/member.module.css';
import { useStore } from '../../shared/store.ts';
import { useNowMs } from '../../shared/stores/clock.ts';
import { live } from '../../shared/stores/live.ts';
import { Glyph } from '../../shared/ui/glyph.tsx';
import { Pane } from '../../shared/ui/pane.tsx';
import { useNodeTexts } from './en.ts';

/** Shows the last known state of a member, and how old that state is. */
export function MemberPane() {
  const t = useTranslate();
  const nt = useNodeTexts();
  const ensemble = useStore(live, (now) => now.ensemble);
  const member = ensemble === null ? undefined : shownMember(ensemble);
  if (!ensemble || !member) {
    return (
      <Pane title={nt('member.label')}>
        <p className={css.wait}>{t('verdict.connecting')}</p>
      </Pane>
    );
  }
  return (
    <Pane title={nt('member.label')} caption={nt(ensemble.embedded ? 'member.embedded' : 'member.connected')}>
      <MemberCard member={member} standing={ensemble.standing} />
      <Figures ensemble={ensemble} member={member} />
    </Pane>
  );
}

/** Returns the leader, whose statistics are the most current. With no leader, returns the first member that is up. */
function shownMember({ members, standing }: EnsembleView): MemberView | undefined {
  const leader = members.find(({ id }) => id === standing.leader);
  return leader ?? members.find(({ state }) => state === 'up') ?? members[0];
}

function MemberCard({ member, standing }: { readonly member: MemberView; readonly standing: StandingView }) {
  const t = useTranslate();
  const kind = glyphOf(member, standing);
  return (
    <div className={css.card} data-state={member.state}>
      <Glyph kind={kind} size={30} />
      <div>
        <div className={`mono ${css.name}`}>{member.name}</div>
        <div className={`mono ${css.mode}`} data-testid="mode">
          {modeLine(member, t)}
        </div>
        {member.mode === 'standalone' ? <div className="caption">{t('member.standaloneCaption')}</div> : null}
      </div>
    </div>
  );
}

/** Rows whose values do not come from polling the member, and therefore never become outdated. */
const NOT_POLLED = { client: true, address: true };

function Figures({ ensemble, member }: { readonly ensemble: EnsembleView; readonly member: MemberView }) {
  const t = useTranslate();
  const nt = useNodeTexts();
  const language = useLanguage();
  const count = (n: number | null) => (n === null ? '—' : formatCount(n, language));
  const isOld = member.state === 'down';
  const rows: readonly (readonly [string, ReactNode, string])[] = [
    [nt('member.zxid'), member.zxid ?? '—', 'zxid'],
    [nt('member.nodes'), count(member.nodeCount), 'nodes'],
    [nt('member.connections'), count(member.connections), 'connections'],
    [
      nt('member.sessions'),
      member.sessions === null && member.polledAtMs !== null ? (
        <span key="none" className={css.absent} title="4lw.commands.whitelist=srvr,mntr">
          {nt('member.noSessions')}
        </span>
      ) : (
        count(member.sessions)
      ),
      'sessions',
    ],
    [nt('member.outstanding'), count(member.outstanding), 'outstanding'],
    [
      nt('member.latency'),
      member.latencyMs === null ? '—' : <Latency key="latency" latencyMs={member.latencyMs} />,
      'latency',
    ],
    [nt('member.received'), count(member.received), 'received'],
    [nt('member.sent'), count(member.sent), 'sent'],
    [nt('client.label'), nt(`client.${ensemble.client.state}`), 'client'],
    [nt('member.address'), member.address, 'address'],
    [nt('member.version'), shortVersion(member.version), 'version'],
  ];
  return (
    <>
      <dl className={`${css.figures} ${isOld ? css.old : ''}`}>
        {rows.map(([label, value, key]) => (
          <div key={key}>
            <dt>{label}</dt>
            <dd className="mono" data-figure={key} data-polled={!(key in NOT_POLLED)}>
              {value}
            </dd>
          </div>
        ))}
      </dl>
      <p className={`label ${css.foot}`}>
        <Age member={member} /> ·{' '}
        {nt('member.poll', {
          command: pollCommands(ensemble.poll, t),
          ms: formatSpan(ensemble.poll.intervalMs),
        })}
      </p>
    </>
  );
}

function Latency({ latencyMs }: { readonly latencyMs: { min: number; avg: number; max: number } }) {
  const nt = useNodeTexts();
  const rounded = { ...latencyMs, avg: Math.round(latencyMs.avg * 10) / 10 };
  return <span title={nt('member.latencyHint')}>{nt('member.latencyValue', rounded)}</span>;
}

function Age({ member }: { readonly member: MemberView }) {
  const t = useTranslate();
  const skewMs = useStore(live, (now) => now.skewMs);
  const nowMs = useNowMs();
  if (member.polledAtMs === null) return t('member.never');
  const ageS = Math.floor((nowMs + skewMs - member.polledAtMs) / 1_000);
  return ageS < 2 ? t('member.ageNow') : t('member.age', { s: ageS });
}

/** Shows only the number of a long version such as `3.8.0-1ubuntu…-rev, built on …`. */
function shortVersion(version: string | null): ReactNode {
  if (version === null) return '—';
  const [short] = /^(?:ClickHouse Keeper )?[^-,\s]+/.exec(version) ?? [version];
  return <span title={version}>{short}</span>;
}
