import type { LucideIcon } from 'lucide-react';
import type { ButtonHTMLAttributes, ReactNode } from 'react';
import { ignoreStrayTyping } from '../keyboard/stray-typing.ts';
import css from './button.module.css';

export interface ButtonProps extends ButtonHTMLAttributes<HTMLButtonElement> {
  readonly variant?: 'plain' | 'primary' | 'danger' | 'quiet' | undefined;
  /** Why the action is not possible. Disables the button, and replaces its tooltip. */
  readonly disabledReason?: string | null;
}

function blocked(disabledReason: string | null): { disabled?: true; title?: string } {
  return disabledReason === null ? {} : { disabled: true, title: disabledReason };
}

/** Returns the classes that make a link look like a button. */
export const buttonClass = (variant: ButtonProps['variant'] = 'plain'): string =>
  `${css.button} ${css[variant] ?? ''}`;

export function Button({ variant = 'plain', className, disabledReason = null, ...rest }: ButtonProps) {
  return (
    <button
      type="button"
      className={`${buttonClass(variant)} ${className ?? ''}`}
      data-main={variant === 'primary' || variant === 'danger' ? true : undefined}
      onKeyDown={ignoreStrayTyping}
      {...rest}
      {...blocked(disabledReason)}
    />
  );
}

interface IconButtonProps extends ButtonProps {
  readonly icon: LucideIcon;
  /** Accessible name and tooltip. */
  readonly label: string;
}

export function IconButton({ icon: Icon, label, className, ...rest }: IconButtonProps) {
  return (
    <Button aria-label={label} title={label} className={`${css.icon} ${className ?? ''}`} {...rest}>
      <Icon size={14} />
    </Button>
  );
}

export interface SegmentedControlProps<T extends string> {
  readonly label: string;
  /** Null if nothing is selected. */
  readonly value: T | null;
  readonly options: readonly { readonly value: T; readonly text: ReactNode }[];
  /** Why no choice is possible. */
  readonly disabledReason?: string | null;
  readonly onChoose: (value: T) => void;
}

/** A group of exclusive options. */
export function SegmentedControl<T extends string>({
  label,
  value,
  options,
  disabledReason = null,
  onChoose,
}: SegmentedControlProps<T>) {
  return (
    // biome-ignore lint/a11y/useSemanticElements: a fieldset cannot be laid out as one control here.
    <div role="group" aria-label={label} className={css.group}>
      {options.map((option) => (
        <button
          key={option.value}
          type="button"
          className={css.option}
          aria-pressed={option.value === value}
          {...blocked(disabledReason)}
          onClick={() => onChoose(option.value)}
        >
          {option.text}
        </button>
      ))}
    </div>
  );
}
