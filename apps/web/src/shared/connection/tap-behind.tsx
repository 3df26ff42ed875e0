import { useConnectionTexts } from './en.ts';
import { secondsBehind } from './source-state.ts';
import { useConnection } from './use-connection.ts';

/** Warns that the newest transactions are missing from a page, while the tap is behind the leader. */
export function TapBehindNote() {
  const t = useConnectionTexts();
  const seconds = useConnection()
    .data?.dataSources.map(secondsBehind)
    .find((each) => each !== null);
  if (seconds === undefined) return null;
  return (
    <p className="note" data-testid="tap-behind">
      {t('behind.note', { seconds })}
    </p>
  );
}
