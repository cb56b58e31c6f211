/** A card for each process, on which its role and fields are set. */

import { X } from 'lucide-react';
import { type KeyboardEvent, useId } from 'react';
import * as strings from '#strings/goal.ts';
import { own } from '../../../core/base/own.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import { DOWN } from '../../../core/sim/goal/goal.ts';
import type { Role } from '../../../core/sim/protocol/presentation.ts';
import type { ProtocolDefinition } from '../../../core/sim/protocol.ts';
import { nameOf } from '../../../story/names.ts';
import { classes } from '../../../views/ui/classes.ts';
import controls from '../../../views/ui/controls.module.css';
import { plainOptions, Select } from '../../../views/ui/select.tsx';
import { toneClass } from '../../../views/ui/tone.ts';
import { IconButton } from '../../base/controls/button.tsx';
import type { Card } from './card.ts';
import styles from './cards.module.css';
import { type FieldProps, LogField } from './log-field.tsx';
import { useTyped, VERBATIM } from './use-typed.ts';

export interface EditorProps {
  readonly scenario: Scenario;
  readonly protocol: ProtocolDefinition;
  readonly onChange: (scenario: Scenario) => void;
}

interface CardsProps extends Omit<EditorProps, 'onChange'> {
  readonly cards: readonly Card[];
  /** An empty text unsets the fields. */
  readonly onSet: (card: Card, fields: readonly string[], text: string) => void;
}

export function Cards({ cards, ...props }: CardsProps) {
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: the keys come from its inputs
    <div className={styles.cards} onKeyDown={goToNextCard}>
      {cards.map((card) => (
        <ProcessCard key={card.id} card={card} {...props} />
      ))}
    </div>
  );
}

/** Enter goes to the same field of the next card, so that logs are typed like lines. */
function goToNextCard(event: KeyboardEvent<HTMLElement>): void {
  const { key, target, currentTarget, nativeEvent } = event;
  if (key !== 'Enter' || nativeEvent.isComposing || !(target instanceof HTMLInputElement)) return;
  event.preventDefault();
  const inputs = [...currentTarget.querySelectorAll<HTMLInputElement>('input[data-field]')];
  const next = inputs.slice(inputs.indexOf(target) + 1).find(({ dataset }) => dataset.field === target.dataset.field);
  next?.focus();
  next?.select();
}

function ProcessCard({ card, scenario, protocol, onSet }: Omit<CardsProps, 'cards'> & { readonly card: Card }) {
  const { id, fields, problem } = card;
  const name = nameOf({ scenario, protocol }, id);
  const set = fields.filter(({ text }) => text !== '');
  const role = protocol.roles.find((one) => set.some(({ kind, text }) => kind === 'role' && text === one.id));
  const isWide = fields.length > 1;
  return (
    <fieldset
      className={classes(styles.card, toneClass(role?.tone ?? 'neutral'), isWide && styles.wide)}
      aria-label={name}
      data-is-set={set.length > 0}
    >
      <strong className={styles.name}>
        {name} {name.includes(id) || <span className={controls.small}>{id}</span>}
      </strong>
      <div className={styles.fields}>
        {fields.map((field) => {
          const props = {
            field,
            label: strings.fieldOf(field.name, name),
            onSet: (text: string) => onSet(card, [field.name], text),
          };
          if (field.kind === 'role') return <RoleField key={field.name} roles={protocol.roles} {...props} />;
          return field.kind === 'log' ? (
            <LogField key={field.name} {...props} />
          ) : (
            <ValueField key={field.name} note={own(protocol.fieldNotes ?? {}, field.name)} {...props} />
          );
        })}
        {problem !== undefined && (
          <p role="alert" tabIndex={-1} data-refusal className={classes(controls.error, styles.problem)}>
            {strings.notApplied} <span lang="en">{problem}</span>
          </p>
        )}
      </div>
      <IconButton
        Icon={X}
        size={14}
        name={strings.clearCard(name)}
        className={styles.small}
        isTitled
        aria-disabled={set.length === 0}
        onClick={() =>
          onSet(
            card,
            set.map((field) => field.name),
            '',
          )
        }
      />
    </fieldset>
  );
}

function RoleField({ field, label, roles, onSet }: FieldProps & { readonly roles: readonly Role[] }) {
  const { text, placeholder, suggestions } = field;
  const isListed = ['', DOWN, ...suggestions].includes(text);
  const choices = [
    { id: '', title: placeholder },
    ...plainOptions(isListed ? [] : [text]),
    ...roles.filter(({ id }) => suggestions.includes(id)),
    { id: DOWN, title: strings.down },
  ];
  return (
    <label className={styles.field}>
      <span className={controls.label}>{field.name}</span>
      <Select aria-label={label} data-is-set={text !== ''} value={text} choices={choices} onChoose={onSet} />
    </label>
  );
}

function ValueField({ field, label, note, onSet }: FieldProps & { readonly note: string | undefined }) {
  const { name, kind, text, placeholder, suggestions } = field;
  const list = useId();
  const input = useTyped(text, onSet);
  const hasList = suggestions.some((value) => !/^\d+$/.test(value));
  return (
    <label className={styles.field}>
      <span className={controls.label}>{name}</span>
      <input
        className={controls.field}
        data-field={name}
        aria-label={label}
        enterKeyHint="next"
        placeholder={placeholder}
        list={hasList ? list : undefined}
        readOnly={kind === 'fixed'}
        title={kind === 'fixed' ? strings.changeItInTheText : undefined}
        {...VERBATIM}
        {...input}
      />
      {note && <span className={controls.hint}>{note}</span>}
      <datalist id={list}>{hasList && suggestions.map((value) => <option key={value} value={value} />)}</datalist>
    </label>
  );
}
