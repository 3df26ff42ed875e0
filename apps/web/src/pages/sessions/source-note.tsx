import type { SessionSource } from '@vivarium/contract';
import { useMemberName } from '../../shared/stores/member-names.ts';
import { useSessionTexts } from './en.ts';

/** Names the data sources of the session list. Renders nothing if the only sources are `cons` and `dump`. */
export function SourceNote({ sources }: { readonly sources: readonly SessionSource[] }) {
  const st = useSessionTexts();
  const nameOf = useMemberName();
  if (sources.every(({ name }) => name === 'fourLetter')) return null;
  const parts = sources.map(({ name, members: ids }) =>
    st(`source.${name}`, { members: ids.map(nameOf).join(', ') }),
  );
  return (
    <p className="note" data-testid="session-sources">
      {st('sources', { parts: parts.join(' · ') })}
    </p>
  );
}
