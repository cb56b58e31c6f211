/** The browser's drop-down list. */
import type { ComponentProps } from 'react';

export interface Option<Id> {
  readonly id: Id;
  readonly title: string;
  readonly lang?: string;
  readonly disabled?: boolean;
}

interface OptionGroup<Id> {
  readonly title: string;
  readonly choices: readonly Option<Id>[];
}

export interface SelectProps<Id> extends Omit<ComponentProps<'select'>, 'onChange' | 'children'> {
  readonly choices: readonly (Option<Id> | OptionGroup<Id>)[];
  readonly onChoose?: (id: Id) => void;
}

export function Select<const Id extends string | number>({ choices, onChoose, ...select }: SelectProps<Id>) {
  const choose = (place: number) => {
    const chosen = choices.flatMap((one) => ('id' in one ? one : one.choices))[place];
    if (chosen) onChoose?.(chosen.id);
  };
  const option = ({ id, title, lang, disabled }: Option<Id>) => (
    <option key={id} value={id} lang={lang} disabled={disabled}>
      {title}
    </option>
  );
  return (
    <select {...select} onChange={({ target }) => choose(target.selectedIndex)}>
      {choices.map((one) =>
        'id' in one ? (
          option(one)
        ) : (
          <optgroup key={one.title} label={one.title}>
            {one.choices.map(option)}
          </optgroup>
        ),
      )}
    </select>
  );
}

/** Options that show their own ids. */
export function plainOptions<Id extends string | number>(ids: readonly Id[]): Option<Id>[] {
  return ids.map((id) => ({ id, title: String(id) }));
}
