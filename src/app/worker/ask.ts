/** Asks workers about a run (`questions.ts`). They stay for the next question, with their code warm and the run computed. */
import type { Simulation } from '../../core/sim/engine/simulation.ts';
import { schedule } from '../../scheduling/scheduler.ts';
import { type CallWorker, connectWorker } from '../../scheduling/worker.ts';
import { catalog } from '../../strings/catalog.ts';
import type { PartialAnswer } from './answer-questions.ts';
import type { QuestionApi } from './question-worker.ts';
import type { AnswerTo, InputOf, Question } from './questions.ts';
import { startWorker } from './start-worker.ts';

export interface AskOptions<Answer> {
  readonly signal: AbortSignal;
  readonly onPartial?: (partial: Answer) => void;
}

interface Helper {
  readonly call: CallWorker<QuestionApi>;
  readonly started: Promise<void>;
  /** The listener of each open question. */
  readonly open: Map<number, (partial: unknown) => void>;
}

/** Each has its own copy of the run. */
const MAX_WORKERS = 4;

const helpers: Helper[] = [];
let lastId = 0;

/** Rejects with the signal's reason. */
export async function ask<Name extends Question>(
  run: Simulation,
  name: Name,
  input: InputOf<Name>,
  { signal, onPartial = () => {} }: AskOptions<AnswerTo<Name>>,
): Promise<AnswerTo<Name>> {
  try {
    return await askWorker(run, name, input, { signal, onPartial });
  } catch {
    signal.throwIfAborted();
    // A sandboxed frame may not start workers, and their files may be out of reach. A bug fails here again.
    const { QUESTIONS } = await import('./questions.ts');
    return schedule(QUESTIONS[name](run, input, onPartial), { signal });
  }
}

/** The worker answers with `QUESTIONS[name]`, which gives the casts their type. */
async function askWorker<Name extends Question>(
  { scenario }: Simulation,
  name: Name,
  input: InputOf<Name>,
  { signal, onPartial }: Required<AskOptions<AnswerTo<Name>>>,
): Promise<AnswerTo<Name>> {
  const { call, started, open } = leastBusy();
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
    return answer as AnswerTo<Name>;
  } finally {
    open.delete(id);
  }
}

/** One core is left to the page. */
function leastBusy(): Helper {
  const [best] = helpers.toSorted((a, b) => a.open.size - b.open.size);
  const isFull = helpers.length >= Math.min((navigator.hardwareConcurrency || 1) - 1, MAX_WORKERS);
  if (best !== undefined && (best.open.size === 0 || isFull)) return best;
  const open: Helper['open'] = new Map();
  const call = connectWorker<QuestionApi, PartialAnswer>(startWorker('question'), {
    onProgress: ({ id, partial }) => open.get(id)?.(partial),
  });
  const translations = catalog && { language: catalog.language, texts: catalog.texts, translated: catalog.translated };
  const helper = { call, open, started: call((api) => api.start(translations)) };
  helpers.push(helper);
  return helper;
}
