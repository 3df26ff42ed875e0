import { shortenerOf } from '@vivarium/base';
import type { EnsembleCard } from '@vivarium/contract';
import { isPartlySeen } from '@vivarium/timeline';
import {
  formatRoughDuration,
  levelOf,
  sinceWhen,
  stateText,
  whyText,
} from '../../shared/ensembles/card-sentence.ts';
import { useEnsemblesTexts } from '../../shared/ensembles/en.ts';
import { Tag } from '../../shared/ensembles/tag.tsx';
import { useHourlyWriteRates } from '../../shared/ensembles/use-ensembles.ts';
import { useLocalText } from '../../shared/health/finding-parts.tsx';
import { pageAddress } from '../../shared/http/address.ts';
import { formatInteger } from '../../shared/i18n/plural.ts';
import { useIsPhone } from '../../shared/ui/layout/use-is-phone.ts';
import { Status, StatusIcon } from '../../shared/ui/notes/status.tsx';
import { type Column, UnknownValue } from '../../shared/ui/table/table.tsx';
import { useListTexts } from './en.ts';
import css from './ensembles.module.css';
import { HourChart } from './hour-chart.tsx';
import { MemberMarks } from './member-marks.tsx';

export const addressOf = ({ name }: EnsembleCard): string => pageAddress(`/c/${encodeURIComponent(name)}`);

const lagOf = ({ lag, state }: EnsembleCard) => (state === 'unknown' ? null : (lag?.txns ?? null));
const rateOf = ({ writesPerSecond, state }: EnsembleCard) => (state === 'unknown' ? null : writesPerSecond);
const figure = (n: number | null) => (n === null ? <UnknownValue /> : formatInteger(Math.round(n)));

/** Returns the columns of the list of ensembles, except those that would be empty. `nowMs` is the time by the server's clock. */
export function useEnsembleColumns(
  cards: readonly EnsembleCard[],
  nowMs: number,
): (Column<EnsembleCard> | false)[] {
  const t = useListTexts();
  const tEnsembles = useEnsemblesTexts();
  const isPhone = useIsPhone();
  const hours = useHourlyWriteRates();
  const tag = (card: EnsembleCard) => card.tag !== null && <Tag tag={card.tag} />;
  const name = (card: EnsembleCard) => (
    <a className={css.name} href={addressOf(card)} title={card.title} tabIndex={-1}>
      <StatusIcon level={levelOf(card)} />
      <span className="cut">{card.title}</span>
      {isPhone && tag(card)}
    </a>
  );
  const leader = ({ leader: leads, verdict, state, members }: EnsembleCard) => {
    if (leads !== null)
      return (
        <span className={state === 'unknown' ? 'faint' : undefined} title={leads}>
          {shortenerOf(members.map((each) => each.name))(leads)}
        </span>
      );
    if (verdict.kind === 'standalone') return t('standalone');
    if (state === 'unknown') return <UnknownValue />;
    return t(verdict.kind === 'leaderUnseen' || isPartlySeen(verdict) ? 'unseen' : 'noLeader');
  };
  const lag = (card: EnsembleCard) =>
    card.members.some(({ isBehind }) => isBehind) ? (
      <Status level="soon">{figure(lagOf(card))}</Status>
    ) : (
      figure(lagOf(card))
    );
  const chart = (card: EnsembleCard) => {
    const values = hours?.hours[card.name];
    return (
      values && (
        <HourChart
          values={values}
          toMs={hours.toMs}
          lostSinceMs={card.state === 'noQuorum' ? card.sinceMs : null}
        />
      )
    );
  };
  const duration = ({ state, sinceMs }: EnsembleCard) => {
    if (state === 'well') return null;
    return sinceMs === null ? <UnknownValue /> : formatRoughDuration(nowMs - sinceMs, tEnsembles);
  };
  const alerts = (card: EnsembleCard) =>
    card.alerts.length > 0 && (
      <a href={`${addressOf(card)}/health`} aria-label={t('alertCount', { n: card.alerts.length })}>
        <Status level={levelOf(card) === 'now' ? 'now' : 'soon'}>{card.alerts.length}</Status>
      </a>
    );
  return [
    { head: t('name'), value: ({ title }) => title, cell: name },
    !isPhone &&
      cards.some((card) => card.tag !== null) && { head: t('tag'), value: (card) => card.tag, cell: tag },
    {
      head: t('state'),
      isHeadUnseen: isPhone,
      cell: (card) => <State card={card} nowMs={nowMs} />,
      fit: 'wrap',
      className: css.state,
    },
    cards.some(({ state }) => state !== 'well') && {
      head: t('for'),
      value: ({ state, sinceMs }) => (state === 'well' ? null : sinceMs && -sinceMs),
      cell: duration,
    },
    { head: t('members'), isHeadUnseen: isPhone, cell: (card) => <MemberMarks card={card} lt={t} /> },
    { head: t('leader'), cell: leader, variant: 'mono', className: css.leads },
    { head: t('version'), value: ({ versions }) => versions?.join(', ') || null, className: css.version },
    { head: t('lag'), value: lagOf, cell: lag, variant: 'number', hideBelow: 700 },
    { head: t('writes'), value: rateOf, cell: (card) => figure(rateOf(card)), variant: 'number' },
    { head: t('hour'), cell: chart, hideBelow: 1100 },
    cards.some((card) => card.alerts.length > 0) && {
      head: t('alerts'),
      value: (card) => card.alerts.length,
      cell: alerts,
      variant: 'number',
    },
  ];
}

/** The state of an ensemble. A problem has a second line with its beginning, its cause and its impact. */
function State({ card, nowMs }: { readonly card: EnsembleCard; readonly nowMs: number }) {
  const t = useListTexts();
  const tEnsembles = useEnsemblesTexts();
  const local = useLocalText();
  const { sinceMs } = card;
  if (card.state === 'well') return <span className="soft">{stateText(card, tEnsembles, local)}</span>;
  return (
    <>
      <strong>{stateText(card, tEnsembles, local)}</strong>
      <p>
        {sinceMs === null ? null : (
          <>
            {t('since')}{' '}
            <a href={`${addressOf(card)}?at=${Math.round(sinceMs)}`}>
              {sinceWhen(sinceMs, nowMs, tEnsembles)}
            </a>
            {tEnsembles('locale') === 'en' ? '. ' : '。'}
          </>
        )}
        {whyText(card, tEnsembles, local)}
      </p>
      {card.openBy.map((person) => (
        <p key={person} className="soft">
          {t('openBy', { name: person })}
        </p>
      ))}
    </>
  );
}
