import { ChevronDown } from 'lucide-react';
import type { ReactNode } from 'react';
import { useActivityTexts } from '../../shared/activity/en.ts';
import { Button } from '../../shared/ui/button.tsx';
import { Form } from '../../shared/ui/form.tsx';
import { Popup, usePopup } from '../../shared/ui/popup.tsx';
import css from './filters.module.css';

export interface FilterBoxProps {
  readonly name: string;
  /** Current value, shown on the button. */
  readonly value: string;
  readonly isSet: boolean;
  /** Applies the filter. Returns false if the input is invalid, which keeps the form open. */
  readonly onUse: (form: FormData) => boolean | Promise<boolean>;
  readonly onClear: () => void;
  readonly children: ReactNode;
}

/** Filter button that opens a form with the filter's fields. */
export function FilterBox({ name, value, isSet, onUse, onClear, children }: FilterBoxProps) {
  const t = useActivityTexts();
  const { button, popup } = usePopup();
  const onSubmit = async (fields: FormData) => {
    if (await onUse(fields)) popup?.onClose();
  };
  return (
    <div className={css.box}>
      <Button className={isSet ? css.set : undefined} {...button}>
        <span className="soft">{name}</span> {value}
        <ChevronDown size={12} />
      </Button>
      {popup ? (
        <Popup {...popup} label={name}>
          <Form className={css.fields} aria-label={name} onSubmit={(fields) => void onSubmit(fields)}>
            {children}
            <div className={css.acts}>
              {isSet ? (
                <Button
                  variant="quiet"
                  onClick={() => {
                    onClear();
                    popup.onClose();
                  }}
                >
                  {t('clear')}
                </Button>
              ) : null}
              <Button type="submit" variant="primary">
                {t('show')}
              </Button>
            </div>
          </Form>
        </Popup>
      ) : null}
    </div>
  );
}
