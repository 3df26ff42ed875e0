import type { FileFinding, FilesVerdict } from '@vivarium/contract';
import { filesReportMutation } from '../../shared/api/files.ts';
import { FindingLevelLabel, useLocalText } from '../../shared/health/finding-parts.tsx';
import { ReportMenu } from '../../shared/health/report-menu.tsx';
import { escapeInvisible } from '../../shared/path.ts';
import { Fact, Facts } from '../../shared/ui/layout/facts.tsx';
import { Pane } from '../../shared/ui/layout/pane.tsx';
import { StatusIcon } from '../../shared/ui/notes/status.tsx';
import { Table } from '../../shared/ui/table/table.tsx';
import { CopyLink } from './copy-link.tsx';
import { useFilesTexts } from './en.ts';
import css from './files.module.css';

type FileCheck = FilesVerdict['checks'][number];

const LEVELS = { passed: 'ok', failed: 'now', unchecked: 'unknown' } as const;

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
      {findings.map((finding, index) => (
        <Finding
          key={`${finding.rule} ${finding.file} ${finding.byte}`}
          finding={finding}
          isOpen={index === 0}
        />
      ))}
      <Table
        label={t('checks')}
        rows={checks}
        className={css.checks}
        columns={[
          { head: t('check'), cell: ({ title }) => local(title), fit: 'wrap' },
          ...copies.map(({ name }, index) => ({
            head: escapeInvisible(name),
            fit: 'wrap' as const,
            cell: ({ cells }: FileCheck) => cells[index] && <Result {...cells[index]} />,
          })),
        ]}
      />
    </Pane>
  );
}

function Result({ state, text }: FileCheck['cells'][number]) {
  const t = useFilesTexts();
  return (
    <span data-state={state}>
      <StatusIcon level={LEVELS[state]} label={t(`check.${state}`)} />
      {useLocalText()(text)}
    </span>
  );
}

function Finding({ finding, isOpen }: { readonly finding: FileFinding; readonly isOpen: boolean }) {
  const t = useFilesTexts();
  const local = useLocalText();
  return (
    <details className={css.finding} open={isOpen} data-rule={finding.rule}>
      <summary>
        <FindingLevelLabel level={finding.level} /> <strong>{local(finding.text)}</strong>
      </summary>
      <Facts>
        {finding.evidence.map(({ label, value, zxid }, index) => (
          <Fact key={label.en} name={local(label)}>
            <span className={index === 0 ? 'mono' : undefined}>{local(value)}</span>{' '}
            {zxid === null ? null : (
              <CopyLink copy={finding.copy} page="tree" search={{ at: zxid }}>
                {t('showTree')}
              </CopyLink>
            )}
          </Fact>
        ))}
      </Facts>
      <p className="soft">{local(finding.consequence)}</p>
    </details>
  );
}
