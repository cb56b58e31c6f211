/** A program broke Maelstrom's protocol or stopped running. That ends the test without a verdict. */

export const MISTAKE_KINDS = [
  'not-json',
  'not-a-message',
  'wrong-src',
  'wrong-dest',
  'no-in-reply-to',
  'no-init-ok',
  'no-setup-ok',
  'not-flushed',
  'bad-answer',
  'exit',
  'loop',
  'flood',
  'memory',
] as const;

export interface Mistake {
  readonly kind: (typeof MISTAKE_KINDS)[number];
  readonly node: string;
  /** In µs. */
  readonly at: number;
  /** A sentence without its subject and full stop, to follow the node's name: `did not answer "init" in 10 s`. */
  readonly detail: string;
  /** The offending output, abridged. */
  readonly line?: string | undefined;
  /** The node's last lines of standard error. */
  readonly log: readonly string[];
}

export type Complaint = Pick<Mistake, 'kind' | 'detail' | 'line'>;
