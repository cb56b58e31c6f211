/** Explains a program's mistake to its author, on the command line and on the page. */
import { unreachable } from '../../core/base/assert.ts';
import { count, timeText } from '../../core/base/words.ts';
import { endOf } from '../../core/sim/engine/script.ts';
import type { Mistake } from './mistake.ts';
import type { TestResult } from './result.ts';
import { nodesOf } from './settings.ts';
import type { Tape } from './tape.ts';

/** Every field may contain the program's own text. */
export interface Explanation {
  readonly node: string;
  readonly sentence: string;
  readonly advice: string;
  /** The offending output. */
  readonly line?: string | undefined;
  /** The node's last lines of standard error. */
  readonly log: readonly string[];
}

const LOG_LINES = 10;
const FLUSH = 'End each message with a newline and flush standard output (in Python: print(…, flush=True)).';
const FLOOD =
  'Look for a loop that prints or retries without waiting, or for nodes that pass a message back and forth.';
const STACK_TRACE = /^(?:panic: |fatal error: |Traceback |thread .* panicked|Exception in |\w*Error\b)/;

/** The run's mistake, or else a node whose behaviour is suspect although it breaks no rule. */
export function explain(result: TestResult): Explanation | undefined {
  if (result.mistake !== undefined) return explainMistake(result.mistake);
  const isAtLimit = result.tape.stopped !== undefined && result.judgement.verdict !== 'violated';
  const suspect = isAtLimit ? explainTraffic(result) : explainSilence(result);
  if (suspect === undefined) return undefined;
  const log = result.tape.log.filter(({ node }) => node === suspect.node).slice(-LOG_LINES);
  return { ...suspect, log: log.map(({ text }) => text) };
}

export function explainMistake(mistake: Mistake): Explanation {
  const { node, detail, line, log } = mistake;
  // The first line of a stack trace usually has the cause.
  const trace = log.findIndex((text) => STACK_TRACE.test(text));
  const shown = Math.max(LOG_LINES, trace < 0 ? 0 : log.length - trace);
  return { node, sentence: `${node} ${detail}.`, advice: adviceFor(mistake), line, log: log.slice(-shown) };
}

function adviceFor({ kind, detail, line, log }: Mistake): string {
  switch (kind) {
    case 'not-json':
      return adviceForText(line?.trim() ?? '');
    case 'not-a-message':
      return 'A message is one object with "src", "dest" and "body". Print debug output to standard error.';
    case 'wrong-src':
      return 'Use the "node_id" of the "init" message as "src", and send nothing before "init" arrives.';
    case 'wrong-dest':
      return 'A reply goes to the "src" of its request. The names of the nodes are in "node_ids" of the "init" message.';
    case 'no-in-reply-to':
      return 'Copy the "msg_id" of the request to "in_reply_to" in the body of the reply, as a number.';
    case 'no-init-ok':
    case 'no-setup-ok': {
      const type = kind === 'no-init-ok' ? 'init_ok' : 'topology_ok';
      const reply = `Send "${type}" with the request's "src" as "dest", and its "msg_id" as "in_reply_to".`;
      return line === undefined ? `${reply} ${FLUSH}` : reply;
    }
    case 'not-flushed':
      return `${FLUSH} Read the input one line at a time.`;
    case 'bad-answer':
      if (detail.includes('2^53')) return 'Use a counter, or a time in microseconds. Maelstrom has no such limit.';
      return 'Compare the reply with the specification of the workload.';
    case 'exit':
      return adviceForExit(detail, log);
    case 'loop':
      return 'Look for an endless loop, or one that polls without sleeping, such as a select with a default case in Go.';
    case 'flood':
      return FLOOD;
    case 'memory':
      return 'Look for a list, a map or a number of goroutines that grows without end.';
    default:
      return unreachable(kind);
  }
}

function adviceForExit(detail: string, log: readonly string[]): string {
  if (detail.includes('real time')) return 'Build it with "go build", and name the executable after --bin.';
  if (detail.includes('recursion')) return 'Look for a function that calls itself without end.';
  if (log.some((text) => /no handler for/i.test(text)))
    return 'It received a type of message that it has no handler for. Add the handler, or check the workload after -w.';
  if (log.some((text) => /no such file|cannot find module|unable to access jarfile/i.test(text)))
    return 'A file seems to be missing. Nodes run in an empty temporary folder, so relative paths do not work.';
  if (log.some((text) => STACK_TRACE.test(text))) return 'It crashed. Its standard error shows the cause.';
  return 'A node must keep running, and reading its input, until the test ends.';
}

function adviceForText(line: string): string {
  if (line === '') return 'End each message with exactly one newline.';
  if (line === '{')
    return 'This looks like pretty-printed JSON. Print each message on a single line, without indentation.';
  if (/^\{\s*'/.test(line))
    return 'JSON needs double quotes. In Python, print json.dumps(message), not the dictionary.';
  if (/^\{".*\}\s*\{"/.test(line))
    return 'Two messages share this line. Write each one together with its newline, under a lock if there are threads.';
  return 'Standard output is only for messages, one on each line. Print debug output to standard error.';
}

type Suspect = Omit<Explanation, 'log'>;

/** The operations at the end of the run that the node left unanswered, unless a fault stopped it. */
export function unansweredBy(node: string, { history, tape }: TestResult): TestResult['history'] {
  const own = history.filter((operation) => operation.node === node);
  const unanswered = own.slice(own.findLastIndex(({ error }) => error !== 'timeout') + 1);
  const wasDown = faultsDuring(unanswered, tape).some((fault) => 'process' in fault && fault.process === node);
  return wasDown ? [] : unanswered;
}

/** The faults that were not over when the last of the operations began. */
function faultsDuring(operations: TestResult['history'], { faults }: Tape): Tape['faults'] {
  return faults.filter((fault) => (endOf(fault) ?? fault.at) >= (operations.at(-1)?.invokeAt ?? 0));
}

function explainSilence(result: TestResult): Suspect | undefined {
  for (const node of nodesOf(result.tape.settings)) {
    const unanswered = unansweredBy(node, result);
    const [first] = unanswered;
    // A correct node may have to wait for the end of a partition.
    if (first === undefined || faultsDuring(unanswered, result.tape).length > 0) continue;
    return {
      node,
      sentence: `${node} answered no client from ${timeText(first.invokeAt)} on: ${count(unanswered.length, 'operation')} timed out, starting with "${first.f}".`,
      advice: 'Look for a missing reply or flush, a wrong "dest" or "in_reply_to", a deadlock, or an endless loop.',
    };
  }
  return undefined;
}

/** A node that sends more than this for each operation is not just busy. */
const FLOOD_MESSAGES_PER_OPERATION = 100;

function explainTraffic({ tape, history }: TestResult): Suspect | undefined {
  const sent = new Map<string, number>();
  for (const [, process, , , actions] of tape.turns) sent.set(process, (sent.get(process) ?? 0) + actions.length);
  const node = nodesOf(tape.settings).reduce((a, b) => ((sent.get(b) ?? 0) > (sent.get(a) ?? 0) ? b : a));
  const messages = sent.get(node) ?? 0;
  if (messages <= FLOOD_MESSAGES_PER_OPERATION * (history.length + 1)) return undefined;
  const sentence = `${node} flooded the network with ${messages} messages for ${count(history.length, 'operation')}.`;
  return { node, sentence, advice: FLOOD };
}
