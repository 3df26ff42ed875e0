import { answersTo, CONFIRMATIONS, type Confirmation, type WriteGuard } from '@vivarium/contract';
import { useState } from 'react';
import { useLanguage } from '../i18n/language.ts';
import { decodedName, escapeInvisible, nameOf } from '../path.ts';
import { Checkbox, Field } from '../ui/controls/field.tsx';
import { useConfirmationTexts } from './en.ts';

/** The user's answers to the confirmations that the server has listed. */
export interface Consent {
  readonly isGiven: boolean;
  /** The fields to send in `guard`, and those to send beside it. */
  readonly guard: WriteGuard;
  readonly body: { readonly typedName?: string; readonly ephemeralsToo?: boolean };
  readonly boxes: readonly (Confirmation & { isChecked: boolean; onCheck: (isOn: boolean) => void })[];
  /** The name to type; null if none is needed. */
  readonly name: string | null;
  readonly typed: string;
  readonly setTyped: (text: string) => void;
}

interface ConsentOptions {
  /** The znode whose name confirms a harmful change. */
  readonly path: string;
  /** All answers are dropped when this changes. Default: `path`. */
  readonly subject?: string | undefined;
  /** The checkboxes are cleared when this changes, such as the ID of the plan. */
  readonly version?: string | undefined;
}

/** Returns what confirms a change of a znode: its name, or the host if that is a URL, which is too long to type. */
function nameToType(name: string): string {
  return /^[\w+.-]+:\/\/([^/?#]+)/.exec(decodedName(name) ?? '')?.[1] ?? name;
}

/** Holds the answers to those confirmations of previews and refusals that a form gives. */
export function useConsent(
  lists: readonly (readonly Confirmation[] | undefined)[],
  { path, subject = path, version }: ConsentOptions,
): Consent {
  const [held, setHeld] = useState<{ subject: string; typed?: string; checked?: string[] }>({ subject });
  if (held.subject !== subject) setHeld({ subject });
  const { typed = '', checked = [] } = held;
  const asked = [
    ...new Map(lists.flatMap((list) => list ?? []).map((each) => [ruleOf(each).field, each])).values(),
  ];
  const boxes = asked
    .filter((each) => ruleOf(each).checkbox)
    .map((each) => {
      const key = `${version} ${each.code} ${each.count}`;
      const others = checked.filter((other) => other !== key);
      const onCheck = (isOn: boolean): void =>
        setHeld({ ...held, checked: isOn ? [...others, key] : others });
      return { ...each, isChecked: checked.includes(key), onCheck };
    });
  const named = asked.filter((each) => ruleOf(each).asksName);
  const { typedName, ephemeralsToo, ...guard } = answersTo([
    ...boxes,
    ...named,
    ...asked.filter((each) => ruleOf(each).isWarning),
  ]);
  const whole = typedName ?? nameOf(path);
  const name = named.length === 0 ? null : (typedName ?? nameToType(whole));
  return {
    isGiven:
      boxes.every(({ isChecked }) => isChecked) && (name === null || typed === name || typed === whole),
    guard,
    body: { ...(typedName !== undefined && { typedName }), ...(ephemeralsToo && { ephemeralsToo }) },
    boxes,
    name,
    typed,
    setTyped: (text) => setHeld({ ...held, typed: text }),
  };
}

const ruleOf = ({ code }: Confirmation) => CONFIRMATIONS[code];

interface ConsentFieldsProps {
  readonly consent: Consent;
  /** Replace the general labels of the name's field and of checkboxes. */
  readonly nameLabel?: ((name: string) => string) | undefined;
  readonly labels?: Partial<Record<Confirmation['code'], string>>;
  /** The name's field takes the focus, for a form whose only other stop is the button that it disables. */
  readonly isFocused?: boolean;
}

export function ConsentFields({ consent, nameLabel, labels, isFocused = false }: ConsentFieldsProps) {
  const t = useConfirmationTexts();
  const language = useLanguage();
  const name = consent.name === null ? null : escapeInvisible(consent.name);
  return (
    <>
      {consent.boxes.map(({ code, isChecked, onCheck }) => (
        <Checkbox key={code} className="check caution" checked={isChecked} onCheck={onCheck}>
          <span>{labels?.[code] ?? CONFIRMATIONS[code].checkbox?.[language]}</span>
        </Checkbox>
      ))}
      {name === null ? null : (
        <Field
          label={nameLabel?.(name) ?? t('type', { name })}
          value={consent.typed}
          onText={consent.setTyped}
          autoFocus={isFocused}
          data-confirms
        />
      )}
    </>
  );
}
