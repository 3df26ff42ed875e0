import type { ReactNode } from 'react';
import { useTranslate } from '../../i18n/language.ts';
import { sourceHas } from '../../source.ts';
import { useStore } from '../../store.ts';
import { isWhole, useStream } from '../../stores/stream-store.ts';
import { pageName } from './page-title.ts';

export interface PageHeadingProps {
  /** The page's summary. It is left out while a voter is missing, because its figures may then be partial or old. */
  readonly answer?: ReactNode;
  readonly tools?: ReactNode;
  /** The menu's name for a page that is one of several tabs. */
  readonly name?: 'nav.clients';
}

/** The heading of a page, with the page's tools at the right. */
export function Heading({ tools, children }: { readonly tools?: ReactNode; readonly children: ReactNode }) {
  return (
    <div className="heading">
      <h1>{children}</h1>
      {tools ? <div className="row">{tools}</div> : null}
    </div>
  );
}

/** Heads a page about a running ensemble with its summary, or else with its name. */
export function PageHeading({ answer, tools, name }: PageHeadingProps) {
  const t = useTranslate();
  const title = useStore(pageName, (state) => state);
  const isComplete = useStream(({ ensemble }) => isWhole(ensemble?.standing.verdict));
  if (!sourceHas('status')) return null;
  return (
    <Heading tools={tools}>
      {answer !== undefined && isComplete ? answer : name === undefined ? title : t(name)}
    </Heading>
  );
}
