import type { ComponentProps, InputHTMLAttributes, ReactNode } from 'react';

export interface FieldProps extends Omit<ComponentProps<'input'>, 'onChange'> {
  readonly label: string;
  /** Whether the text is set in the monospace font. Default: true. */
  readonly isMono?: boolean;
  /** Omit it and use `defaultValue` if a form reads the field only when it is submitted. */
  readonly onText?: (text: string) => void;
}

/** A labelled text field for paths, names and codes, without spell check and completion. */
export function Field({ label, className, isMono = true, onText, ...input }: FieldProps) {
  return (
    <label className={`field ${className ?? ''}`}>
      <span className="label">{label}</span>
      <input
        className={isMono ? 'mono' : undefined}
        spellCheck={false}
        autoComplete="off"
        onChange={(event) => onText?.(event.target.value)}
        {...input}
      />
    </label>
  );
}

interface SearchFieldProps extends Omit<ComponentProps<'input'>, 'onChange'> {
  /** Accessible name, and the default placeholder. */
  readonly label: string;
  readonly onText: (text: string) => void;
}

/** The field that filters a list. */
export function SearchField({ label, onText, ...input }: SearchFieldProps) {
  return (
    <input
      type="search"
      aria-label={label}
      placeholder={label}
      spellCheck={false}
      autoComplete="off"
      onChange={(event) => onText(event.target.value)}
      {...input}
    />
  );
}

interface CheckboxProps extends Omit<InputHTMLAttributes<HTMLInputElement>, 'onChange'> {
  readonly onCheck?: (isOn: boolean) => void;
}

/** A check box, labelled by its children. */
export function Checkbox({ className, onCheck, children, ...input }: CheckboxProps) {
  return (
    <label className={className}>
      <input type="checkbox" onChange={(event) => onCheck?.(event.target.checked)} {...input} />
      {children}
    </label>
  );
}

interface SelectProps {
  readonly label: string;
  readonly value: string | number;
  readonly onChoose: (value: string) => void;
  readonly children: ReactNode;
}

/** A labelled list of `option` elements. */
export function Select({ label, value, onChoose, children }: SelectProps) {
  return (
    <label className="field">
      <span className="label">{label}</span>
      <select value={value} onChange={(event) => onChoose(event.target.value)}>
        {children}
      </select>
    </label>
  );
}
