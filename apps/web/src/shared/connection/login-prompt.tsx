import { useQuery } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { cancelKubeLoginMutation, ensemblesQuery, kubeLoginQuery } from '../api/ensembles.ts';
import { useSubmit } from '../api/use-submit.ts';
import { Button } from '../ui/controls/button.tsx';
import { FaultNote } from '../ui/notes/fault-note.tsx';
import css from './login-prompt.module.css';
import { useProblemTexts } from './problem-texts.ts';

const URL_PATTERN = /(https?:\/\/[^\s<>"']*[^\s<>"'.,;:)])/;

/** Shows what kubectl's login plugin has printed. Only the local user of `vivarium up` may read it. */
export function LoginPrompt(): ReactNode {
  const t = useProblemTexts();
  const isLocalUser = useQuery(ensemblesQuery).data?.canAdd === true;
  const login = useQuery({ ...kubeLoginQuery, enabled: isLocalUser }).data?.login;
  const { submit, isPending, fault } = useSubmit(cancelKubeLoginMutation);
  if (!login) return null;
  return (
    <div ref={scrollIntoView} className={`row caution ${css.prompt}`} data-testid="login-prompt">
      <p>
        <b>{t('login.title', { context: login.context })}</b> {linkify(login.prompt || t('login.silent'))}
      </p>
      <Button disabled={isPending} onClick={() => void submit(undefined)}>
        {t('login.cancel')}
      </Button>
      <FaultNote fault={fault} />
    </div>
  );
}

/** A login can start from a button at the far end of a form. */
function scrollIntoView(prompt: HTMLElement | null): void {
  prompt?.scrollIntoView({ block: 'nearest' });
}

function linkify(text: string): ReactNode[] {
  return text.split(URL_PATTERN).map((part, index) =>
    index % 2 === 0 ? (
      part
    ) : (
      // biome-ignore lint/suspicious/noArrayIndexKey: a prompt can repeat its URL, and only grows at its end
      <a key={index} href={part} target="_blank" rel="noreferrer">
        {part}
      </a>
    ),
  );
}
