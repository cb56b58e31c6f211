// Benchmarks of the core. They use the public commands, so they also run in earlier commits.
import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, writeFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';

const SCENARIO_FILE = resolve('node_modules/.cache/lightcone/bench/input.scenario');

const RUNS = {
  Raft: 'raft duration=60s\n@100ms..60s every=100ms C1 write x',
  Paxos: 'consensus duration=60s\n@100ms..60s every=100ms C1 write x',
  'chain replication': 'chain duration=60s\n@100ms..60s every=50ms C1 write x',
};

/** The comparison with a plain event loop runs only in the current checkout. */
export function deliveries({ folder, isCurrent }) {
  const figures = {};
  for (const [name, text] of Object.entries(RUNS)) {
    const result = runCommand(folder, 'simulate', text, '--bench', '--repeat', '5');
    figures[`deliveries a second, ${name}`] = result.deliveriesPerSecond;
    if (!isCurrent) continue;
    const ratios = jsonOutput('.', 'node', ['scripts/run.mjs', 'scripts/bench/deliveries.ts', text]);
    figures[`${name}: speed against a logging loop`] = ratios.logging;
    figures[`${name}: speed against a bare loop`] = ratios.bare;
  }
  return figures;
}

/** The searches of `verify.ts` run only in the current checkout, each in a new process, so that all pay for warming up. */
export function verify({ folder, isCurrent }) {
  const budget = ['--timeouts', '2', '--crashes', '1', '--states', '200000', '--workers', '1'];
  const { statesPerSecond } = runCommand(folder, 'verify', 'raft processes=3 clients=0', ...budget);
  const figures = { 'verify, states a second on one worker, Raft': statesPerSecond };
  const search = (...args) => jsonOutput('.', 'node', ['scripts/run.mjs', 'scripts/bench/verify.ts', ...args]);
  for (const model of isCurrent ? ['built-in Paxos', 'Paxos as code', 'gossip as code', '2PC as code'] : []) {
    const { states, seconds } = search(model);
    figures[`${model}: states`] = states;
    figures[`${model}: states a CPU second, verify`] = states / seconds;
    if (!model.endsWith('as code')) continue;
    const plain = search(model, 'plain');
    if (plain.states !== states)
      throw new Error(`${model}: the plain search has ${plain.states} states, not ${states}`);
    figures[`${model}: states a CPU second, plain search`] = states / plain.seconds;
  }
  return figures;
}

/** Only in the current checkout. */
export function checkers({ isCurrent }) {
  return isCurrent ? jsonOutput('.', 'node', ['scripts/bench/checkers.ts']) : {};
}

/** Only in the current checkout. */
export function maps({ isCurrent }) {
  return isCurrent ? jsonOutput('.', 'node', ['scripts/run.mjs', 'scripts/bench/maps.ts']) : {};
}

/** Only in the current checkout. */
export function diagram({ isCurrent }) {
  return isCurrent ? jsonOutput('.', 'node', ['scripts/run.mjs', 'scripts/bench/diagram.ts']) : {};
}

/** Only in the current checkout. */
export function logs({ isCurrent }) {
  return isCurrent ? jsonOutput('.', 'node', ['scripts/bench/plain-logs.ts']) : {};
}

/** Only in the current checkout. */
export function staged({ isCurrent }) {
  return isCurrent ? jsonOutput('.', 'node', ['scripts/run.mjs', 'scripts/bench/staged.ts']) : {};
}

/** Only in the current checkout. It lists each mistake on stderr. */
export function breaking({ isCurrent }) {
  return isCurrent ? jsonOutput('.', 'node', ['scripts/run.mjs', 'scripts/bench/breaking.ts'], 'inherit') : {};
}

/** Another checkout gets a copy of the script and of its bugs, so that both answer the same questions. */
export function finding({ folder, isCurrent }) {
  for (const path of isCurrent ? [] : ['scripts/bench/finding.ts', 'tests/analysis/explore/scenarios'])
    cpSync(path, resolve(folder, path), { recursive: true });
  return jsonOutput(folder, 'node', ['scripts/run.mjs', 'scripts/bench/finding.ts'], 'inherit');
}

/** Only in the current checkout, and only with Go. Each challenge has a new process, so that both pay for warming up. */
export function programs({ isCurrent }) {
  if (!isCurrent) return {};
  if (spawnSync('go', ['version']).status !== 0) {
    process.stderr.write('programs: skipped, because Go is not installed\n');
    return {};
  }
  const challenge = (name) => jsonOutput('.', 'node', ['scripts/bench/programs.ts', name]);
  return { ...challenge('3c'), ...challenge('3e') };
}

function runCommand(folder, command, scenario, ...flags) {
  mkdirSync(dirname(SCENARIO_FILE), { recursive: true });
  writeFileSync(SCENARIO_FILE, scenario);
  return jsonOutput(folder, 'npm', ['run', '-s', command, '--', SCENARIO_FILE, ...flags]);
}

/** The exit code is ignored: `verify` exits with 4 when its budget ends the search. */
export function jsonOutput(cwd, program, args, errors = 'pipe') {
  const { stdout, stderr } = spawnSync(program, args, { cwd, encoding: 'utf8', stdio: ['pipe', 'pipe', errors] });
  if (!stdout) throw new Error(`${args.join(' ')} printed nothing in ${cwd}: ${stderr}`);
  return JSON.parse(stdout);
}
