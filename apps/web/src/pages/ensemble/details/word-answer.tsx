import { useQuery } from '@tanstack/react-query';
import { COSTLY_WORDS, type MemberView, WORDS, type Word, type WordView } from '@vivarium/contract';
import { Copy, RefreshCw } from 'lucide-react';
import { useState } from 'react';
import { wordQuery } from '../../../shared/api/members.ts';
import { useFourLetterTexts } from '../../../shared/four-letter/en.ts';
import { UnansweredCommands } from '../../../shared/four-letter/unanswered-commands.tsx';
import { formatAge } from '../../../shared/i18n/format.ts';
import { useTranslate } from '../../../shared/i18n/language.ts';
import { useServerNowMs } from '../../../shared/stores/clock.ts';
import { useRightDisabledReason } from '../../../shared/stores/disabled-reason.ts';
import { IconButton, SegmentedControl } from '../../../shared/ui/controls/button.tsx';
import { SearchField } from '../../../shared/ui/controls/field.tsx';
import { ErrorNote } from '../../../shared/ui/notes/fault-note.tsx';
import { copyText } from '../../../shared/ui/output/copy.ts';
import { Table } from '../../../shared/ui/table/table.tsx';
import type { EnsembleSearch } from '../../../shared/url/page-search.ts';
import css from './details.module.css';

export interface WordAnswerProps {
  readonly member: MemberView;
  readonly word: Word;
  readonly format: 'raw' | 'parsed';
  readonly onGo: (next: EnsembleSearch) => void;
}

/** The answer to a four-letter command, parsed or raw. */
export function WordAnswer({ member, word, format, onGo }: WordAnswerProps) {
  const t = useTranslate();
  const tWord = useFourLetterTexts();
  const disabledReason = useRightDisabledReason('inspect');
  const [filter, setFilter] = useState('');
  const nowMs = useServerNowMs();
  const { data, error, isFetching, refetch } = useQuery(wordQuery(member, word));
  const isRaw = format === 'raw';
  const isText = data !== undefined && data.raw !== null;
  const hasPairs = isText && data.pairs.length > 0;
  return (
    <div className={css.command} data-testid="member-panel">
      <div className={`row ${css.bar}`}>
        <select
          className="mono"
          aria-label={tWord('word')}
          value={word}
          onChange={(event) => onGo({ word: event.target.value as Word, panel: undefined, as: undefined })}
        >
          {WORDS.map((each) => (
            <option
              key={each}
              {...(disabledReason !== null && COSTLY_WORDS.includes(each)
                ? { disabled: true, title: disabledReason }
                : {})}
            >
              {each}
            </option>
          ))}
        </select>
        {hasPairs ? (
          <SegmentedControl
            label={tWord('form')}
            value={format}
            onChoose={(next) => onGo({ as: next })}
            options={[
              { value: 'parsed', text: tWord('parsed') },
              { value: 'raw', text: tWord('raw') },
            ]}
          />
        ) : null}
        <span className="label">
          {data === undefined
            ? tWord('asking')
            : tWord('readAt', { age: formatAge(nowMs - data.readAtMs, t) })}
        </span>
        <IconButton
          icon={RefreshCw}
          label={tWord('again')}
          variant="quiet"
          disabled={isFetching}
          onClick={() => void refetch()}
        />
        <IconButton
          icon={Copy}
          label={tWord('copy')}
          variant="quiet"
          disabled={!isText}
          onClick={() => void copyText(data?.raw ?? '', tWord('copied'))}
        />
      </div>
      {hasPairs && !isRaw ? <SearchField label={tWord('filter')} value={filter} onText={setFilter} /> : null}
      <ErrorNote error={error} />
      {data === undefined ? null : <Answer view={data} isRaw={isRaw} filter={filter} />}
    </div>
  );
}

function Answer({ view, isRaw, filter }: { view: WordView; isRaw: boolean; filter: string }) {
  const t = useFourLetterTexts();
  const { raw, pairs, member, word, reason, line, url } = view;
  if (reason !== null) return <UnansweredCommands blind={[{ member, word, reason, line }]} />;
  const source = url === undefined ? null : <p className="note">{t('byAdminServer', { word, url })}</p>;
  if (isRaw || pairs.length === 0) {
    return (
      <>
        {source}
        {pairs.length === 0 && !isRaw ? <p className="unseen">{t('notParsed')}</p> : null}
        {/* biome-ignore lint/a11y/noNoninteractiveTabindex: scrolling content must be reachable by keyboard. */}
        <pre className={`mono ${css.raw}`} tabIndex={0} data-testid="word-raw">
          {raw}
        </pre>
      </>
    );
  }
  return (
    <>
      {source}
      <Table
        label={word}
        rows={pairs}
        filter={filter}
        testId="word-pairs"
        isFlush
        columns={[
          { head: t('name'), value: ([name]) => name, variant: 'mono', fit: 'wrap' },
          { head: t('value'), value: ([, value]) => value, variant: 'number', fit: 'wrap' },
        ]}
      />
    </>
  );
}
