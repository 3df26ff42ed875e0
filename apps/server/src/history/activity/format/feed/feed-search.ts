import type { ActivityQuery } from '@vivarium/contract';
import { isAt } from '../../store/client-registry.ts';
import type { ActivitySources } from '../events/activity-sources.ts';
import type { ListItem } from '../events/list-parts.ts';

/** Searchable properties of a row. */
interface Searchable {
  readonly texts: readonly (string | null | undefined)[];
  /** The id or the alias of its session. */
  readonly session?: bigint | string | null;
}

/** Decides which rows match the query's text, session and client. The tap's rows are filtered by `RowFilter` instead. */
export class FeedSearch {
  readonly #query: Pick<ActivityQuery, 'text' | 'session' | 'client'>;
  readonly #sources: Pick<ActivitySources, 'aliases' | 'clients'>;

  constructor(
    query: Pick<ActivityQuery, 'text' | 'session' | 'client'>,
    sources: Pick<ActivitySources, 'aliases' | 'clients'>,
  ) {
    this.#query = query;
    this.#sources = sources;
  }

  /** Whether a row belongs to the session or client. A host also matches the registrations that are named after it. */
  isOfClient({ texts, session = null }: Searchable): boolean {
    const { session: alias, client } = this.#query;
    if (alias === undefined && client === undefined) return true;
    const id = this.#idOf(session);
    if (alias !== undefined && (id === null || this.#sources.aliases.of(id) !== alias)) return false;
    if (client === undefined || (id !== null && isAt(this.#sources.clients.addressOf(id), client)))
      return true;
    return texts.some((text) => text != null && namesHost(text, client));
  }

  hasText({ texts, session = null }: Searchable): boolean {
    const text = this.#query.text?.toLowerCase();
    if (text === undefined) return true;
    const id = this.#idOf(session);
    const address = id === null ? null : this.#sources.clients.addressOf(id);
    return [...texts, address].some((each) => each?.toLowerCase().includes(text));
  }

  #idOf(session: bigint | string | null): bigint | null {
    return typeof session === 'string' ? this.#sources.aliases.idOf(session) : session;
  }
}

export function searchableOf(item: ListItem): Searchable {
  switch (item.kind) {
    case 'write':
      return { texts: [item.path, item.who], session: item.session };
    case 'znode':
      return { texts: [item.path] };
    case 'application':
      return { texts: [...Object.values(item.name), ...Object.values(item.text)], session: item.session };
    case 'alert':
      return { texts: [item.alert.rule, item.alert.about, ...Object.values(item.alert.text)] };
    case 'event':
      return { texts: [item.who, ...Object.values(item.facts).filter((value) => typeof value === 'string')] };
    default:
      return { texts: [] };
  }
}

/** Whether a text contains an address or a prefix such as `10.2.`, and not as part of a longer address. */
function namesHost(text: string, host: string): boolean {
  if (!host.includes('.')) return false;
  const parts = text.split(host);
  return parts.slice(1).some((after, index) => {
    const isWholeEnd = host.endsWith('.') || !/^\d/.test(after);
    return isWholeEnd && !/[\d.]$/.test(parts[index] as string);
  });
}
