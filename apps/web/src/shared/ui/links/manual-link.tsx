import type { Procedure } from '@vivarium/contract';
import { basePath } from '../../http/address.ts';
import { type UiLanguage, useLanguage, useTranslate } from '../../i18n/language.ts';
import css from '../notes/fault-note.module.css';

/** `apps/web/manual/sections.ts` gives the section of each topic. */
export type ManualTopic =
  | Procedure
  | 'start'
  | 'dataLoss'
  | 'errors'
  | 'connectionLoss'
  | 'connecting'
  | 'lists'
  | 'alerts'
  | 'audit'
  | 'backups'
  | 'ensembles'
  | 'failover'
  | 'health'
  | 'jobs'
  | 'metrics'
  | 'recipes';

export const manualAddress = (topic: ManualTopic, language: UiLanguage): string =>
  `${basePath}${import.meta.env.MANUAL_FOLDER}/to-${topic}.${language}.html`;

/** Links to a section of the manual. It opens a new tab, so that an open form keeps its input. */
export function ManualLink({ topic }: { readonly topic: ManualTopic }) {
  const t = useTranslate();
  const href = manualAddress(topic, useLanguage());
  return (
    // biome-ignore lint/a11y/useAnchorContent: the style sheet shows the label, so that a copied message leaves it out
    <a className={css.manual} href={href} target="_blank" rel="noreferrer" aria-label={t('manual')} />
  );
}
