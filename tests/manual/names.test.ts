/** The manual names everything that the code has. Names come from the code itself, so a new one fails here. */

import { expect, it } from 'vitest';
import { KINDS } from '../../src/core/model/trace/kinds.ts';
import { FAULT_SYNTAX, HEADER_FIELDS, MODEL_FIELDS, NETWORK_FIELDS } from '../../src/core/scenario/fault-syntax.ts';
import {
  OPERATIONS,
  PROCESS_MODELS,
  scenarioSchema,
  TIMINGS,
  TRANSPORTS,
} from '../../src/core/scenario/json/json-schema.ts';
import { AGGREGATES } from '../../src/core/scenario/query/query.ts';
import { readEvent } from '../../src/core/scenario/query/read-events.ts';
import { readCondition, readValue } from '../../src/core/scenario/query/read-query.ts';
import { STATEMENTS } from '../../src/core/scenario/text/read-line.ts';
import { parseText } from '../../src/core/scenario/text/text.ts';
import { runToEnd } from '../../src/core/sim/engine/simulation.ts';
import { isTransportStep } from '../../src/core/sim/network/transport/steps.ts';
import { KIND_WORDS } from '../../src/core/sim/selection/read-selection.ts';
import { printTrace } from '../../src/core/sim/trace-json.ts';
import { manualPage, plainText } from '../../src/prose/manual-pages.ts';
import { loadFor } from '../../src/protocols/load-for.ts';
import { loaded, protocolOf } from '../../src/protocols/loading.ts';
import { CONSISTENCIES, KEYS } from '../../src/sandbox/host/validate-module.ts';
import { LEVELS, PARTS } from '../../src/teach/lesson/lesson.ts';
import { KEYS as LESSON_KEYS } from '../../src/teach/lesson/read-lines.ts';
import { examplesIn, tokensOf } from './examples.ts';

const tokensOn = (name: string) => tokensOf(manualPage(name) ?? expect.unreachable(name));

/** Those of the names that are no word of any inline code on the page. */
function missingOn(page: string, names: Iterable<string>): string[] {
  const spans = tokensOn(page).flatMap((token) => (token.type === 'codespan' ? token.text : []));
  const words = new Set([...spans, ...spans.flatMap((span) => span.split(/[^\w.-]+/))]);
  return [...new Set(names)].filter((name) => !words.has(name));
}

/** The first cell of each row of the page's tables. */
function rowsOn(page: string): string[] {
  return tokensOn(page).flatMap((token) =>
    token.type === 'table' ? token.rows.map(([cell]) => plainText(cell?.tokens ?? [])) : [],
  );
}

async function run(text: string) {
  await loadFor(text);
  const parsed = parseText(text, loaded);
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.error));
  return runToEnd(parsed.value, protocolOf(parsed.value) ?? expect.unreachable());
}

it('the code API has a row for each key of the module', () => {
  const documented = rowsOn('code').flatMap((row) => row.replace(/\(.*/, '').split(', '));
  expect(KEYS.filter((key) => !documented.includes(key))).toEqual([]);
  expect(missingOn('code', CONSISTENCIES)).toEqual([]);
});

it('the rows about `node` and `run` are exactly the members that running code finds', async () => {
  const { verdicts } = await run(`custom processes=1
---
export default {
  state: { members: '' },
  start(state, node) { state.members = Object.keys(node).join() },
  atEnd: {
    node: (nodes) => nodes.S1.members,
    run: (nodes, run) => Object.keys(run).join(),
  },
}`);
  for (const [object, page] of Object.entries({ node: 'code', run: 'claims' })) {
    const found = verdicts.find(({ claim }) => claim === object)?.message.split(',');
    const documented = rowsOn(page).flatMap((row) => new RegExp(`^${object}\\.(\\w+)`).exec(row)?.[1] ?? []);
    expect(documented.sort()).toEqual(found?.sort());
  }
});

it('every line and setting of a scenario is described', () => {
  expect(missingOn('scenarios', [...STATEMENTS, ...Object.keys(HEADER_FIELDS), ...OPERATIONS])).toEqual([]);
  const settings = Object.keys({ ...NETWORK_FIELDS, ...MODEL_FIELDS });
  expect(missingOn('network', [...settings, ...TRANSPORTS, ...TIMINGS, ...PROCESS_MODELS])).toEqual([]);
  expect(missingOn('scenario-json', Object.keys(scenarioSchema.pipe[1].entries))).toEqual([]);
});

it.each(Object.entries(FAULT_SYNTAX))(
  'the fault %s is described, and shown with each of its settings',
  (kind, { fields }) => {
    for (const page of ['faults', 'scenario-json']) expect(missingOn(page, [kind, ...Object.keys(fields)])).toEqual([]);
    const lines = examplesIn('scenario').flatMap(({ page, text }) => (page === 'faults' ? text.split('\n') : []));
    const shown = lines.filter((line) => line.split(' ')[1] === kind).join('\n');
    for (const word of [kind, ...Object.keys(fields).map((field) => `${field}=`)]) expect(shown).toContain(word);
  },
);

it('every kind of event and every field of a trace is described', async () => {
  const simulation = await run(`raft duration=2s
network loss=20% duplicate=20% transport=reliable
@500ms C1 cas x value=1
@1s..1.2s crash S1
@1s skew S2 by=1ms`);
  const trace = JSON.parse(printTrace(simulation, null));
  const ofTransport = trace.events.filter(({ id }: { id: number }) => isTransportStep(simulation.trace, id));
  const records = [trace, ...trace.events, ...trace.operations, ...trace.verdicts];
  const names = [
    ...KINDS,
    ...records.flatMap(Object.keys),
    ...ofTransport.flatMap(({ name, detail }: { name: string; detail: object }) => [name, ...Object.keys(detail)]),
  ];
  expect(missingOn('traces', names)).toEqual([]);
});

it('every field of a lesson and every word of a query is described', () => {
  expect(missingOn('lessons', [...LESSON_KEYS, ...LEVELS, ...PARTS])).toEqual([]);
  expect(missingOn('lesson-queries', [...KIND_WORDS, ...AGGREGATES])).toEqual([]);
});

it('the queries in the tables can be read', () => {
  const queries = tokensOn('lesson-queries')
    .flatMap((token) => (token.type === 'table' ? token.rows : []))
    .flatMap(([cell]) => cell?.tokens.flatMap((token) => (token.type === 'codespan' ? token.text : [])) ?? []);
  expect(queries.length).toBeGreaterThan(30);
  expect(queries.filter((query) => ![readCondition, readEvent, readValue].some((read) => read(query).ok))).toEqual([]);
});
