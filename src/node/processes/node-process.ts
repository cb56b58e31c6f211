/** One node's process in real time: turns its pipes into lines, and bounds what it can make us store. */
import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { MAX_LINE_CHARACTERS } from '../../analysis/programs/limits.ts';
import type { Complaint } from '../../analysis/programs/mistake.ts';
import type { Ending, Output } from '../../analysis/programs/program.ts';
import { abridged } from '../../core/base/words.ts';
import type { Child } from './piped-child.ts';
import { busyTicks } from './process-table.ts';

/** A node floods when it has printed `burst` lines more than its input and the passing time account for. */
const FLOOD_LINES = { burst: 100_000, perInput: 200, perSecond: 5000 } as const;
const MAX_UNREAD_CHARACTERS = 64_000_000;
/** A longer line of standard error is passed on in pieces. */
const MAX_LOG_LINE_CHARACTERS = 100_000;
/** More standard error than this, from a node that no longer answers, is a flood. */
const MAX_SILENT_LOG_CHARACTERS = 4_000_000;
/** A little less than the clients' timeout, µs. */
const SILENCE = 4_000_000;
/** How long to wait for the rest of the output of a process that ends. */
const DRAIN_MS = 2000;
const BUSY_TICKS = 10;
const MAX_SAMPLES = 200;
const SAMPLE_INTERVAL_MS = 50;

export class NodeProcess {
  readonly child: Child;
  private readonly clock: () => number;
  private report: (output: Output) => void;
  private readonly closed: Promise<unknown>;
  /** The text after the last newline. */
  private readonly partial = { stdout: '', stderr: '' };
  private readonly excess = { lines: 0, at: 0 };
  /** Since the first input that no line of output has followed. */
  private silence: { readonly since: number; logged: number } | undefined;

  /** `clock` gives µs. */
  constructor(child: Child, clock: () => number, report: (output: Output) => void) {
    this.child = child;
    this.clock = clock;
    this.report = report;
    this.closed = Promise.allSettled([once(child.stdout, 'close'), once(child.stderr, 'close')]);
    child.on('error', (error: NodeJS.ErrnoException) => this.end('exit', startProblem(error)));
    child.once('exit', async (code, signal) => {
      await this.drained();
      this.end('exit', signal === null ? `ended with exit code ${code}` : `was ended by the signal ${signal}`);
    });
    // A write fails if the process has ended, and that is reported above.
    child.stdin.on('error', () => {});
    child.stdout.setEncoding('utf8').on('data', (text: string) => this.readMessages(text));
    child.stderr.setEncoding('utf8').on('data', (text: string) => this.readLog(text));
  }

  write(line: string): void {
    this.silence ??= { since: this.clock(), logged: 0 };
    this.excess.lines -= FLOOD_LINES.perInput;
    if (this.child.stdin.writableLength <= MAX_UNREAD_CHARACTERS) this.child.stdin.write(`${line}\n`);
    else queueMicrotask(() => this.end('loop', `left ${MAX_UNREAD_CHARACTERS / 1_000_000} MB of its input unread`));
  }

  /** Nothing is reported after this. */
  disconnect(): void {
    this.flushLog();
    this.report = () => {};
    for (const stream of [this.child.stdin, this.child.stdout, this.child.stderr]) stream.destroy();
  }

  /** After the run: why the process has printed no message for seconds, if that is so and the cause can be seen. */
  async diagnose(): Promise<Complaint | undefined> {
    if (this.silence === undefined || this.clock() - this.silence.since < SILENCE) return undefined;
    const line = abridged(this.partial.stdout);
    if (line !== '') return { kind: 'not-flushed', detail: 'printed text without a newline at its end', line };
    if (this.silence.logged > MAX_SILENT_LOG_CHARACTERS)
      return { kind: 'flood', detail: 'floods standard error and does not answer' };
    if (await this.isBusy()) return { kind: 'loop', detail: 'keeps the processor busy and does not answer' };
    const late = await this.outputAtEndOfInput();
    if (!late?.includes('in_reply_to')) return undefined;
    return { kind: 'not-flushed', detail: 'held back its reply until its input was closed', line: abridged(late) };
  }

  /** It must really compute without a break: on a loaded machine, an idle process may wait long for the processor. */
  private async isBusy(): Promise<boolean> {
    let first: number | undefined;
    for (let sample = 0; sample < MAX_SAMPLES; sample++) {
      const ticks = this.child.pid === undefined ? undefined : busyTicks(this.child.pid);
      if (ticks === undefined) return false;
      first ??= ticks;
      if (ticks - first >= BUSY_TICKS) return true;
      await sleep(SAMPLE_INTERVAL_MS);
    }
    return false;
  }

  /** Most programs end with their input, and flush their buffers when they do. */
  private async outputAtEndOfInput(): Promise<string | undefined> {
    let first: string | undefined;
    this.flushLog();
    this.report = ({ lines }) => {
      first ??= lines[0];
    };
    this.child.stdin.end();
    await this.drained();
    return first ?? this.partial.stdout;
  }

  private drained(): Promise<unknown> {
    return Promise.race([this.closed, sleep(DRAIN_MS, undefined, { ref: false })]);
  }

  private readMessages(text: string): void {
    const lines = this.split('stdout', text);
    const now = this.clock();
    const allowed = ((now - this.excess.at) / 1_000_000) * FLOOD_LINES.perSecond;
    this.excess.lines = Math.max(this.excess.lines + lines.length - allowed, 0);
    this.excess.at = now;
    if (lines.length > 0) this.silence = undefined;
    this.report({ lines, log: [] });
    if (this.excess.lines > FLOOD_LINES.burst)
      this.end('flood', `flooded standard output with more than ${FLOOD_LINES.burst} lines`);
    if (this.partial.stdout.length > MAX_LINE_CHARACTERS)
      this.end('flood', `flooded standard output with a line of more than ${MAX_LINE_CHARACTERS} characters`);
  }

  private readLog(text: string): void {
    if (this.silence !== undefined) this.silence.logged += text.length;
    this.report({ lines: [], log: this.split('stderr', text) });
    if (this.partial.stderr.length > MAX_LOG_LINE_CHARACTERS) this.flushLog();
  }

  private flushLog(): void {
    if (this.partial.stderr !== '') this.readLog('\n');
  }

  private split(stream: 'stdout' | 'stderr', text: string): readonly string[] {
    const lines = text.split('\n');
    lines[0] = this.partial[stream] + lines[0];
    this.partial[stream] = lines.pop() ?? '';
    return lines.map((line) => (line.endsWith('\r') ? line.slice(0, -1) : line));
  }

  private end(kind: Ending['kind'], detail: string): void {
    this.report({ lines: [], log: [], ended: { kind, detail } });
    this.silence = undefined;
    this.disconnect();
  }
}

export function startProblem({ code, message }: NodeJS.ErrnoException): string {
  const isForeign = code === 'ENOENT' || code === 'ENOEXEC';
  return `could not be started (${code ?? message})${isForeign ? ': it may be built for another system' : ''}`;
}
