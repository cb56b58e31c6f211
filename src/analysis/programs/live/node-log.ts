/** A node's standard error. A log that exceeds its budget keeps its beginning and its end. */
import { abridged, count } from '../../../core/base/words.ts';
import type { LogLine } from '../tape.ts';

/** Enough for a panic with its stack trace. */
const LAST_LINES = 40;
const MAX_LINE_LENGTH = 500;
/** What a line costs on the tape besides its text, in characters. */
const LINE_OVERHEAD = 40;

export class NodeLog {
  private readonly head: LogLine[] = [];
  private readonly tail: LogLine[] = [];
  private omitted = 0;
  private budget: number;

  constructor(characters: number) {
    this.budget = characters;
  }

  add(line: LogLine): void {
    this.budget -= Math.min(line.text.length, MAX_LINE_LENGTH) + LINE_OVERHEAD;
    if (this.budget >= 0) this.head.push(shortened(line));
    else if (this.tail.push(line) > LAST_LINES) {
      this.tail.shift();
      this.omitted += 1;
    }
  }

  lines(): readonly LogLine[] {
    const [next] = this.tail;
    const gap =
      next !== undefined && this.omitted > 0 ? [{ ...next, text: `[${count(this.omitted, 'line')} omitted]` }] : [];
    return [...this.head, ...gap, ...this.tail.map(shortened)];
  }

  lastLines(): readonly string[] {
    return this.lines()
      .slice(-LAST_LINES)
      .map(({ text }) => text);
  }
}

function shortened(line: LogLine): LogLine {
  return { ...line, text: abridged(line.text, MAX_LINE_LENGTH) };
}
