import { escapeInvisible, nameOf } from '../path.ts';

/**
 * Shortens the name of a recipe's sequential znode: removes the client's UUID and keeps the last four digits of the
 * counter. Solr's election candidates, named `<session>-<node>-n_<counter>`, are shortened to `<node>`.
 */
export function recipeName(pathOrName: string): string {
  return escapeInvisible(nameOf(pathOrName))
    .replace(/^\d{15,20}-(.+)-n_\d{10}$/, '$1')
    .replace(/^_c_[0-9a-f-]{36}-/, '')
    .replace(/^[0-9a-f]{32}(?=__r?lock__)/, '')
    .replace(/\d{6}(\d{4})$/, '$1');
}
