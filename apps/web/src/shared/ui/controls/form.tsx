import type { FormHTMLAttributes } from 'react';
import { onSubmitKey } from '../keyboard/submit-key.ts';

interface FormProps extends Omit<FormHTMLAttributes<HTMLFormElement>, 'onSubmit'> {
  readonly onSubmit?: (fields: FormData) => void;
}

/** A form that the page handles itself, so that submitting it does not load a document. */
export function Form({ onSubmit, ...rest }: FormProps) {
  return (
    <form
      onKeyDown={onSubmitKey}
      {...rest}
      onSubmit={(event) => {
        event.preventDefault();
        onSubmit?.(new FormData(event.currentTarget));
      }}
    />
  );
}
