import { type ExplainedLines, PASTED_CHARS_MAX } from '@vivarium/contract';
import { useState } from 'react';
import { explainMutation } from '../../shared/api/health.ts';
import { useSubmit } from '../../shared/api/use-submit.ts';
import { useFindingTexts } from '../../shared/health/en.ts';
import { useLocalText } from '../../shared/health/finding-parts.tsx';
import { Fix } from '../../shared/health/fix-steps.tsx';
import { Button } from '../../shared/ui/controls/button.tsx';
import { Form } from '../../shared/ui/controls/form.tsx';
import { FaultNote } from '../../shared/ui/notes/fault-note.tsx';
import { Dialog, DialogActions } from '../../shared/ui/overlays/dialog.tsx';
import { useHealthTexts } from './en.ts';
import css from './health.module.css';

/** Explains pasted lines of a server's log. */
export function ExplainDialog({ onClose }: { readonly onClose: () => void }) {
  const t = useHealthTexts();
  const [text, setText] = useState('');
  // Keep the text with its result, so that an answer never stands below other lines.
  const [requested, setRequested] = useState<string | null>(null);
  const { submit, data, fault, isPending } = useSubmit(explainMutation);
  const isTooLong = text.length > PASTED_CHARS_MAX;
  const onSubmit = () => {
    setRequested(text);
    void submit(text);
  };
  const isCurrent = requested === text && !isPending;
  return (
    <Dialog title={t('explain')} onClose={onClose}>
      <Form className="field" onSubmit={onSubmit}>
        <textarea
          className="mono"
          rows={8}
          wrap="off"
          spellCheck={false}
          aria-label={t('explain.lines')}
          placeholder={t('explain.hint')}
          value={text}
          onChange={(event) => setText(event.target.value)}
        />
        <div className="row">
          <Button type="submit" disabled={isTooLong || isPending || text.trim() === ''}>
            {t('explain.submit')}
          </Button>
          {isTooLong ? (
            <span role="alert">{t('explain.tooLong', { n: PASTED_CHARS_MAX })}</span>
          ) : (
            <span className="label">{t('explain.private')}</span>
          )}
        </div>
      </Form>
      <div aria-live="polite">
        {isCurrent && fault !== null ? <FaultNote fault={fault} /> : null}
        {isCurrent && data !== undefined ? <Causes {...data} /> : null}
      </div>
      <DialogActions onClose={onClose} />
    </Dialog>
  );
}

function Causes({ entries, causes }: ExplainedLines) {
  const t = useHealthTexts();
  const tFinding = useFindingTexts();
  const local = useLocalText();
  if (causes.length === 0) return <p className={css.cause}>{t('explain.none', { n: entries })}</p>;
  return causes.map(({ id, text, evidence, consequence, isOver, ...fix }) => (
    <div key={id} className={css.cause}>
      <h3>{local(text)}</h3>
      <p className="mono soft">{local(evidence)}</p>
      {isOver ? <p>{t('explain.over')}</p> : null}
      <p>{local(consequence)}</p>
      <div>
        <b>{tFinding('fix')}</b>
        <Fix finding={fix} />
      </div>
    </div>
  ));
}
