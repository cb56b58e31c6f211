/** Standard input, output and error: lines for the host, bytes for the program. */
import { Writer } from './binary.ts';
import { decoder, encoder } from './engine.ts';
import { Stop } from './guest.ts';
import { MAX_STEP_OUTPUT_BYTES, MAX_STEP_OUTPUT_LINES, MIB } from './limits.ts';

const NEWLINE = 10;

export class InputStream {
  private readonly chunks: Uint8Array[] = [];
  unreadBytes = 0;

  add(line: string): void {
    const chunk = encoder.encode(`${line}\n`);
    this.chunks.push(chunk);
    this.unreadBytes += chunk.length;
  }

  /** Returns the number of bytes, or undefined if none is waiting. */
  readInto(buffer: Uint8Array): number | undefined {
    const chunk = this.chunks[0];
    if (chunk === undefined) return undefined;
    const count = Math.min(chunk.length, buffer.length);
    buffer.set(chunk.subarray(0, count));
    if (count === chunk.length) this.chunks.shift();
    else this.chunks[0] = chunk.subarray(count);
    this.unreadBytes -= count;
    return count;
  }
}

export class OutputStream {
  private readonly name: string;
  private readonly partial = new Writer();
  private lines: string[] = [];
  private written = 0;

  constructor(name: string) {
    this.name = name;
  }

  /** The bytes of the unfinished line. */
  get heldBytes(): number {
    return this.partial.length;
  }

  write(bytes: Uint8Array): void {
    this.written += bytes.length;
    if (this.written > MAX_STEP_OUTPUT_BYTES) throw this.flood(`${MAX_STEP_OUTPUT_BYTES / MIB} MiB`);
    let from = 0;
    for (let to = bytes.indexOf(NEWLINE); to >= 0; to = bytes.indexOf(NEWLINE, from)) {
      if (this.lines.length === MAX_STEP_OUTPUT_LINES) throw this.flood(`${MAX_STEP_OUTPUT_LINES} lines`);
      const line = bytes.subarray(from, to);
      this.lines.push(decoder.decode(this.partial.length === 0 ? line : this.partial.add(line).take()));
      from = to + 1;
    }
    if (from < bytes.length) this.partial.add(bytes.subarray(from));
  }

  finishLine(): void {
    if (this.partial.length > 0) this.lines.push(decoder.decode(this.partial.take()));
  }

  /** The complete lines since the last call. */
  take(): readonly string[] {
    const { lines } = this;
    this.lines = [];
    this.written = this.partial.length;
    return lines;
  }

  private flood(amount: string): Stop {
    return new Stop('flood', `wrote more than ${amount} to ${this.name} at once`);
  }
}

export class Streams {
  readonly stdin = new InputStream();
  readonly stdout = new OutputStream('standard output');
  readonly stderr = new OutputStream('standard error');
}
