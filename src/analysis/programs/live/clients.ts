/** The clients of a test: the load, a time for recovery, and the final reads. */

import { abridged } from '../../../core/base/words.ts';
import type { Micros, TrueTime } from '../../../core/model/scenario.ts';
import type { Span } from '../nemesis-steps.ts';
import { pick, randomSequence } from '../random.ts';
import { typeOf } from '../runtime.ts';
import { clientsOf, loadLengthOf, type TestSettings } from '../settings.ts';
import {
  type Body,
  type Memory,
  type Random,
  type Task,
  type TestOperation,
  TIMEOUT,
  type Workload,
} from '../workloads/workload.ts';
import { WORKLOADS } from '../workloads/workloads.ts';
import { type Answer, type Calls, REQUEST_TIMEOUT } from './calls.ts';
import type { Recorder } from './recorder.ts';

const RECOVERY: Micros = 10_000_000;
/** No final operation starts later than this after the first. */
const FINAL_TIME: Micros = 10_000_000;
const MAX_ERROR_LENGTH = 500;

export type Phase = 'setup' | 'load' | 'recovery' | 'final';

type Completion = Pick<TestOperation, 'f' | 'value' | 'status' | 'result'>;

interface Client {
  readonly id: string;
  readonly index: number;
  readonly node: string;
  memory: Memory;
  isBusy: boolean;
}

export class Clients {
  phase: Phase = 'setup';
  /** The load so far. */
  readonly tasks: Task[] = [];
  private readonly settings: TestSettings;
  private readonly recorder: Recorder;
  private readonly calls: Calls;
  private readonly workload: Workload;
  private readonly clients: readonly Client[];
  private readonly nextTask: (client: number) => Task;
  private readonly random: Random;
  private loadEnd: TrueTime;
  private faultsEnd: TrueTime = 0;
  /** The load goes on as soon as an operation ends. */
  private isBlocked = false;

  constructor(settings: TestSettings, recorder: Recorder, calls: Calls) {
    this.settings = settings;
    this.recorder = recorder;
    this.calls = calls;
    this.workload = WORKLOADS[settings.workload];
    this.clients = clientsOf(settings).map((id, index) => ({
      id,
      index,
      node: `n${index % settings.nodeCount}`,
      memory: {},
      isBusy: false,
    }));
    this.nextTask = this.workload.load(settings, randomSequence(settings.seed, 'load'));
    this.random = randomSequence(settings.seed, 'clients');
    this.loadEnd = loadLengthOf(settings);
  }

  /** When the run ends if no request times out. */
  get expectedEnd(): TrueTime {
    return this.workload.finalTask === undefined ? this.loadEnd : Math.max(this.loadEnd, this.faultsEnd) + RECOVERY;
  }

  /** The share of the load's time that has passed. */
  get progress(): number {
    if (this.phase !== 'load') return this.phase === 'setup' ? 0 : 1;
    return 1 - Math.max(this.loadEnd - this.recorder.now, 0) / Math.max(loadLengthOf(this.settings), 1);
  }

  /** Of the load, at its pace so far. */
  get operationsLeft(): number {
    return ((this.tasks.length + 1) * (1 - this.progress)) / this.progress;
  }

  start(load: Span, faultsEnd: TrueTime): void {
    this.phase = 'load';
    this.loadEnd = load.until;
    this.faultsEnd = faultsEnd;
    this.continueAt(this.settings.rate > 0 ? load.at : load.until);
  }

  private continueAt(at: TrueTime): void {
    this.isBlocked = false;
    this.recorder.setTimer('load', Math.min(at, this.loadEnd), () => this.continueLoad());
  }

  /** Jepsen's `stagger`: a random free client starts an operation, and the next follows within twice the mean gap. */
  private continueLoad(): void {
    const { recorder } = this;
    const free = this.clients.filter(({ isBusy }) => !isBusy);
    const isOver = recorder.now >= this.loadEnd;
    if (isOver && free.length === this.clients.length) return this.recover();
    const client = isOver || free.length === 0 ? undefined : pick(free, this.random);
    this.isBlocked = client === undefined;
    if (client === undefined) return;
    const task = this.nextTask(client.index);
    this.tasks.push(task);
    this.continueAt(recorder.now + (this.random() * 2_000_000) / this.settings.rate);
    client.isBusy = true;
    this.perform(client, task, () => {
      client.isBusy = false;
      if (this.isBlocked) this.continueAt(recorder.now);
    });
  }

  private recover(): void {
    const { recorder } = this;
    if (this.workload.finalTask === undefined) return recorder.finish();
    this.phase = 'recovery';
    recorder.setTimer('load', Math.max(recorder.now, this.faultsEnd) + RECOVERY, () => {
      this.phase = 'final';
      for (const client of this.clients) client.isBusy = true;
      for (const client of this.clients) this.continueFinal(client, undefined, recorder.now + FINAL_TIME);
    });
  }

  private continueFinal(client: Client, previous: Completion | undefined, deadline: TrueTime): void {
    const { recorder } = this;
    const next = this.workload.finalTask?.(previous, this.tasks);
    const at = recorder.now + (next?.delay ?? 0);
    const timeout = this.settings.hard ? this.workload.finalTimeout : undefined;
    const onEnd = (completion: Completion): void => {
      const waited = timeout !== undefined && completion.status === 'ok' ? recorder.now - at : 0;
      this.continueFinal(client, completion, deadline + waited);
    };
    if (next !== undefined && at < deadline)
      return recorder.setTimer(client.id, at, () => this.perform(client, next.task, onEnd, timeout));
    client.isBusy = false;
    if (!this.clients.some(({ isBusy }) => isBusy)) recorder.setTimer('load', recorder.now, () => recorder.finish());
  }

  private perform(client: Client, task: Task, onEnd: (completion: Completion) => void, patience?: Micros): void {
    const { recorder } = this;
    const { id, node } = client;
    const timeout = patience ?? this.workload.timeout?.(this.settings.latency * 1000) ?? REQUEST_TIMEOUT;
    const proceed = (answers: readonly Body[], request: Body, last: Answer | undefined): void => {
      const move = this.workload.move(task, answers, client.memory);
      if (move.kind === 'request') {
        const { body } = move;
        const next = (answer: Answer | undefined) => proceed([...answers, answer?.body ?? TIMEOUT], body, answer);
        this.calls.start({ client: id, node, body, timeout, onEnd: next });
      } else if (move.kind === 'malformed') {
        const detail = `gave a malformed answer to "${typeOf(request)}": ${move.why}`;
        recorder.blame(last?.sender ?? node, { kind: 'bad-answer', detail, line: last?.line });
      } else {
        const { status, result, error } = move;
        client.memory = move.memory;
        recorder.record(id, ['return', status, result, error === undefined ? null : abridged(error, MAX_ERROR_LENGTH)]);
        onEnd({ ...task, status, result });
      }
    };
    recorder.record(id, ['invoke', node, task.f, task.value, this.phase === 'final']);
    proceed([], {}, undefined);
  }
}
