/** `verify.ts MODEL [plain]`: searches one model to a fixed depth, and prints its states and the processor time as JSON. */
import { readFileSync } from 'node:fs';
import { Search } from '../../src/analysis/verify/search.ts';
import { present } from '../../src/core/base/assert.ts';
import { parseText } from '../../src/core/scenario/text/text.ts';
import { loadFor } from '../../src/protocols/load-for.ts';
import { loaded, protocolOf } from '../../src/protocols/loading.ts';
import { plainSearch } from './plain-search.ts';

const MODELS: Readonly<Record<string, { text: string; timeouts: number; depth: number }>> = {
  'built-in Paxos': {
    text: 'consensus processes=P1,P2,A1,A2,A3 clients=2\n@0s C1 write x=a\n@0s C2 write x=b',
    timeouts: 1,
    depth: 14,
  },
  'Paxos as code': { text: readFileSync('scripts/bench/paxos.scenario', 'utf8'), timeouts: 3, depth: 13 },
  'gossip as code': {
    text: readFileSync('src/app/document/catalog/templates/gossip.scenario', 'utf8'),
    timeouts: 8,
    depth: 7,
  },
  '2PC as code': { text: readFileSync('scripts/bench/two-phase-commit.scenario', 'utf8'), timeouts: 17, depth: 17 },
};

const [name = '', method] = process.argv.slice(2);
const { text, timeouts, depth } = present(MODELS[name], 'model');
await loadFor(text);
const parsed = parseText(text, loaded);
const scenario = present(parsed.ok ? parsed.value : undefined, 'scenario');
const protocol = present(protocolOf(scenario), 'protocol');

function verify(): number {
  const limits = { timeouts, depth, crashes: 0, losses: 0, duplicates: 0, states: Number.POSITIVE_INFINITY };
  const search = new Search(scenario, protocol, undefined, limits);
  if (search.advance(Number.POSITIVE_INFINITY) !== undefined) throw new Error(`${name} breaks a claim`);
  return search.progress.states;
}

const start = process.cpuUsage();
const states =
  method === 'plain' ? plainSearch(text.split('\n---\n')[1] ?? '', scenario.processes, timeouts, depth) : verify();
const { user, system } = process.cpuUsage(start);
process.stdout.write(`${JSON.stringify({ states, seconds: (user + system) / 1e6 })}\n`);
