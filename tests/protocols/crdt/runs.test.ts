/** The claims in random storms, and what the gallery's runs say. To hunt: `LIGHTCONE_RUNS=3000`. */

import { expect, it } from 'vitest';
import { parseText } from '../../../src/core/scenario/text/text.ts';
import { worldAt } from '../../../src/core/sim/engine/simulation.ts';
import { drawWithin } from '../../../src/core/sim/randomness.ts';
import { catalog } from '../../../src/protocols/catalog.ts';
import { replica } from '../../../src/protocols/crdt/algorithm/replica.ts';
import { valuesOf } from '../../../src/protocols/crdt/algorithm/words.ts';
import { statesIn } from '../../../src/protocols/toolkit.ts';
import { runText, textOf } from '../../support/gallery-run.ts';
import { runCount } from '../../support/run-count.ts';
import { brokenClaims } from '../../support/run-queries.ts';

const RUNS = runCount(12);

/** Busy clients on a bad network until 1 s, then calm. */
function storm(seed: number) {
  const pick = (name: string, low: number, high: number) => drawWithin(seed, name, [low, high]);
  const count = pick('N', 2, 4);
  const requests = Array.from({ length: 12 }, (_, index) => {
    const [element, at] = [`element=${'xy'[pick(`element/${index}`, 0, 1)]}`, `at=${pick(`at/${index}`, 0, 3)}`];
    const all = [
      'increment',
      'decrement',
      'write x',
      `add ${element}`,
      `remove ${element}`,
      `insert ${at} text=ab`,
      `delete ${at}`,
    ];
    return `@${pick(`first/${index}`, 0, 200)}ms..1s every=250ms C${pick(`client/${index}`, 1, 3)} ${all[index % all.length]}`;
  });
  const faults = Array.from({ length: 5 }, (_, index) => {
    const from = pick(`from/${index}`, 0, 800);
    const kind = ['crash', 'isolate', 'pause'][pick(`kind/${index}`, 0, 2)];
    const who = index === 0 ? 'C1' : `S${pick(`who/${index}`, 1, count)}`;
    return `@${from}ms..${from + pick(`for/${index}`, 1, 200)}ms ${kind} ${who}`;
  });
  return [
    `crdt processes=${count} clients=3 seed=${seed} duration=2.5s`,
    `set replication=${seed % 2 ? 'state' : 'operations'} syncEvery=${pick('sync', 100, 400)}ms requestTimeout=40ms`,
    '@0s..1s degrade *-* loss=20% duplicate=20% delay=1..60ms',
    ...requests,
    ...faults,
  ].join('\n');
}

function valuesAtEnd(run) {
  const values = statesIn(replica, worldAt(run, run.reached)).map((state) =>
    valuesOf(state.data).map(({ value }) => value),
  );
  return [...new Set(values.map((list) => list.join(' ')))];
}

it('keeps every claim, and makes one update of each request that succeeds', { timeout: 0 }, () => {
  for (let seed = 1; seed <= RUNS; seed += 1) {
    const run = runText(storm(seed));
    expect(
      run.verdicts.map(({ holds }) => holds),
      storm(seed),
    ).toEqual(Array(8).fill(true));
    const [{ data }] = statesIn(replica, worldAt(run, run.reached));
    const updates = Object.values(data.seen).reduce((sum, number) => sum + number);
    const ended = (wanted) => run.trace.operations.filter(({ status }) => status === wanted).length;
    expect(updates).toBeGreaterThanOrEqual(ended('ok'));
    expect(updates).toBeLessThanOrEqual(ended('ok') + ended('unknown'));
  }
});

it.each(catalog('crdt').flaws)('the storms expose all that $id is said to break', ({ id, breaks }) => {
  const found = new Set();
  for (let seed = 1; seed <= 100 && !breaks.every((claim) => found.has(claim)); seed += 1)
    for (const claim of brokenClaims(runText(`${storm(seed)}\nbreak ${id}`))) found.add(claim);
  expect([...found]).toEqual(expect.arrayContaining([...breaks]));
});

it.each([
  ['counter', '3'],
  ['register', 'day=Tue'],
  ['cart', '{bread, milk}'],
  ['add-wins', '{eggs, milk}'],
  ['hold-back', 'ask=Lunch?, reply=Yes'],
  ['text', '"cost"'],
])('%s ends with %s everywhere, by state and by operations', (path, value) => {
  const text = textOf(`crdt/${path}`).replace(/^set replication=.*$/m, '');
  for (const replication of ['state', 'operations'])
    expect(valuesAtEnd(runText(`${text}\nset replication=${replication}`))).toEqual([value]);
});

it('agrees on the wrong cart after a union', () => {
  const run = runText(textOf('crdt/merge-by-union'));
  expect([valuesAtEnd(run), brokenClaims(run)]).toEqual([['{bread, eggs, milk}'], ['removed-stays-removed']]);
});

it('shows no reply without its question, unless delivery is not causal', () => {
  const readByCarol = (text) =>
    runText(text)
      .trace.operations.filter(({ client }) => client === 'C3')
      .map(({ result }) => result);
  expect(readByCarol(textOf('crdt/hold-back'))).toEqual([null, null]);
  expect(readByCarol(`${textOf('crdt/hold-back')}\nbreak no-causal-delivery`)).toEqual(['Yes', null]);
});

it('refuses to remove or delete what is not there, and to grow the text beyond its limit', () => {
  const requests = ['remove element=x', 'delete at=0', `insert at=9 text=${'x'.repeat(256)}`, 'insert at=0 text=y'];
  const { trace } = runText(['crdt duration=1s', ...requests.map((one) => `@0s C1 ${one}`)].join('\n'));
  expect(trace.operations.map(({ status }) => status)).toEqual(['fail', 'fail', 'ok', 'fail']);
});

it.each(['7', '"007"', '"a, b"', '__proto__', '"😀 é"'])('keeps %s as it is typed', (text) => {
  const run = runText(`crdt duration=1s\n@0s C1 add element=${text}\n@0s C2 insert at=0 text=${text}`);
  const plain = text.replaceAll('"', '');
  expect(valuesAtEnd(run)).toEqual([`{${plain}} "${plain}"`]);
});

it.each([
  ['add item=milk', 'as in add element=milk'],
  ['add element=a,b', 'in quotes'],
  ['insert text=a', 'as in insert at=0 text=Hi'],
  ['delete at=-1', 'at must be a whole number from 0'],
  ['increment by=2', 'increment takes no arguments'],
])('says what is wrong with %s', (request, message) => {
  expect(parseText(`crdt\n@1s C1 ${request}`, catalog).error[0].message).toContain(message);
});
