import { describe, expect, it } from 'vitest';
import { parseText } from '../../../src/core/scenario/text/text.ts';
import { catalog } from '../../../src/protocols/catalog.ts';
import { LEVELS } from '../../../src/protocols/isolation/algorithm/options.ts';
import { draw } from '../../../src/protocols/toolkit.ts';
import { runCount } from '../../support/run-count.ts';
import { brokenClaims, matches } from '../../support/run-queries.ts';
import { anomalyIn, runScript, transcriptOf } from './script.ts';

describe('clauses', () => {
  it.each([
    ['select where=value>9', '[x=10,y=20]'],
    ['select where="value >= 10 AND value < 20"', '[x=10]'],
    ['select where="key = y or id = x and value != 10"', '[y=20]'],
    [`update set="'a or b'" where=key=x; 1 select where="value in ('a or b', 7)"`, '[x=a or b]'],
    ['update set="value = value * 2"; 1 update set=x=x-1; 1 select', '[x=19,y=40]'],
    ['delete; 1 insert key=x value=1; 1 select', '[x=1]'],
    ['insert key=x value=1', 'C1:duplicate-key'],
    ['write y=a; 1 update set="value + 1"', 'C1:not-a-number'],
  ])('%s gives %s', (script, transcript) => {
    expect(transcriptOf(runScript('snapshot', `1 ${script}`))).toBe(transcript);
  });

  it.each([
    ['select where="age > 3"', 'where must compare key or value'],
    ['select where="value > 3 and"', 'where must compare key or value'],
    ['update set="x = y + 1"', 'set must be'],
    ['update set="x = y"', 'set must be'],
    ['update set="balance = 1" where="id = 1"', 'the column is called value'],
    ['update where="id = 1"', 'update set="x = x + 1"'],
    ['delete key=x', 'delete where="key = x"'],
  ])('%s is refused', (line, message) => {
    const parsed = parseText(`isolation\n@1ms C1 ${line}`, catalog);
    expect(parsed.ok ? '' : parsed.error[0]?.message).toContain(message);
  });
});

it.each([
  ['insert key=z value=16', 'phantom G-single'],
  ['write x=16', 'phantom G-single'],
  ['delete where="key = y"', 'phantom G-single'],
  ['write y=21', 'non-repeatable read G-single'],
  ['write x=11', 'none'],
])('%s between two equal queries: %s', (write, anomaly) => {
  const query = '1 select where="value > 15"';
  expect(anomalyIn(runScript('read-committed', `${query}; 2 ${write}; 2 commit; ${query}; 1 commit`))).toBe(anomaly);
});

it('a row that an uncommitted delete hides is a dirty read', () => {
  const run = runScript('read-committed', '1 delete; 2 select', 'break read-uncommitted');
  expect([transcriptOf(run), brokenClaims(run)]).toEqual(['[]', ['no-dirty-reads']]);
});

/** A statement with its meaning on a table of its own. It returns the client's answer. */
type Statement = readonly [text: string, apply: (table: Map<string, number>) => unknown];

function randomStatement(below: (bound: number) => number): Statement {
  const rest = below(3);
  const where = `where="value % 3 = ${rest}"`;
  const found = (table: Map<string, number>) => [...table].filter(([, value]) => value % 3 === rest).sort();
  const key = 'wxyz'.charAt(below(4));
  const value = below(1000);
  const kind = below(8);
  if (kind < 3) return [`select ${where}`, (table) => found(table).map((row) => row.join('='))];
  if (kind < 6) return [`write ${key}=${value}`, (table) => table.set(key, value) && null];
  if (kind < 7) return [`delete ${where}`, (table) => found(table).map(([row]) => table.delete(row) && row)];
  return [
    `update set="value + 1" ${where}`,
    (table) => found(table).map(([row, old]) => table.set(row, old + 1) && `${row}=${old + 1}`),
  ];
}

it.each(LEVELS)('random queries under %s have a serial order, or a cycle is reported', { timeout: 0 }, (level) => {
  let cycles = 0;
  for (let seed = 1; seed <= runCount(40); seed += 1) {
    let draws = 0;
    const below = (bound: number) => Math.floor(draw(seed, `queries/${draws++}`) * bound);
    const programs = [1, 2, 3].map((client) => ({
      client,
      statements: Array.from({ length: 1 + below(4) }, () => randomStatement(below)),
    }));
    const queues = programs.map(({ client, statements }) =>
      [...statements, ['commit']].map(([text]) => `${client} ${text}`),
    );
    const lines: string[] = [];
    while (queues.flat().length > 0) lines.push(...(queues[below(3)]?.splice(0, 1) ?? []));
    const run = runScript(level, lines.join('; '));
    const answersOf = (client: number) => run.trace.operations.filter((one) => one.client === `C${client}`);
    const hasOrder = (left: typeof programs, before: Map<string, number>): boolean =>
      left.length === 0 ||
      left.some((next) => {
        const table = new Map(before);
        const fits = next.statements.every(
          ([, apply], at) => String(apply(table)) === String(answersOf(next.client)[at]?.result),
        );
        return (
          fits &&
          hasOrder(
            left.filter((one) => one !== next),
            table,
          )
        );
      });
    const committed = programs.filter(({ client }) => answersOf(client).at(-1)?.status === 'ok');
    const hasCycle = matches(run, 'cycle').length > 0;
    expect(brokenClaims(run), `seed ${seed}`).toEqual([]);
    expect(hasCycle || hasOrder(committed, new Map(Object.entries({ x: 10, y: 20 }))), `seed ${seed}`).toBe(true);
    cycles += Number(hasCycle);
  }
  expect(cycles > 0).toBe(level === 'read-committed' || level === 'snapshot');
});
