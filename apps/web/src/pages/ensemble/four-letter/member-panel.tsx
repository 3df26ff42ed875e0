import type { MemberView, Word } from '@vivarium/contract';
import { X } from 'lucide-react';
import { useEffect, useRef } from 'react';
import { useFourLetterTexts } from '../../../shared/four-letter/en.ts';
import { formatTime } from '../../../shared/i18n/format.ts';
import { useExplainReason, useTranslate } from '../../../shared/i18n/language.ts';
import { useShortenNames } from '../../../shared/stores/member-names.ts';
import { useStream } from '../../../shared/stores/stream-store.ts';
import { IconButton, SegmentedControl } from '../../../shared/ui/button.tsx';
import { Pane } from '../../../shared/ui/pane.tsx';
import { Table } from '../../../shared/ui/table/table.tsx';
import { type MemberPanelName, PANELS } from '../../../shared/url/page-search.ts';
import { WordAnswer } from './word-answer.tsx';

export interface MemberPanelProps {
  readonly member: MemberView;
  readonly panel: MemberPanelName;
  readonly word: Word;
  readonly isRaw: boolean;
  readonly className?: string | undefined;
  readonly onGo: (to: { panel?: MemberPanelName | undefined; word?: Word; as?: 'raw' | undefined }) => void;
}

/** Details of a member: answers to four-letter commands, configuration and events. */
export function MemberPanel({ member, panel, word, isRaw, className, onGo }: MemberPanelProps) {
  const t = useFourLetterTexts();
  const shorten = useShortenNames();
  const box = useRef<HTMLDivElement>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: scroll again when another panel opens.
  useEffect(() => {
    // Do not return this call's result: it is a promise in some browsers, and an effect must not return one.
    box.current?.scrollIntoView({ block: 'nearest' });
  }, [panel, member.id]);
  return (
    <div ref={box} className={className} data-testid="member-panel">
      <Pane
        title={shorten(member.name)}
        end={
          <>
            <SegmentedControl
              label={t('panels')}
              value={panel}
              onChoose={(next) => onGo({ panel: next })}
              options={PANELS.map((value) => ({ value, text: t(`panel.${value}`) }))}
            />
            <IconButton
              icon={X}
              label={t('close')}
              variant="quiet"
              onClick={() => onGo({ panel: undefined, as: undefined })}
            />
          </>
        }
      >
        {panel === 'log' ? (
          <MemberEvents name={member.name} />
        ) : (
          <WordAnswer
            member={member}
            word={panel === 'mntr' ? 'mntr' : panel === 'config' ? 'conf' : word}
            canChoose={panel === '4lw'}
            isRaw={isRaw}
            onGo={onGo}
          />
        )}
      </Pane>
    </div>
  );
}

/** Events of this member. */
function MemberEvents({ name }: { readonly name: string }) {
  const t = useTranslate();
  const tWord = useFourLetterTexts();
  const explain = useExplainReason();
  const events = useStream((state) => state.events);
  return (
    <Table
      label={tWord('panel.log')}
      rows={events.filter(({ member }) => member === name)}
      rowKey={({ id }) => id}
      empty={tWord('noEvents')}
      columns={[
        { head: tWord('time'), cell: ({ atMs }) => formatTime(atMs), variant: 'mono' },
        {
          head: tWord('event'),
          fit: 'wrap',
          cell: (event) =>
            t(`event.${event.what}`, {
              member: name,
              detail: event.mode ?? explain({ cause: event.detail, reason: event.reason ?? null }),
              n: event.count,
            }),
        },
      ]}
    />
  );
}
