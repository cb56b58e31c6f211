/** A one-line value that expands into a tree. Changed parts are highlighted. */
import { useState } from 'react';
import * as strings from '#strings/event-details.ts';
import { type DataTree, isSameData, lineOf, partsOf } from '../../core/base/data-tree.ts';
import styles from './data-value.module.css';

/** A longer list would hide everything below it. */
export const MAX_SHOWN = 100;

interface DataValueProps {
  readonly value: DataTree;
  /** The previous value. Undefined if it is unknown or did not exist. */
  readonly before: DataTree | undefined;
}

export function DataValue({ value, before }: DataValueProps) {
  const [open, setOpen] = useState(false);
  const parts = partsOf(value);
  if (value.kind === 'value' || parts.length === 0) return lineOf(value);
  const earlier = new Map(open && before !== undefined ? partsOf(before) : []);
  return (
    <details className={styles.data} onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary>{open ? SIZES[value.kind](parts.length) : lineOf(value)}</summary>
      {open && (
        <ul>
          {parts.slice(0, MAX_SHOWN).map(([name, part]) => {
            const was = earlier.get(name);
            return (
              <li key={name} data-changed={was === undefined || !isSameData(part, was) ? '' : undefined}>
                {value.kind !== 'Set' && <span className={styles.name}>{name}</span>}
                <DataValue value={part} before={was} />
              </li>
            );
          })}
          {parts.length > MAX_SHOWN && <li>{strings.andMore(parts.length - MAX_SHOWN)}</li>}
        </ul>
      )}
    </details>
  );
}

const SIZES = { object: strings.fields, list: strings.items, Set: strings.items, Map: strings.entries };
