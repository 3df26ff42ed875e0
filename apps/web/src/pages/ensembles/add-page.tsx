import { useSearch } from '@tanstack/react-router';
import { useSavedConnections } from '../../shared/connection/use-saved.ts';
import { useEnsembles } from '../../shared/ensembles/use-ensembles.ts';
import { Heading } from '../../shared/ui/layout/page-heading.tsx';
import { usePageTitle } from '../../shared/ui/layout/page-title.ts';
import { Panes } from '../../shared/ui/layout/pane.tsx';
import { ErrorNote } from '../../shared/ui/notes/fault-note.tsx';
import { useAddTexts } from './add-en.ts';
import css from './add-page.module.css';
import { AddedList } from './added-list.tsx';
import { ConnectionForm } from './connection-form.tsx';

/** Page that adds a connection, or edits the one that its address names. */
export function AddPage() {
  const t = useAddTexts();
  const { edit, servers = '' } = useSearch({ from: '/add' });
  const { data } = useEnsembles();
  const title = t(edit === undefined ? 'title' : 'editTitle');
  usePageTitle(title);
  const form =
    edit === undefined ? (
      <ConnectionForm servers={servers} />
    ) : (
      <EditForm key={edit} name={edit} servers={servers} />
    );
  return (
    <>
      <Heading>{title}</Heading>
      <Panes>
        {data?.canAdd === false ? <p className="soft">{t('fromFile')}</p> : form}
        <AddedList className={css.pane} />
      </Panes>
    </>
  );
}

function EditForm({ name, servers }: { readonly name: string; readonly servers: string }) {
  const t = useAddTexts();
  const { connections, error } = useSavedConnections();
  if (connections === undefined) return <ErrorNote error={error} />;
  const saved = connections.find((each) => each.name === name);
  if (saved === undefined) return <p className="soft">{t('gone')}</p>;
  return <ConnectionForm saved={servers === '' ? saved : { ...saved, connect: servers }} />;
}
