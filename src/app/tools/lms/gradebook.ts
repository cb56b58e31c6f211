/** The interface for reporting lesson results to a host page. SCORM and SPLICE implement it. */

export interface Report {
  /** From 0 to 1. */
  readonly score: number;
  readonly finished: boolean;
  /** Plain data that the host returns on the learner's next visit. */
  readonly state: unknown;
}

/** The host's record of one learner. */
export interface Gradebook {
  /** Call this only after `onState`. An earlier report would overwrite a record that we have not read. */
  readonly report: (report: Report) => void;
  /** Saves what `close` saves, but stays open. */
  readonly suspend?: () => void;
  readonly close: () => void;
}

/** `review`: the LMS records no results. `failed`: it rejected the last report. */
export type Connection = 'waiting' | 'connected' | 'review' | 'failed' | 'unreachable';

export interface Listener {
  /**
   * Called at most once, with the state that was last reported; undefined: the learner has none yet. Only an LMS tells
   * the learner's id.
   */
  readonly onState: (state: unknown, learner?: string) => void;
  readonly onConnection: (connection: Connection) => void;
}
