/** The flags of `lightcone test`: Maelstrom's (core.clj), Jepsen's (cli.clj) and our own. */
import {
  LATENCY_DISTRIBUTIONS,
  NEMESIS_NAMES,
  DEFAULT_SETTINGS as USUAL,
} from '../../../analysis/programs/settings.ts';
import { TOPOLOGY_NAMES } from '../../../analysis/programs/workloads/workload.ts';
import type { Command } from '../command.ts';

const NO_SSH = 'has no effect: all nodes run on this computer';

/** Each help text is also the note that the flag gets. */
export const IGNORED_FLAGS: Command['options'] = {
  username: { value: 'USER', help: NO_SSH },
  password: { value: 'WORD', help: NO_SSH },
  'ssh-private-key': { value: 'FILE', help: NO_SSH },
  'strict-host-key-checking': { help: NO_SSH },
  'no-ssh': { help: NO_SSH },
  'leave-db-running': { help: 'has no effect: the nodes always end with the test' },
  'logging-json': { help: 'has no effect: --json prints the result as JSON' },
};

export const FLAGS: Command['options'] = {
  workload: { value: 'NAME', short: 'w', help: `or -w: what the clients ask for (default: ${USUAL.workload})` },
  bin: { value: 'PROGRAM', help: 'an executable, a file or folder of Go, or a .wasm built from Go' },
  'node-count': { value: 'N', help: `the number of nodes (default: ${USUAL.nodeCount})` },
  'time-limit': { value: 'S', help: `seconds of load (default: ${USUAL.timeLimit})` },
  rate: { value: 'N', help: `operations per second, over all clients (default: ${USUAL.rate})` },
  concurrency: { value: 'N', help: 'the number of clients; 2n is two for each node (default: 1n)' },
  latency: { value: 'MS', help: `the mean delay between servers (default: ${USUAL.latency})` },
  'latency-dist': { value: 'NAME', help: `${LATENCY_DISTRIBUTIONS.join(', ')} (default: ${USUAL.latencyDist})` },
  topology: { value: 'NAME', help: `${TOPOLOGY_NAMES.join(', ')} (default: ${USUAL.topology})` },
  nemesis: { value: 'A,B', repeatable: true, help: `random faults: ${NEMESIS_NAMES.join(', ')}` },
  'nemesis-interval': { value: 'S', help: `mean seconds between their changes (default: ${USUAL.nemesisInterval})` },
  availability: { value: 'SHARE', help: 'the share of operations that must succeed: 0 to 1, or total' },
  'consistency-models': { value: 'A,B', help: `for transactions (default: ${USUAL.consistencyModels})` },
  'key-count': { value: 'N', help: 'the number of keys in use at one time' },
  'max-txn-length': { value: 'N', help: 'the most steps in a transaction' },
  'max-writes-per-key': { value: 'N', help: 'the writes after which a key is replaced' },
  'log-stderr': { help: "print the nodes' standard error" },
  'log-net-send': { help: 'print each message when it is sent' },
  'log-net-recv': { help: 'print each message when it arrives' },
  seed: { value: 'N', help: `draws the operations, delays and faults (default: a hard run with seed ${USUAL.seed})` },
  hard: { help: 'choose faults, delays and stale reads that find mistakes, also with --seed' },
  seeds: { value: 'N', help: 'try N seeds, stop at the first failure, and shrink it if it is repeatable' },
  faults: { value: 'TEXT', help: "exact faults instead of --nemesis: '@1s..3s partition n0/n1,n2; @4s..5s crash n1'" },
  out: { value: 'FILE', help: 'write the run as a tape, which the lab can play' },
  open: { help: 'show the run in the lab, and serve it until Ctrl+C' },
  port: { value: 'N', help: 'the port for --open' },
  json: { help: 'print one line of JSON for each run (the default in a pipe)' },
  'test-count': { value: 'N', help: 'the same as --seeds' },
  node: { value: 'NAME', short: 'n', repeatable: true, help: 'or -n: adds a node; the names are always n0, n1, …' },
  nodes: { value: 'A,B', help: 'the same for a list' },
  'nodes-file': { value: 'FILE', help: 'the same for each line of a file' },
  ...IGNORED_FLAGS,
};
