import { useNavigate } from '@tanstack/react-router';
import type { EnsembleCard } from '@vivarium/contract';
import type { RefObject } from 'react';
import { levelOf } from '../../shared/ensembles/card-sentence.ts';
import { needsAttention, tagOrder } from '../../shared/ensembles/use-ensembles.ts';
import { SegmentedControl } from '../../shared/ui/controls/button.tsx';
import { SearchField } from '../../shared/ui/controls/field.tsx';
import { Status } from '../../shared/ui/notes/status.tsx';
import type { EnsemblesSearch } from '../../shared/url/page-search.ts';
import { useListTexts } from './en.ts';
import css from './ensembles.module.css';
import { NO_TAG } from './list-filter.ts';

export interface FilterBarProps {
  readonly cards: readonly EnsembleCard[];
  readonly search: EnsemblesSearch;
  /** Returns the display name of a product that uses an ensemble, such as Kafka. */
  readonly nameOf: (use: string) => string;
  readonly input: RefObject<HTMLInputElement | null>;
}

/**
 * Filters the ensembles by tag, by the product that uses them (such as Kafka), by version and by search text. The
 * filters are stored in the URL.
 */
export function FilterBar({ cards, search, nameOf, input }: FilterBarProps) {
  const t = useListTexts();
  const navigate = useNavigate();
  const show = (next: EnsemblesSearch) =>
    void navigate({ to: '/', search: { ...search, ...next }, replace: true });
  const tags = [...new Set(cards.map(({ tag }) => tag))].sort((a, b) => tagOrder(a) - tagOrder(b));
  const uses = [...new Set(cards.flatMap((card) => card.uses))].sort((a, b) =>
    nameOf(a).localeCompare(nameOf(b)),
  );
  const versions = [
    ...new Set([
      ...cards.flatMap((card) => card.versions ?? []),
      ...(search.version === undefined ? [] : [search.version]),
    ]),
  ].sort((a, b) => a.localeCompare(b, 'en', { numeric: true }));
  return (
    <div className={`row ${css.tools}`}>
      {tags.length < 2 ? null : (
        <SegmentedControl
          label={t('tag')}
          value={search.tag ?? ''}
          onChoose={(tag) => show({ tag: tag || undefined })}
          options={[undefined, ...tags].map((tag) => {
            const own = tag === undefined ? cards : cards.filter((card) => card.tag === tag);
            const bad = tag === undefined ? 0 : own.filter(needsAttention).length;
            const text = (
              <>
                {tag === undefined ? t('allTags') : (tag ?? t('noTag'))}
                <span className="faint">{own.length}</span>
                {bad === 0 ? null : (
                  <Status level={own.some((card) => levelOf(card) === 'now') ? 'now' : 'soon'}>{bad}</Status>
                )}
              </>
            );
            return { value: tag === null ? NO_TAG : (tag ?? ''), text };
          })}
        />
      )}
      {uses.length === 0 ? null : (
        <select
          aria-label={t('use')}
          value={search.use ?? ''}
          onChange={(event) => show({ use: event.target.value || undefined })}
        >
          <option value="">{t('anyUse')}</option>
          {uses.map((use) => (
            <option key={use} value={use}>
              {nameOf(use)}
            </option>
          ))}
        </select>
      )}
      {versions.length < 2 && search.version === undefined ? null : (
        <select
          aria-label={t('byVersion')}
          value={search.version ?? ''}
          onChange={(event) => show({ version: event.target.value || undefined })}
        >
          <option value="">{t('anyVersion')}</option>
          {versions.map((version) => (
            <option key={version}>{version}</option>
          ))}
        </select>
      )}
      <SearchField
        ref={input}
        label={t('find')}
        aria-keyshortcuts="/"
        placeholder={`${t('find')}   /`}
        value={search.q ?? ''}
        onText={(typed) => show({ q: typed || undefined })}
        onKeyDown={(event) => {
          if (event.key === 'Escape') show({ q: undefined });
        }}
      />
    </div>
  );
}
