/** A user's program as a test sees it, on the virtual clock or in real time. Lines have no line break at their end. */

/** What a program did until it became idle. */
export interface Output {
  /** Complete lines of standard output. */
  readonly lines: readonly string[];
  /** Complete lines of standard error. */
  readonly log: readonly string[];
  /** When to step it again without input, µs. It replaces the earlier time; undefined waits for input. */
  readonly wakeAt?: number | undefined;
  readonly ended?: Ending | undefined;
}

/** Why a program cannot go on. */
export interface Ending {
  /** `exit`: it ended or crashed. `loop`: it never became idle. `flood`, `memory`: it exceeded a bound. */
  readonly kind: 'exit' | 'loop' | 'flood' | 'memory';
  /** A sentence without its subject and full stop, to follow the node's name: `ended with exit code 2`. */
  readonly detail: string;
}

/** One node on the virtual clock. It only runs forwards. */
export interface Program {
  /** `now` is in µs from the start of the run. The first step has no line, and starts the program. */
  step(now: number, line?: string): Output;
}

/** Called at each start of a node, with a different seed each time. */
export type StartProgram = (node: string, seed: number) => Program;

/** The nodes of a run in real time. Their output goes to `RealTimeRun.output`. */
export interface Processes {
  /** Called at the beginning, and again after `kill`. */
  start(node: string): void;
  write(node: string, line: string): void;
  /** Nothing more of this process may be reported, not even its end. */
  kill(node: string): void;
  pause(node: string): void;
  resume(node: string): void;
}
