import type { AccessAnswer, AccessPage, AccessStep, Right } from '@vivarium/contract';
import { Copy } from 'lucide-react';
import { formatTimestamp } from '../../shared/i18n/format.ts';
import { useTranslate } from '../../shared/i18n/language.ts';
import { escapeInvisible } from '../../shared/path.ts';
import { Button } from '../../shared/ui/controls/button.tsx';
import { Heading } from '../../shared/ui/layout/page-heading.tsx';
import { Pane } from '../../shared/ui/layout/pane.tsx';
import { StatusIcon } from '../../shared/ui/notes/status.tsx';
import { copyText } from '../../shared/ui/output/copy.ts';
import type { AccessSearch } from '../../shared/url/access-search.ts';
import css from './access.module.css';
import { useAccessTexts } from './en.ts';

const ASKED: readonly Right[] = [
  'view',
  'edit',
  'export',
  'operate',
  'unlock',
  'reveal',
  'audit',
  'admin',
  'backup',
];

export interface AnswerPaneProps {
  readonly view: AccessPage;
  readonly search: AccessSearch;
  readonly onAsk: (changed: Partial<AccessSearch>) => void;
}

/** Form for an access check, laid out as a sentence, and its result. */
export function AnswerPane({ view, search, onAsk }: AnswerPaneProps) {
  const t = useAccessTexts();
  const ensembles = view.rows.flatMap((row) => row.ensembles);
  const on = search.on ?? ensembles[0]?.name ?? '';
  const { answer, who, people } = view;
  const title = ensembles.find(({ name }) => name === on)?.title ?? on;
  return (
    <Pane title={t('title')} head={null}>
      <div className={`row ${css.question}`}>
        {people.length === 0 ? (
          <span>{t('ask.mayI')}</span>
        ) : (
          <>
            <span>{t('ask.may')}</span>
            <select
              aria-label={t('ask.who')}
              value={search.who ?? ''}
              onChange={({ target }) => onAsk({ who: target.value })}
            >
              <option value="">{t('me')}</option>
              {people.map(({ id, name }) => (
                <option key={id} value={id}>
                  {name}
                </option>
              ))}
            </select>
          </>
        )}
        <select
          aria-label={t('ask.right')}
          value={search.right ?? ''}
          onChange={({ target }) => onAsk({ right: target.value as Right, on })}
        >
          {search.right === undefined ? <option value="">…</option> : null}
          {ASKED.map((right) => (
            <option key={right} value={right}>
              {t(`do.${right}`)}
            </option>
          ))}
        </select>
        <span>{t('ask.in')}</span>
        <select aria-label={t('ensemble')} value={on} onChange={({ target }) => onAsk({ on: target.value })}>
          {ensembles.map(({ name, title: shown }) => (
            <option key={name} value={name}>
              {shown ?? name}
            </option>
          ))}
        </select>
        <span>{t('ask.at')}</span>
        <input
          key={search.at}
          className="mono"
          aria-label={t('ask.path')}
          defaultValue={search.at ?? '/'}
          spellCheck={false}
          onBlur={({ target }) => target.value.startsWith('/') && onAsk({ at: target.value })}
          onKeyDown={({ key, currentTarget }) => key === 'Enter' && currentTarget.blur()}
        />
      </div>
      {answer === null ? null : (
        <div className={css.answer}>
          <section aria-label={t(answer.isAllowed ? 'why' : 'whyNot')}>
            <h2>{t(answer.isAllowed ? 'why' : 'whyNot')}</h2>
            <ul>
              {answer.steps.map((step) => (
                <Step key={step.kind} step={step} on={title} />
              ))}
            </ul>
          </section>
          {answer.isAllowed ? null : (
            <Helpers answer={answer} search={search} who={who?.name ?? ''} on={title} />
          )}
        </div>
      )}
    </Pane>
  );
}

export function AnswerHeading({ view, search }: Pick<AnswerPaneProps, 'view' | 'search'>) {
  const t = useAccessTexts();
  const tCommon = useTranslate();
  const { answer, who } = view;
  if (answer === null || search.right === undefined) return <Heading>{t('title')}</Heading>;
  const what = t(`do.${search.right}`);
  const isOther = (search.who ?? '') !== '';
  const key = answer.isAllowed ? 'yes' : 'no';
  const [helper] = answer.helpers;
  return (
    <Heading>
      {isOther ? t(`${key}.other`, { who: who?.name ?? '', what }) : t(key, { what })}
      {helper === undefined ? null : tCommon('between.sentences') + t('can', { who: helper.name })}
    </Heading>
  );
}

function Step({ step, on }: { readonly step: AccessStep; readonly on: string }) {
  const t = useAccessTexts();
  const tCommon = useTranslate();
  const [text, source] = ((): [string, string | null] => {
    switch (step.kind) {
      case 'name': {
        if (step.name === null) return [t('step.unnamed'), null];
        const group = step.name.startsWith('group:') ? step.name.slice('group:'.length) : null;
        return [
          group === null ? t('step.named', { name: step.name }) : t('step.group', { name: group }),
          null,
        ];
      }
      case 'line':
        return step.role === null
          ? [t('step.noLine', { on }), null]
          : [t('step.line', { role: tCommon(`role.${step.role}`), on }), t('line', { n: step.line ?? 0 })];
      case 'role':
        return [t('step.role', { role: tCommon(`role.${step.role}`) }), null];
      case 'path':
        if (step.below.length === 0) return [t('nowhere'), null];
        return [t('step.path', { below: step.below.map(escapeInvisible).join(', ') }), null];
    }
  })();
  return (
    <li data-met={step.isMet}>
      <StatusIcon level={step.isMet ? 'ok' : 'now'} label={t(step.isMet ? 'granted' : 'refused')} />
      <span>
        {text}
        {source === null ? null : <small className="label">{source}</small>}
      </span>
    </li>
  );
}

interface HelpersProps {
  readonly answer: AccessAnswer;
  readonly search: AccessSearch;
  readonly who: string;
  readonly on: string;
}

function Helpers({ answer, search, who, on }: HelpersProps) {
  const t = useAccessTexts();
  const tCommon = useTranslate();
  const [first] = answer.helpers;
  const copy = async (): Promise<void> => {
    const what = t(`do.${search.right ?? 'view'}`);
    const role = tCommon(`role.${first?.role ?? 'admin'}`);
    await copyText(t('request', { what, on, who, role, url: location.href }), t('copied'));
  };
  return (
    <section aria-label={t('help')}>
      <h2>{t('help')}</h2>
      {first === undefined ? <p>{t('noHelp')}</p> : null}
      <ul>
        {answer.helpers.map(({ id, name, role, isHere, seenMs }) => (
          <li key={id}>
            <span>
              {name}
              <small className="label">
                {tCommon(`role.${role}`)}
                {isHere
                  ? `${tCommon('between.clauses')}${t('here')}`
                  : seenMs === null
                    ? ''
                    : `${tCommon('between.clauses')}${t('seen', { time: formatTimestamp(seenMs) })}`}
              </small>
            </span>
          </li>
        ))}
      </ul>
      <Button variant="primary" onClick={() => void copy()}>
        <Copy size={14} />
        {t('copy')}
      </Button>
    </section>
  );
}
