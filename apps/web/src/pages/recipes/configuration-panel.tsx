import type { ConfigurationFacts, ConfigurationVersion } from '@vivarium/contract';
import { formatBytes, formatTime } from '../../shared/i18n/format.ts';
import { useTranslate } from '../../shared/i18n/language.ts';
import { spanText } from '../../shared/i18n/span-text.ts';
import { escapeInvisible } from '../../shared/path.ts';
import { Diff } from '../../shared/ui/text/diff.tsx';
import type { RecipeTranslate } from './en.ts';
import css from './parts.module.css';
import type { RecipeViewProps } from './recipe-view-props.ts';
import { Watchers } from './watchers.tsx';

/** The server cuts the text of each configuration version to this many characters. */
const TEXT_MAX = 200;
/** Number of newest versions that are expanded initially. */
const OPEN_FIRST = 2;

/** Lists the versions of a configuration with their changes, and the sessions that watch it. */
export function ConfigurationPanel({ path, facts, moment, tRecipe }: RecipeViewProps<ConfigurationFacts>) {
  const t = useTranslate();
  const { current, versions } = facts;
  const isCut = versions.some(({ text }) => text !== null && text.length >= TEXT_MAX);
  return (
    <>
      <p className="note">
        {tRecipe('config.current', { version: current.version })}
        {t('between.clauses')}
        {tRecipe('config.read', { age: spanText(moment.nowMs - current.atMs, tRecipe) })}
      </p>
      {moment.isPast ? null : <Watchers path={path} version={current.version} tRecipe={tRecipe} />}
      <h3 className={`label ${css.heading}`}>{tRecipe('config.versions')}</h3>
      {versions.length < 2 && !moment.isPast ? <p className="note">{tRecipe('config.never')}</p> : null}
      <ol>
        {versions.toReversed().map((version, index, newestFirst) => (
          <Version
            key={version.mzxid}
            version={version}
            before={newestFirst[index + 1] ?? null}
            isOpen={index < OPEN_FIRST}
            tRecipe={tRecipe}
          />
        ))}
      </ol>
      {isCut ? <p className="label note">{tRecipe('config.cut')}</p> : null}
    </>
  );
}

interface VersionProps {
  readonly version: ConfigurationVersion;
  readonly before: ConfigurationVersion | null;
  readonly isOpen: boolean;
  readonly tRecipe: RecipeTranslate;
}

function Version({ version, before, isOpen, tRecipe }: VersionProps) {
  const t = useTranslate();
  const missing = before === null ? 0 : version.version - before.version - 1;
  return (
    <li>
      <details className={css.version} open={isOpen}>
        <summary>
          <strong>{tRecipe('config.current', { version: version.version })}</strong>
          <span className="mono">{formatTime(version.atMs)}</span>
          <span className="mono">{version.mzxid}</span>
          <span className="mono">{formatBytes(version.dataLength, t)}</span>
          {missing > 0 ? <span className="faint">{tRecipe('config.missing', { n: missing })}</span> : null}
        </summary>
        {version.text === null ? (
          <p className="faint">
            {version.isMasked
              ? tRecipe('config.masked')
              : tRecipe('config.binary', { n: version.dataLength })}
          </p>
        ) : before?.text == null ? (
          // biome-ignore lint/a11y/noNoninteractiveTabindex: scrolling content must be reachable by keyboard.
          <pre className={`mono ${css.text}`} tabIndex={0}>
            {version.text.split('\n').map(escapeInvisible).join('\n')}
          </pre>
        ) : (
          <Diff
            before={before.text}
            after={version.text}
            beforeLabel={tRecipe('config.current', { version: before.version })}
            afterLabel={tRecipe('config.current', { version: version.version })}
          />
        )}
      </details>
    </li>
  );
}
