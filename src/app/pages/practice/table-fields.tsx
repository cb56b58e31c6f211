/** Tables to fill in. Afterwards each wrong cell shows what is right. */

import type { StateCell, StateTable } from '../../../core/questions/exam.ts';
import { type AskedCell, askedCells, cellKey, cellText } from '../../../teach/practice/exam/cells.ts';
import controls from '../../../views/ui/controls.module.css';
import { Select } from '../../../views/ui/select.tsx';
import exam from './exam.module.css';
import styles from './practice.module.css';

interface TableFieldsProps {
  readonly tables: readonly StateTable[];
  /** By field. Both are undefined while the question is open. */
  readonly given: readonly string[] | undefined;
  readonly right: readonly string[] | undefined;
  readonly draft: readonly string[];
  /** The field that could not be read. */
  readonly invalid: number | undefined;
}

export function fieldName(field: number): string {
  return `cell-${field}`;
}

export function TableFields({ tables, given, right, draft, invalid }: TableFieldsProps) {
  const asked = askedCells(tables);
  const cellAt = (key: string, shown: StateCell) => {
    const field = asked.findIndex((one) => one.key === key);
    const cell = asked[field];
    if (cell === undefined) return cellText(shown);
    if (right === undefined)
      return <OpenCell cell={cell} name={fieldName(field)} first={draft[field]} isInvalid={field === invalid} />;
    return <GradedCell given={cellText(given?.[field], cell.takes)} right={cellText(right[field], cell.takes)} />;
  };
  const drawn = tables.map(({ title, columns, rows }, table) => (
    <div key={cellKey(table, '', 0)} className={exam.fill}>
      <table>
        {title && <caption>{title}</caption>}
        {columns.some((one) => one.title) && (
          <thead>
            <tr>
              <td />
              {columns.map((one) =>
                one.title ? (
                  <th key={one.title} scope="col">
                    {one.title}
                  </th>
                ) : (
                  <td key="" />
                ),
              )}
            </tr>
          </thead>
        )}
        <tbody>
          {rows.map(({ name, cells }) => (
            <tr key={name}>
              <th scope="row">{name}</th>
              {columns.map((one, column) => (
                <td key={one.title}>{cellAt(cellKey(table, name, column), cells[column])}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  ));
  return <div className={exam.tables}>{drawn}</div>;
}

interface OpenCellProps {
  readonly cell: AskedCell;
  readonly name: string;
  readonly first: string | undefined;
  readonly isInvalid: boolean;
}

function OpenCell({ cell: { label, takes }, name, first, isInvalid }: OpenCellProps) {
  const named = { 'aria-label': label, 'aria-invalid': isInvalid };
  if (typeof takes === 'string')
    return (
      <input
        type="text"
        defaultValue={first}
        name={name}
        {...named}
        className={controls.field}
        data-kind={takes}
        inputMode={takes === 'number' ? 'numeric' : 'text'}
        autoComplete="off"
        autoCapitalize="off"
        spellCheck={false}
      />
    );
  const choices = Object.entries(takes);
  if (choices.length === 2)
    return (
      <div role="radiogroup" {...named}>
        {choices.map(([id, words]) => (
          <label key={id} className={styles.choice}>
            <input type="radio" name={name} value={id} defaultChecked={id === first} />
            {words}
          </label>
        ))}
      </div>
    );
  const options = [{ id: '', title: '' }, ...choices.map(([id, title]) => ({ id, title }))];
  return <Select defaultValue={first} name={name} {...named} choices={options} />;
}

/** `given` is empty if the student asked for the answer. */
function GradedCell({ given, right }: { readonly given: string; readonly right: string }) {
  if (given === '') return <span className={exam.graded}>{right}</span>;
  return (
    <span className={exam.graded} data-right={given === right}>
      {given === right ? (
        `${right} ✓`
      ) : (
        <>
          <s>{given}</s> ✗ <strong>{right}</strong>
        </>
      )}
    </span>
  );
}
