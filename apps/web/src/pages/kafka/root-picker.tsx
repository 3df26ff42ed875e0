import { Link } from '@tanstack/react-router';
import { type FormEvent, useState } from 'react';
import { visible } from '../../shared/path.ts';
import { Button } from '../../shared/ui/button.tsx';
import { here } from '../../shared/wire/address.ts';
import type { KafkaTranslate } from './en.ts';
import css from './kafka.module.css';

export interface RootPickerProps {
  readonly root: string;
  /** Paths that look like the root of a Kafka cluster's metadata. */
  readonly candidates: readonly string[];
  readonly onPick: (root: string) => void;
  readonly kt: KafkaTranslate;
}

/** Lets the user choose the root path of Kafka's metadata, by typing a path or picking a detected one. */
export function RootPicker({ root, candidates, onPick, kt }: RootPickerProps) {
  const [text, setText] = useState(root);
  const [isWrong, setWrong] = useState(false);
  const submit = (event: FormEvent) => {
    event.preventDefault();
    setWrong(!text.startsWith('/'));
    if (text.startsWith('/')) onPick(text.length > 1 ? text.replace(/\/$/, '') : text);
  };
  return (
    <form className={css.picker} onSubmit={submit}>
      <label className="label" htmlFor="kafka-root">
        {kt('root')}
      </label>
      <input
        id="kafka-root"
        className="mono"
        value={text}
        spellCheck={false}
        autoCapitalize="off"
        autoComplete="off"
        aria-invalid={isWrong}
        aria-describedby={isWrong ? 'kafka-root-wrong' : undefined}
        onChange={(event) => setText(event.target.value)}
      />
      <Button type="submit">{kt('root.go')}</Button>
      {isWrong ? (
        <span id="kafka-root-wrong" role="alert" className={css.shrunk}>
          {kt('root.slash')}
        </span>
      ) : null}
      {candidates.length === 0 ? null : (
        <span className={css.candidates}>
          <span className="label">{kt('root.found')}</span>
          {candidates.map((path) => (
            <Link
              key={path}
              to="/c/$conn/kafka"
              params={{ conn: here }}
              search={{ root: path }}
              className="mono"
            >
              {visible(path)}
            </Link>
          ))}
        </span>
      )}
    </form>
  );
}
