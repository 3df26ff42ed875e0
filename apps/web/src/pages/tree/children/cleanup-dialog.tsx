import { type CleanupRule, UNCHANGED_DAYS_MAX } from '@vivarium/contract';
import { useState } from 'react';
import { useJobTexts } from '../../../shared/jobs/en.ts';
import { titlePath } from '../../../shared/jobs/scope.ts';
import { escapeInvisible } from '../../../shared/path.ts';
import { Button } from '../../../shared/ui/controls/button.tsx';
import { Checkbox, Field } from '../../../shared/ui/controls/field.tsx';
import { Form } from '../../../shared/ui/controls/form.tsx';
import { dialogCss } from '../../../shared/ui/overlays/dialog.tsx';
import { useTreeParams } from '../../../shared/url/use-tree-params.ts';
import { DeletePlan } from '../node/delete-plan.tsx';
import css from './children.module.css';
import { useChildrenTexts } from './en.ts';

export interface CleanupDialogProps {
  readonly path: string;
  /** Called before `onClose` if the job has deleted all that it was to delete. */
  readonly onEnd: () => void;
  readonly onClose: () => void;
}

/** Asks for a rule, and deletes the znodes that match it. */
export function CleanupDialog({ path, onEnd, onClose }: CleanupDialogProps) {
  const t = useJobTexts();
  const [rule, setRule] = useState<CleanupRule | null>(null);
  return (
    <DeletePlan
      title={t('kind.cleanup', { path: titlePath(path) })}
      scope={{ path }}
      rule={rule}
      form={(again) => (
        <RuleForm
          path={path}
          rule={rule}
          onPreview={(next) => (rule === null ? setRule(next) : again())}
          onEdit={() => setRule(null)}
        />
      )}
      onClose={onClose}
      onDone={() => {
        onEnd();
        onClose();
      }}
    />
  );
}

interface RuleFormProps {
  readonly path: string;
  /** The rule of the current preview, with which the form returns after a job. */
  readonly rule: CleanupRule | null;
  readonly onPreview: (rule: CleanupRule) => void;
  /** Called when the rule no longer is the one that was previewed. */
  readonly onEdit: () => void;
}

function RuleForm({ path, rule, onPreview, onEdit }: RuleFormProps) {
  const t = useChildrenTexts();
  const { search } = useTreeParams();
  const [first] = useState(rule);
  const [anyChildless, setAnyChildless] = useState(first?.anyChildless ?? false);
  const submit = (form: FormData): void => {
    const days = Number(form.get('days'));
    onPreview({ days, anyDepth: form.has('anyDepth'), anyChildless, withoutData: form.has('withoutData') });
  };
  return (
    <Form className={dialogCss.form} onSubmit={submit} onChange={onEdit}>
      <p className={dialogCss.paths}>
        {t(anyChildless ? 'rule.aboutWide' : 'rule.about', { path: escapeInvisible(path) })}
      </p>
      <div className={`row ${css.rule}`}>
        <Field
          className={dialogCss.field}
          label={t('rule.days')}
          name="days"
          type="number"
          data-first-field
          min={0}
          max={UNCHANGED_DAYS_MAX}
          step="any"
          required
          defaultValue={first?.days ?? search.days ?? '30'}
        />
        <div>
          <Checkbox className="check" name="anyDepth" defaultChecked={first?.anyDepth}>
            {t('rule.anyDepth')}
          </Checkbox>
          <Checkbox className="check" checked={anyChildless} onCheck={setAnyChildless}>
            {t('rule.anyChildless')}
          </Checkbox>
          {anyChildless ? (
            <Checkbox
              className="check"
              name="withoutData"
              defaultChecked={!first?.anyChildless || first.withoutData}
            >
              {t('rule.withoutData')}
            </Checkbox>
          ) : null}
        </div>
        <Button type="submit">{t('rule.preview')}</Button>
      </div>
      {anyChildless ? <p className="caution">{t('rule.warning')}</p> : null}
    </Form>
  );
}
