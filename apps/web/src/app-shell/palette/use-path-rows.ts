import { useNavigate } from '@tanstack/react-router';
import { isPublicSearch } from '@vivarium/contract';
import { useEffect, useState } from 'react';
import { pastedPath, resolvePath } from '../../pages/tree/workbench/pasted-path.ts';
import { fetchChildren, nodeExists } from '../../shared/api/tree.ts';
import { currentEnsemble } from '../../shared/http/address.ts';
import { displayPath, joinPath, nameMatcher, nameOf, parentOf } from '../../shared/path.ts';
import { focusAfter } from '../../shared/ui/keyboard/navigation-focus.ts';
import type { PaletteCommand } from './commands.ts';

const SHOWN_MAX = 50;

/** Completes a path with the names of matching children. For other text with a slash, offers the path in it. */
export function usePathRows(typed: string): readonly PaletteCommand[] {
  const navigate = useNavigate();
  const isPath = typed.startsWith('/');
  const folder = !isPath ? null : typed.endsWith('/') && typed !== '/' ? typed.slice(0, -1) : parentOf(typed);
  const [listed, setListed] = useState<{ folder: string; names: readonly string[] }>({
    folder: '',
    names: [],
  });
  useEffect(() => {
    if (folder === null) return;
    let isStale = false;
    fetchChildren({ path: folder }).then(
      ({ rows }) => {
        if (!isStale) setListed({ folder, names: rows.map(({ name }) => name) });
      },
      () => {
        if (!isStale) setListed({ folder, names: [] });
      },
    );
    return () => {
      isStale = true;
    };
  }, [folder]);
  const go = (path: string) =>
    navigate({ to: '/c/$conn/tree', params: { conn: currentEnsemble }, search: { path } });
  const open = (path: string): PaletteCommand => ({
    id: path,
    text: displayPath(path),
    run: () => void focusAfter(go(path)),
  });
  const pasted = /^>/.test(typed) || !/[/／]/.test(typed) ? null : pastedPath(typed);
  if (pasted === null) return [];
  // A log line may contain a session id, which must not appear in the URL of a request.
  const exists = async (path: string) => isPublicSearch(path) && (await nodeExists(path, null));
  const openPasted = (likeliest: string): PaletteCommand => ({
    ...open(likeliest),
    run: () => void focusAfter(resolvePath({ ...pasted, likeliest }, exists).then(go)),
  });
  if (folder === null) return [openPasted(pasted.likeliest)];
  const rest = typed.endsWith('/') ? '' : nameOf(typed);
  const names = listed.folder === folder ? listed.names : [];
  const { matches } = nameMatcher(rest);
  const matchingNames = names
    .filter((name) => name !== rest && matches(name))
    .sort((a, b) => Number(b.startsWith(rest)) - Number(a.startsWith(rest)))
    .slice(0, SHOWN_MAX);
  const whole = typed.length > 1 && typed.endsWith('/') ? typed.slice(0, -1) : typed;
  return [openPasted(whole), ...matchingNames.map((name) => open(joinPath(folder, name)))];
}
