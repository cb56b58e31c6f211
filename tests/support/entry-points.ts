/** Every entry point through which a stranger's text comes in, with texts that are right and what must hold of any other. */
import { readdirSync, readFileSync } from 'node:fs';
import { HISTORY_EXAMPLES } from '../../src/app/pages/check-history/history-examples.ts';
import type { Problem } from '../../src/core/base/result.ts';
import { HISTORY_MODELS } from '../../src/core/check/check-history.ts';
import { beginRecordedCheck } from '../../src/core/check/check-recorded.ts';
import { checkTransactions } from '../../src/core/check/transactions/check-transactions.ts';
import type { Scenario } from '../../src/core/model/scenario.ts';
import { toJson } from '../../src/core/scenario/json/to-json.ts';
import { encodeLink, fitsInLink } from '../../src/core/scenario/link/link.ts';
import { decodeLink } from '../../src/core/scenario/link/read-link.ts';
import { printText } from '../../src/core/scenario/text/print.ts';
import { parseScenario } from '../../src/core/scenario/text-or-json.ts';
import { advance, begin, worldAt } from '../../src/core/sim/engine/simulation.ts';
import { toShiviz } from '../../src/interop/exports/to-shiviz.ts';
import { readHistory } from '../../src/interop/histories/read-history.ts';
import { traceOf } from '../../src/interop/logs/log-trace.ts';
import { parseLog } from '../../src/interop/logs/shiviz-log.ts';
import { protocols } from '../../src/protocols/catalog.ts';
import { loadFor } from '../../src/protocols/load-for.ts';
import { protocolOf as definitionOf, loaded } from '../../src/protocols/loading.ts';
import { generateLog } from './generate-log.ts';

// Mutations bring code too.
await loadFor('raft\n---\n');

export interface EntryPoint {
  readonly name: string;
  readonly texts: readonly string[];
  /** Throws where something does not hold; says whether the text was understood. `runs`: what is understood must also run. */
  readonly enter: (text: string, runs: boolean) => boolean;
}

const EVENTS = 200;
const STEPS = 2_000;

const runs = new URL('../runs/', import.meta.url);
const scenarioTexts: readonly string[] = [
  ...protocols.flatMap(({ gallery }) => gallery.map(({ text }) => text)),
  ...readdirSync(runs)
    .filter((file) => file.endsWith('.scenario'))
    .map((file) => readFileSync(new URL(file, runs), 'utf8')),
];
const scenarios = scenarioTexts.flatMap((text) => {
  const parsed = parseScenario(text, loaded);
  return parsed.ok ? [parsed.value] : [];
});

export const entryPoints: readonly EntryPoint[] = [
  { name: 'scenario text', texts: scenarioTexts, enter: enterScenario },
  {
    name: 'scenario JSON',
    texts: scenarios.map((scenario) => JSON.stringify(toJson(scenario, protocolOf(scenario)))),
    enter: enterScenario,
  },
  {
    name: 'link',
    texts: scenarios.map((scenario) => encodeLink(scenario, protocolOf(scenario), { at: 1_000, view: 'chain' })),
    enter: enterLink,
  },
  { name: 'history', texts: [...HISTORY_EXAMPLES.map(({ text }) => text), jepsenLog()], enter: enterHistory },
  {
    name: 'log',
    texts: [shivizOf(scenarios[0]), ...[2, 5].map((hosts) => generateLog({ events: 30, hosts, seed: 1 }))],
    enter: enterLog,
  },
];

function protocolOf(scenario: Scenario) {
  const found = definitionOf(scenario);
  if (found === undefined) throw new Error(`no protocol ${scenario.protocol}`);
  return found;
}

function enterScenario(text: string, runs: boolean): boolean {
  const parsed = parseScenario(text, loaded);
  if (!parsed.ok) return refused(parsed.error, !text.trimStart().startsWith('{'));
  if (runs) comesBack(parsed.value);
  if (runs) runsOn(parsed.value);
  return true;
}

function enterLink(link: string, runs: boolean): boolean {
  const opened = decodeLink(link, loaded);
  if (!opened.ok) return refused(opened.error.problems, false);
  if (runs) comesBack(opened.value.scenario);
  if (runs) runsOn(opened.value.scenario);
  return true;
}

function enterHistory(text: string): boolean {
  const history = readHistory(text);
  if (!history.ok) return refused([{ path: '', message: history.error }], false);
  if (history.value.object === 'txn') checkTransactions(history.value.operations, 'strict-serializable');
  else for (const model of HISTORY_MODELS) beginRecordedCheck(history.value, model).advance(STEPS);
  return true;
}

function enterLog(text: string): boolean {
  const log = parseLog(text);
  if (!log.ok) return refused(log.error, false);
  for (const execution of log.value.executions) {
    const trace = traceOf(log.value, execution);
    for (let id = 0; id < trace.length; id += 1) trace.event(id);
  }
  return true;
}

function refused(problems: readonly Problem[], lines: boolean): false {
  if (problems.length === 0) throw new Error('refused without a word');
  for (const { message, line, path } of problems) {
    if (!/\w{2,} \w+/.test(message) || /\n|\[object|undefined|native code/.test(message))
      throw new Error(`no sentence: ${message}`);
    if (lines && line === undefined && !message.includes('longer than'))
      throw new Error(`no line: ${path}: ${message}`);
  }
  return false;
}

function comesBack(scenario: Scenario): void {
  const protocol = protocolOf(scenario);
  const whole = JSON.stringify(scenario);
  const text = printText(scenario, protocol);
  const link = encodeLink(scenario, protocol);
  const forms = [parseScenario(text, loaded), parseScenario(JSON.stringify(toJson(scenario, protocol)), loaded)];
  for (const form of forms)
    if (!form.ok || JSON.stringify(form.value) !== whole) throw new Error(`does not come back: ${text}`);
  const opened = fitsInLink(link) ? decodeLink(link, loaded) : undefined;
  if (opened !== undefined && !(opened.ok && JSON.stringify(opened.value.scenario) === whole))
    throw new Error(`does not come back from its link: ${link}`);
}

/** The first events, and all that the page says of them. */
function runsOn(scenario: Scenario): void {
  const protocol = protocolOf(scenario);
  const simulation = advance(begin(scenario, protocol), scenario.duration, EVENTS);
  const { trace, reached } = simulation;
  for (let id = 0; id < trace.length; id += 1) {
    const event = trace.event(id);
    protocol.sentence(event);
    if (event.kind === 'send') protocol.caption(event.type, event.payload);
  }
  for (const { snapshot, client } of worldAt(simulation, Math.max(reached, 0)).processes)
    if (!client) protocol.describe(snapshot);
}

function jepsenLog(): string {
  return [
    'INFO  jepsen.util - 0\t:invoke\t:write\t3',
    'INFO  jepsen.util - 0\t:ok\t:write\t3',
    'INFO  jepsen.util - :nemesis\t:info\t:start\tnil',
    'INFO  jepsen.util - 1\t:invoke\t:cas\t[3 4]',
    'INFO  jepsen.util - 1\t:fail\t:cas\t[3 4]',
    'INFO  jepsen.util - 2\t:invoke\t:read\tnil',
    'INFO  jepsen.util - 2\t:ok\t:read\t3',
  ].join('\n');
}

function shivizOf(scenario: Scenario | undefined): string {
  if (scenario === undefined) return '';
  const { trace } = advance(begin(scenario, protocolOf(scenario)), scenario.duration, 60);
  return [...toShiviz(trace, (id) => trace.kind(id))].join('');
}
