import { useQueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import { searchWholeTree } from '../../shared/api/recipes.ts';
import type { DetectedRecipes } from '../../shared/recipes/use-detected-recipes.ts';
import { useStream } from '../../shared/stores/stream-store.ts';
import { Button } from '../../shared/ui/controls/button.tsx';
import { Form } from '../../shared/ui/controls/form.tsx';
import { FaultNote } from '../../shared/ui/notes/fault-note.tsx';
import type { RecipeTranslate } from './en.ts';
import css from './recipes.module.css';

interface FinderProps {
  readonly detected: DetectedRecipes;
  readonly onPoint: (path: string) => void;
  readonly tRecipe: RecipeTranslate;
}

/** The foot of a list of recipes: a field to open any other path, and how much of the tree was scanned. */
export function Finder({ detected: { list, fault }, onPoint, tRecipe }: FinderProps) {
  const total = useStream(({ ensemble }) =>
    Math.max(0, ...(ensemble?.members ?? []).map(({ nodeCount }) => nodeCount ?? 0)),
  );
  return (
    <>
      <FaultNote fault={fault} />
      <div className={`row ${css.bar}`}>
        <PointAt onPoint={onPoint} tRecipe={tRecipe} />
        {list === null ? null : (
          <p className="row label">
            {list.isPartial && total > list.looked
              ? tRecipe('found.partial', { n: list.looked, total })
              : tRecipe('found.looked', { n: list.looked })}
            {list.isPartial ? <ScanAll tRecipe={tRecipe} /> : null}
          </p>
        )}
      </div>
    </>
  );
}

/** Button that searches the rest of a large tree for recipes. That search sends one request per znode. */
function ScanAll({ tRecipe }: { readonly tRecipe: RecipeTranslate }) {
  const queries = useQueryClient();
  const [isBusy, setBusy] = useState(false);
  const scan = () => {
    setBusy(true);
    void searchWholeTree(queries).finally(() => setBusy(false));
  };
  return (
    <Button disabled={isBusy} onClick={scan}>
      {tRecipe(isBusy ? 'found.looking' : 'found.all')}
    </Button>
  );
}

function PointAt({ onPoint, tRecipe }: Omit<FinderProps, 'detected'>) {
  const [text, setText] = useState('');
  const [isWrong, setWrong] = useState(false);
  const submit = () => {
    const path = text.length > 1 ? text.replace(/\/$/, '') : text;
    setWrong(!path.startsWith('/'));
    if (path.startsWith('/')) onPoint(path);
  };
  return (
    <Form className={`row ${css.point}`} onSubmit={submit}>
      <label className="label" htmlFor="recipe-path">
        {tRecipe('point')}
      </label>
      <input
        id="recipe-path"
        className="mono"
        value={text}
        placeholder="/"
        spellCheck={false}
        autoCapitalize="off"
        autoComplete="off"
        aria-invalid={isWrong}
        aria-describedby={isWrong ? 'recipe-path-wrong' : undefined}
        onChange={(event) => setText(event.target.value)}
      />
      <Button type="submit">{tRecipe('point.go')}</Button>
      {isWrong ? (
        <span id="recipe-path-wrong" role="alert" className="caution">
          {tRecipe('point.slash')}
        </span>
      ) : null}
    </Form>
  );
}
