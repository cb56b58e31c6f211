/** The operations of a history as a table: the same as the lanes show, for reading and for screen readers. */

import { memo, useEffect, useMemo, useRef, useState } from 'react';
import * as strings from '#strings/history.ts';
import type { HistoryOperation } from '../../core/check/recorded-history.ts';
import { orderOf, type PartVerdict } from '../../draw/history/history-part.ts';
import { wordsFor } from '../../draw/history/operation-words.ts';
import { Table } from '../ui/table.tsx';
import styles from './operation-table.module.css';

/** The maximum number of rows rendered. */
const MAX_ROWS = 500;

export interface OperationTableProps extends PartVerdict {
  readonly operations: readonly HistoryOperation[];
  /** Index of the operation that was chosen in the picture. */
  readonly chosen: number | undefined;
  readonly timeText: (at: number) => string;
}

export const OperationTable = memo(function OperationTable({
  operations,
  verdict,
  places,
  chosen,
  timeText,
}: OperationTableProps) {
  const words = useMemo(() => wordsFor(operations), [operations]);
  const placeOf = useMemo(() => placesOf({ verdict, places }), [verdict, places]);
  const conflict = new Set(verdict?.verdict === 'violated' ? verdict.conflict : []);
  const row = useRef<HTMLTableRowElement>(null);
  const [isOpen, setOpen] = useState(false);
  useEffect(() => {
    if (chosen !== undefined) setOpen(true);
  }, [chosen]);
  useEffect(() => {
    if (isOpen && chosen !== undefined) row.current?.scrollIntoView({ block: 'nearest' });
  }, [chosen, isOpen]);
  const start = Math.max(
    0,
    Math.min((chosen ?? [...conflict].at(-1) ?? 0) - MAX_ROWS / 2, operations.length - MAX_ROWS),
  );
  return (
    <details open={isOpen} onToggle={({ currentTarget }) => setOpen(currentTarget.open)} className={styles.box}>
      <summary>{strings.operationsAsTable}</summary>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable region must be focusable */}
      <section className={styles.scroller} aria-label={strings.operations} tabIndex={0}>
        <Table columns={[strings.client, strings.operation, strings.call, strings.answer, strings.placeInTheOrder]}>
          {isOpen &&
            operations.slice(start, start + MAX_ROWS).map((operation, offset) => {
              const index = start + offset;
              return (
                <tr
                  key={index}
                  ref={index === chosen ? row : null}
                  data-chosen={index === chosen}
                  data-conflict={conflict.has(index)}
                >
                  <td>{operation.client}</td>
                  <td>{words(operation)}</td>
                  <td>{timeText(operation.invoke)}</td>
                  <td>{operation.return === null ? strings.none : timeText(operation.return)}</td>
                  <td>{conflict.has(index) ? strings.cannotBeOrdered : (placeOf.get(index) ?? '')}</td>
                </tr>
              );
            })}
        </Table>
      </section>
      {operations.length > MAX_ROWS && (
        <p>{strings.operationsShown(start + 1, Math.min(start + MAX_ROWS, operations.length), operations.length)}</p>
      )}
    </details>
  );
});

function placesOf({ verdict, places }: PartVerdict): ReadonlyMap<number, number> {
  return new Map(orderOf(verdict).map(({ operation }, place) => [operation, places?.[place] ?? place + 1]));
}
