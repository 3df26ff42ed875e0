import type { FileFinding, FilesVerdict } from '@vivarium/contract';
import { Check, CircleHelp, TriangleAlert } from 'lucide-react';
import { filesReportMutation } from '../../shared/api/files.ts';
import { Level, useLocalText } from '../../shared/health/finding-parts.tsx';
import { ReportMenu } from '../../shared/health/report-menu.tsx';
import { visible } from '../../shared/path.ts';
import { Fact, Facts } from '../../shared/ui/facts.tsx';
import { Pane } from '../../shared/ui/pane.tsx';
import plain from '../../shared/ui/plain-table.module.css';
import { Scroller } from '../../shared/ui/scroller.tsx';
import { CopyLink } from './copy-link.tsx';
import { useFilesTexts } from './en.ts';
import css from './files.module.css';

const ICONS = { passed: Check, failed: TriangleAlert, unchecked: CircleHelp } as const;

/** Each finding with its file and byte, and the result of each check for each copy. */
export function EvidencePane({ verdict }: { readonly verdict: FilesVerdict }) {
  const t = useFilesTexts();
  const local = useLocalText();
  const { findings, checks, copies } = verdict;
  return (
    <Pane
      title={t('evidence')}
      caption={local(verdict.coverage)}
      end={<ReportMenu name="files" mutation={filesReportMutation} />}
    >
      {findings.map((finding, at) => (
        <Finding
          key={`${finding.rule} ${finding.file} ${finding.byte}`}
          finding={finding}
          isOpen={at === 0}
        />
      ))}
      <Scroller aria-label={t('checks')} className={css.checks}>
        <table className={plain.table}>
          <thead>
            <tr>
              {[t('check'), ...copies.map(({ name }) => visible(name))].map((name) => (
                <th key={name} scope="col" className="label">
                  {name}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {checks.map(({ id, title, cells }) => (
              <tr key={id}>
                <th scope="row">{local(title)}</th>
                {cells.map(({ state, text }, at) => {
                  const Icon = ICONS[state];
                  return (
                    <td key={copies[at]?.name} data-state={state}>
                      <span>
                        <Icon size={13} strokeWidth={1.75} role="img" aria-label={t(`check.${state}`)} />
                        {local(text)}
                      </span>
                    </td>
                  );
                })}
              </tr>
            ))}
          </tbody>
        </table>
      </Scroller>
    </Pane>
  );
}

function Finding({ finding, isOpen }: { readonly finding: FileFinding; readonly isOpen: boolean }) {
  const t = useFilesTexts();
  const local = useLocalText();
  return (
    <details className={css.finding} open={isOpen} data-rule={finding.rule}>
      <summary>
        <Level level={finding.level} /> <strong>{local(finding.text)}</strong>
      </summary>
      <Facts>
        {finding.evidence.map(({ label, value, zxid }, at) => (
          <Fact key={label.en} name={local(label)}>
            <span className={at === 0 ? 'mono' : undefined}>{local(value)}</span>{' '}
            {zxid === null ? null : (
              <CopyLink copy={finding.copy} page="tree" search={{ at: zxid }}>
                {t('showTree')}
              </CopyLink>
            )}
          </Fact>
        ))}
      </Facts>
      <p className={css.soft}>{local(finding.consequence)}</p>
    </details>
  );
}
