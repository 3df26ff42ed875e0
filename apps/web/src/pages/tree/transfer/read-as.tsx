import { CHOSEN_FORMATS, type Fault, type FaultDetails, type UploadResult } from '@vivarium/contract';
import type { UploadFormat } from '../../../shared/api/transfer.ts';
import { escapeInvisible } from '../../../shared/path.ts';
import { type TranslateTransfer, useTransferTexts } from '../../../shared/transfer/en.ts';
import { ENCODING_NAMES, formatName, ZIP_ENCODING_NAMES } from '../../../shared/transfer/finding-text.ts';
import { Checkbox, Select } from '../../../shared/ui/controls/field.tsx';
import { dialogCss as css } from '../../../shared/ui/overlays/dialog.tsx';
import own from './transfer.module.css';

type Format = NonNullable<UploadFormat['format']>;
type Encoding = keyof typeof ENCODING_NAMES;

/** Refusals that a wrongly recognised format can explain. */
const MAYBE_OTHER_FORMAT = ['QUOTES', 'UNFILLED', 'SYNTAX', 'LIST'];
const TABLE_CAUSES = ['ONE_COLUMN', 'THIRD_COLUMN'];

interface ReadAsProps {
  /** The server's answer; null if it refused the file, or is still reading it. */
  readonly upload: UploadResult | null;
  readonly fault: Fault | null;
  readonly choice: UploadFormat;
  readonly onChoose: (choice: UploadFormat) => void;
}

/** Shows the format, profile and encoding in which a file was read, where there is a choice, and lets the user change them. */
export function ReadAs({ upload, fault, choice, onChoose }: ReadAsProps) {
  const t = useTransferTexts();
  const refusal = (fault?.code === 'BAD_UPLOAD' && fault.details) || {};
  const { kind = '', cause = '' } = refusal;
  const other = upload?.otherFormat;
  const { header, ...withoutHeader } = choice;
  const detected = TABLE_CAUSES.includes(cause) ? 'tsv' : upload?.format;
  const format = choice.format ?? CHOSEN_FORMATS.find((each) => other === undefined && each === detected);
  const hasFormat = format !== undefined || other !== undefined || MAYBE_OTHER_FORMAT.includes(kind);
  const chosenEncoding = choice.encoding === 'detect' ? undefined : choice.encoding;
  const encoding = upload?.encoding?.name ?? chosenEncoding ?? (kind === 'NOT_GBK' ? 'gbk' : null);
  const isZip = upload?.format === 'zip';
  const names = isZip ? ZIP_ENCODING_NAMES : ENCODING_NAMES;
  const profiles = upload?.profile?.offered ?? profilesOfRefusal(refusal);
  if (!hasFormat && encoding === null && profiles.length === 0) return null;
  return (
    <>
      {other === undefined ? null : <TwoReadings one={upload?.format} other={other} />}
      <div className={css.pair}>
        {hasFormat ? (
          <Select
            label={t('read.format')}
            value={format ?? ''}
            onChoose={(chosen) => onChoose({ ...withoutHeader, format: chosen as Format })}
          >
            {format === undefined ? (
              <option value="" disabled>
                {t('read.choose')}
              </option>
            ) : null}
            {CHOSEN_FORMATS.map((each) => (
              <option key={each} value={each}>
                {nameOf(each, t)}
              </option>
            ))}
          </Select>
        ) : null}
        {profiles.length === 0 ? null : (
          <Select
            label={t('read.profile')}
            value={upload?.profile?.chosen ?? ''}
            onChoose={(profile) => onChoose({ ...choice, profile })}
          >
            {upload === null ? (
              <option value="" disabled>
                {t('read.chooseProfile')}
              </option>
            ) : null}
            {profiles.map((each) => (
              <option key={each}>{each}</option>
            ))}
          </Select>
        )}
        {encoding === null ? null : (
          <Select
            label={t('read.encoding')}
            value={encoding}
            onChoose={(chosen) => onChoose({ ...choice, encoding: chosen as Encoding })}
          >
            {Object.entries(names).map(([value, name]) => (
              <option key={value} value={value}>
                {name}
              </option>
            ))}
          </Select>
        )}
      </div>
      {format === 'tsv' || format === 'tsv-literal' ? (
        <Checkbox
          className="check"
          checked={header !== undefined}
          onCheck={(isSkipped) =>
            onChoose({ ...withoutHeader, format, ...(isSkipped && { header: 'true' }) })
          }
        >
          {t('read.header')}
        </Checkbox>
      ) : null}
      {upload?.encoding === undefined ? null : (
        <>
          <p className={css.note}>
            {t(isZip ? 'read.names' : 'read.sample', { encoding: names[upload.encoding.name] })}
          </p>
          <p className={`mono ${css.op}`}>{escapeInvisible(upload.encoding.sample)}</p>
        </>
      )}
    </>
  );
}

function profilesOfRefusal({ kind, values = [] }: FaultDetails): string[] {
  if (kind === 'NO_PROFILES') return ['default'];
  return kind === 'PROFILE' || kind === 'UNKNOWN_PROFILE' ? values : [];
}

function nameOf(format: string | undefined, t: TranslateTransfer): string {
  return format === 'tsv' || format === 'tsv-literal' ? t(`read.${format}`) : formatName(format);
}

function TwoReadings({ one, other }: { readonly one: UploadResult['format']; readonly other: Format }) {
  const t = useTransferTexts();
  if (one === 'tsv' && other === 'tsv-literal') return <p>{t('read.twoQuotings')}</p>;
  if ((one !== 'zkui' && other !== 'zkui') || other.startsWith('tsv'))
    return <p>{t('read.twoReadings', { one: nameOf(one, t), other: nameOf(other, t) })}</p>;
  return (
    <div>
      <p>{t('read.twoForms')}</p>
      <ul className={`${css.note} ${own.notes}`}>
        <li>{t('read.zkui')}</li>
        <li>{t('read.other', { format: formatName(other === 'zkui' ? one : other) })}</li>
      </ul>
    </div>
  );
}
