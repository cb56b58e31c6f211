/** One start of a node's program: gives it input, wakes it, and sends what it prints. */
import type { TrueTime } from '../../../core/model/scenario.ts';
import type { Program } from '../program.ts';
import { typeOf } from '../runtime.ts';
import { isClient } from '../settings.ts';
import { type Message, readMessage } from './message.ts';
import type { Recorder } from './recorder.ts';

export interface NodeContext {
  readonly recorder: Recorder;
  readonly processes: ReadonlySet<string>;
  log(node: string, lines: readonly string[]): void;
}

export class LiveNode {
  private readonly id: string;
  private readonly program: Program;
  private readonly context: NodeContext;
  /** The types of the setup's requests that have not arrived yet, `init` first. */
  private readonly awaited: string[];
  /** Messages that wait for the setup: all for `init`, and those of clients for the rest of it too. */
  private readonly early: Message[] = [];
  private wakeAt: TrueTime | undefined;

  constructor(id: string, program: Program, setup: readonly string[], context: NodeContext) {
    this.awaited = [...setup];
    this.id = id;
    this.program = program;
    this.context = context;
  }

  get isWaitingForInit(): boolean {
    return this.awaited[0] === 'init';
  }

  receive(message: Message): void {
    const [next] = this.awaited;
    if (next !== undefined && typeOf(message.body) === next) {
      if (this.isWaitingForInit) this.step(undefined);
      this.awaited.shift();
      this.step(message.line);
      for (const waiting of this.early.splice(0)) this.receive(waiting);
    } else if (this.isWaitingForInit || (next !== undefined && isClient(message.src))) this.early.push(message);
    else this.step(message.line);
  }

  wake(at: TrueTime | undefined): void {
    this.wakeAt = at;
    this.updateTimer();
  }

  /** Call it when the node's status has changed. */
  updateTimer(): void {
    const { recorder } = this.context;
    if (this.wakeAt === undefined || recorder.kernel.statusOf(this.id) !== 'up') recorder.cancelTimer(this.id);
    else recorder.setTimer(this.id, Math.max(this.wakeAt, recorder.now + 1), () => this.step(undefined));
  }

  private step(input: string | undefined): void {
    const { recorder, processes } = this.context;
    if (recorder.end !== undefined) return;
    const { lines, log, wakeAt, ended } = this.program.step(recorder.now, input);
    this.context.log(this.id, log);
    for (const line of lines) {
      const message = readMessage(line, processes);
      if (!message.ok) return recorder.blame(this.id, message.error);
      recorder.send(this.id, message.value);
    }
    if (ended !== undefined) recorder.blame(this.id, ended);
    if (input === undefined || wakeAt !== this.wakeAt) this.wake(wakeAt);
  }
}
