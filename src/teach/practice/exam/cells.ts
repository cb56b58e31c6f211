/** The cells of tables that a student fills in. */

import * as strings from '#strings/practice-exam.ts';
import { own } from '../../../core/base/own.ts';
import type { StateCell, StateColumn, StateTable } from '../../../core/questions/exam.ts';
import type { Posed } from '../question.ts';

export interface AskedCell {
  /** Names the cell at every step of a run. */
  readonly key: string;
  readonly label: string;
  /** Of its column. */
  readonly title: string;
  readonly takes: NonNullable<StateColumn['takes']>;
  /** As `readAnswer` writes it. */
  readonly value: string;
}

export function cellKey(table: number, row: string, column: number): string {
  return `${table}/${row}/${column}`;
}

/** Table by table, and row by row. */
export function askedCells(tables: readonly StateTable[]): readonly AskedCell[] {
  return tables.flatMap(({ columns, rows }, table) =>
    rows.flatMap(({ name, cells }) =>
      columns.flatMap(({ title, takes }, column) => {
        if (takes === undefined || cells[column] === undefined) return [];
        const label = title === '' ? name : `${name}, ${title}`;
        return { key: cellKey(table, name, column), label, title, takes, value: cellText(cells[column]) };
      }),
    ),
  );
}

/** The form that asks for these tables, and its answer. */
export function tableToFill(tables: readonly StateTable[]): Pick<Posed, 'form' | 'answer'> {
  const blank = tables.map((table) => ({
    ...table,
    rows: table.rows.map(({ name, cells }) => ({
      name,
      cells: cells.map((cell, column) => (table.columns[column]?.takes && cell !== undefined ? '' : cell)),
    })),
  }));
  return { form: { kind: 'table', tables: blank }, answer: joinCells(askedCells(tables).map(({ value }) => value)) };
}

export function joinCells(values: readonly string[]): string {
  return values.join('; ');
}

export function splitCells(answer: string): readonly string[] {
  return answer === '' ? [] : answer.split('; ');
}

/** The share of the cells that are right. */
export function shareRight(answer: string, given: string): number {
  const right = splitCells(answer);
  const typed = splitCells(given);
  return right.filter((value, place) => value === typed[place]).length / right.length;
}

/** With `takes`, a choice is given by its words. */
export function cellText(cell: StateCell, takes?: StateColumn['takes']): string {
  if (typeof cell === 'object') return 'from' in cell ? strings.interval(cell.from, cell.to) : `[${cell.join(',')}]`;
  const text = String(cell ?? '');
  return (typeof takes === 'object' && own(takes, text)) || text;
}

/** A table in words, with a line for each row. */
export function tableLines({ title, columns, rows }: StateTable): readonly string[] {
  const lines = rows.map(({ name, cells }) => {
    const each = columns.flatMap(({ title: label, takes }, column) =>
      cells[column] === undefined ? [] : [label, cellText(cells[column], takes)].filter(Boolean).join(': '),
    );
    return `${name} (${each.join('; ')}).`;
  });
  return title === undefined ? lines : [`${title}:`, ...lines];
}
