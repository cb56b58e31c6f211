/** Asks workers about a run (`questions.ts`). They stay for the next question, with their code warm and the run computed. */
import type { Simulation } from '../../../core/sim/engine/simulation.ts';
import { schedule } from '../../../scheduling/scheduler.ts';
import { type CallWorker, connectWorker } from '../../../scheduling/worker.ts';
import { catalog } from '../../../strings/catalog.ts';
import { startWorker } from '../../base/workers/start-worker.ts';
import type { PartialAnswer } from './answer-questions.ts';
import type { QuestionApi } from './question-worker.ts';
import type { AnswerTo, InputOf, Question } from './questions.ts';

export interface AskOptions<Answer> {
  readonly signal: AbortSignal;
  readonly onPartial?: (partial: Answer) => void;
}

interface Helper {
  readonly stop: AbortController;
  readonly call: CallWorker<QuestionApi>;
  readonly started: Promise<void>;
  /** The listener of each open question. */
  readonly open: Map<number, (partial: unknown) => void>;
}

/** Each has its own copy of the run. */
const MAX_WORKERS = 4;
/** After so many failures in a row, no worker starts for `RETRY_MS`: a drag would start one for each move. */
const MAX_FAILURES = 3;
const RETRY_MS = 30_000;

const helpers = new Set<Helper>();
let failures = 0;
let failedAt = 0;
let lastId = 0;

/** Rejects with the signal's reason. */
export async function ask<Name extends Question>(
  run: Simulation,
  name: Name,
  input: InputOf<Name>,
  { signal, onPartial = () => {} }: AskOptions<AnswerTo<Name>>,
): Promise<AnswerTo<Name>> {
  try {
    const helper = leastBusy();
    if (helper !== undefined) return await askWorker(helper, run, name, input, { signal, onPartial });
  } catch {
    // A sandboxed frame may not start workers, and their files may be out of reach. A bug fails again below.
  }
  signal.throwIfAborted();
  const { QUESTIONS } = await import('./questions.ts');
  return schedule(QUESTIONS[name](run, input, onPartial), { signal });
}

/** The worker answers with `QUESTIONS[name]`, which gives the casts their type. */
async function askWorker<Name extends Question>(
  helper: Helper,
  { scenario }: Simulation,
  name: Name,
  input: InputOf<Name>,
  { signal, onPartial }: Required<AskOptions<AnswerTo<Name>>>,
): Promise<AnswerTo<Name>> {
  const { stop, call, started, open } = helper;
  lastId += 1;
  const id = lastId;
  const cancel = () => {
    // If the worker has failed, the question's own call says so.
    if (open.delete(id)) call((api) => api.cancel(id)).catch(() => {});
  };
  open.set(id, (partial) => onPartial(partial as AnswerTo<Name>));
  signal.addEventListener('abort', cancel);
  try {
    await started;
    signal.throwIfAborted();
    const answer = await call((api) => api.answer({ id, scenario, name, input }));
    signal.throwIfAborted();
    failures = 0;
    return answer as AnswerTo<Name>;
  } catch (error) {
    if (!signal.aborted) retire(helper, error);
    throw error;
  } finally {
    signal.removeEventListener('abort', cancel);
    open.delete(id);
    if (open.size === 0 && !helpers.has(helper)) stop.abort();
  }
}

/** It gets no more questions, even if it still runs: a worker never retries a module that failed to load. */
function retire(helper: Helper, cause: unknown): void {
  if (!helpers.delete(helper)) return;
  console.warn('A worker failed and will be replaced.', cause);
  failures += 1;
  failedAt = Date.now();
}

/** One core is left to the page. undefined: there is no worker, and none may start yet. */
function leastBusy(): Helper | undefined {
  const [best] = [...helpers].sort((a, b) => a.open.size - b.open.size);
  const isFull = helpers.size >= Math.min((navigator.hardwareConcurrency || 1) - 1, MAX_WORKERS);
  if (best !== undefined && (best.open.size === 0 || isFull)) return best;
  return failures >= MAX_FAILURES && Date.now() < failedAt + RETRY_MS ? best : startHelper();
}

function startHelper(): Helper {
  const worker = startWorker('question');
  const stop = new AbortController();
  const open: Helper['open'] = new Map();
  const call = connectWorker<QuestionApi, PartialAnswer>(worker, {
    signal: stop.signal,
    onProgress: ({ id, partial }) => open.get(id)?.(partial),
  });
  const translations = catalog && { language: catalog.language, texts: catalog.texts, translated: catalog.translated };
  const helper = { stop, call, open, started: call((api) => api.start(translations)) };
  worker.addEventListener('error', ({ message }) => retire(helper, message));
  helpers.add(helper);
  return helper;
}
