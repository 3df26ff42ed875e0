import type { ActivityPage } from '@vivarium/contract';
import { isPublicSearch, readSessionSearch } from '@vivarium/contract';
import { X } from 'lucide-react';
import { useState } from 'react';
import { useActivityTexts } from '../../shared/activity/en.ts';
import { sessionAliasMutation } from '../../shared/api/activity.ts';
import { useSubmit } from '../../shared/api/use-submit.ts';
import { formatCount, formatInputTime, formatTime } from '../../shared/i18n/format.ts';
import { useFaultText } from '../../shared/i18n/language.ts';
import { useLoggedSpan } from '../../shared/past/use-logged-span.ts';
import { escapeInvisible } from '../../shared/path.ts';
import { sourceHas } from '../../shared/source.ts';
import { useSessionId } from '../../shared/stores/session-ids.ts';
import { Button, SegmentedControl } from '../../shared/ui/button.tsx';
import { Field } from '../../shared/ui/field.tsx';
import { ACTIVITY_KINDS, type ActivitySearch } from '../../shared/url/activity-search.ts';
import { FilterBox } from './filter-box.tsx';
import css from './filters.module.css';

export type ActivityNavigator = (next: ActivitySearch) => void;

export interface FiltersProps {
  readonly search: ActivitySearch;
  readonly counts: ActivityPage['counts'] | undefined;
  readonly onGo: ActivityNavigator;
}

const ALIAS = /^s-[0-9a-f]{8}$/;

/** Filter bar of the Activity page: time, path, client, person, application and kind. All are stored in the URL. */
export function Filters({ search, counts, onGo }: FiltersProps) {
  const t = useActivityTexts();
  const faultText = useFaultText();
  const [wrong, setWrong] = useState<string | null>(null);
  const { from, to, path, session, client, who, application, kind } = search;
  const isLive = from === undefined || to === undefined;
  const idOf = useSessionId();
  const { submit: findAlias } = useSubmit(sessionAliasMutation);
  const show = (found: Pick<ActivitySearch, 'session' | 'client'>): boolean => {
    setWrong(null);
    onGo({ session: found.session, client: found.client || undefined });
    return true;
  };
  const useClient = (form: FormData): boolean | Promise<boolean> => {
    const text = textOf(form, 'client');
    if (isPublicSearch(text)) return show(ALIAS.test(text) ? { session: text } : { client: text });
    const { digits } = readSessionSearch(text);
    if (digits === null || digits === '') {
      setWrong(t('client.unreadable'));
      return false;
    }
    // Put the session's alias in the URL, because the session id is a credential.
    return findAlias(`0x${digits}`, {
      onSuccess: ({ alias }) => show({ session: alias }),
      onError: (fault) => setWrong(faultText(fault).meaning),
    });
  };
  const useTime = (form: FormData): boolean => {
    const [fromMs, toMs] = [Date.parse(textOf(form, 'from')), Date.parse(textOf(form, 'to'))];
    const isRight = fromMs < toMs;
    setWrong(isRight ? null : t('badRange'));
    if (isRight) onGo({ from: String(fromMs), to: String(toMs), sel: undefined });
    return isRight;
  };
  const kinds = ACTIVITY_KINDS.filter((each) =>
    sourceHas('status')
      ? (each !== 'alerts' && each !== 'applications') || kind === each || (counts?.[each] ?? 0) > 0
      : each === 'writes' || each === 'sessions',
  );
  const nowMs = Date.now();
  const logged = useLoggedSpan();
  const [shownFrom, shownTo] = isLive
    ? [logged?.fromMs ?? nowMs - 900_000, logged === null ? nowMs : logged.toMs + 1_000]
    : [Number(from), Number(to)];
  const range = `${formatTime(shownFrom)} – ${formatTime(shownTo)}`;
  return (
    <>
      {/* biome-ignore lint/a11y/useSemanticElements: a fieldset cannot be laid out in a row here. */}
      <div className={css.filters} role="group" aria-label={t('filters')}>
        <Button
          aria-pressed={isLive}
          className={isLive ? css.set : undefined}
          onClick={() => onGo({ from: undefined, to: undefined, sel: undefined })}
        >
          {t('live')}
        </Button>
        <FilterBox
          name={t('time')}
          value={isLive ? t('last') : range}
          isSet={!isLive}
          onUse={useTime}
          onClear={() => onGo({ from: undefined, to: undefined, sel: undefined })}
        >
          <Field
            name="from"
            label={t('from')}
            type="datetime-local"
            step={1}
            defaultValue={formatInputTime(shownFrom)}
          />
          <Field
            name="to"
            label={t('to')}
            type="datetime-local"
            step={1}
            defaultValue={formatInputTime(shownTo)}
          />
          {wrong === null ? null : <p role="alert">{wrong}</p>}
        </FilterBox>
        <FilterBox
          name={t('path')}
          value={path ?? t('any')}
          isSet={path !== undefined}
          onUse={(form) => {
            onGo({ path: textOf(form, 'path') || undefined });
            return true;
          }}
          onClear={() => onGo({ path: undefined })}
        >
          <Field name="path" label={t('path.hint')} defaultValue={path ?? ''} />
        </FilterBox>
        <FilterBox
          name={t('client')}
          value={session === undefined ? (client ?? t('any')) : idOf(session)}
          isSet={session !== undefined || client !== undefined}
          onUse={useClient}
          onClear={() => onGo({ session: undefined, client: undefined })}
        >
          <Field name="client" label={t('client.hint')} defaultValue={session ?? client ?? ''} />
          {wrong === null ? null : <p role="alert">{wrong}</p>}
        </FilterBox>
        {sourceHas('writes') ? (
          <FilterBox
            name={t('who')}
            value={who ?? t('anyone')}
            isSet={who !== undefined}
            onUse={(form) => {
              onGo({ who: textOf(form, 'who') || undefined });
              return true;
            }}
            onClear={() => onGo({ who: undefined })}
          >
            <Field name="who" label={t('who.hint')} defaultValue={who ?? ''} />
          </FilterBox>
        ) : null}
        {application === undefined ? null : (
          <Button
            className={css.set}
            title={t('application.clear')}
            onClick={() => onGo({ application: undefined })}
          >
            <span className="soft">{t('application')}</span> {escapeInvisible(application)}
            <X size={12} />
          </Button>
        )}
      </div>
      <div className={css.filters} hidden={application !== undefined}>
        <SegmentedControl
          label={t('kind')}
          value={kind ?? 'all'}
          onChoose={(next) => onGo({ kind: next === 'all' ? undefined : next })}
          options={(['all', ...kinds] as const).map((value) => ({
            value,
            text: (
              <>
                {t(`kind.${value}`)}
                {value === 'all' || counts === undefined ? null : (
                  <span className={`mono ${css.count}`}>{formatCount(counts[value])}</span>
                )}
              </>
            ),
          }))}
        />
      </div>
    </>
  );
}

const textOf = (form: FormData, name: string): string => String(form.get(name) ?? '').trim();
