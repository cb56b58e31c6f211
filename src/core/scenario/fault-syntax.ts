/** The target and fields of each kind of fault. Both the text and the JSON form are driven by this table. */
import type { FaultKind } from '../model/scenario.ts';
import type { FieldKind } from './text/fields.ts';

export interface FaultSyntax {
  readonly target: 'link' | 'groups' | 'process' | 'message' | 'nothing';
  /** Whether the fault accepts `until`. */
  readonly lasting: boolean;
  readonly fields: Readonly<Record<string, FieldKind>>;
}

/** The settings of a `trigger` that only change how a sheet looks. */
export const STROKE_FIELDS = { label: 'word', dashed: 'boolean' } as const;

export const FAULT_SYNTAX: Readonly<Record<FaultKind, FaultSyntax>> = {
  cut: { target: 'link', lasting: true, fields: {} },
  partition: { target: 'groups', lasting: true, fields: {} },
  isolate: { target: 'process', lasting: true, fields: {} },
  degrade: {
    target: 'link',
    lasting: true,
    fields: { loss: 'probability', duplicate: 'probability', delay: 'durations' },
  },
  drop: { target: 'message', lasting: false, fields: { copy: 'integer' } },
  duplicate: { target: 'message', lasting: false, fields: {} },
  delay: { target: 'message', lasting: false, fields: { by: 'duration', copy: 'integer' } },
  pause: { target: 'process', lasting: true, fields: {} },
  slow: { target: 'process', lasting: true, fields: { by: 'duration' } },
  crash: { target: 'process', lasting: true, fields: {} },
  restart: { target: 'process', lasting: false, fields: {} },
  wipe: { target: 'process', lasting: false, fields: {} },
  skew: { target: 'process', lasting: false, fields: { by: 'duration' } },
  drift: { target: 'process', lasting: true, fields: { ppm: 'integer' } },
  corrupt: { target: 'process', lasting: true, fields: { behaviour: 'word' } },
  trigger: { target: 'process', lasting: false, fields: { timer: 'word', nth: 'integer', ...STROKE_FIELDS } },
  snooze: { target: 'process', lasting: true, fields: {} },
  hold: { target: 'nothing', lasting: true, fields: {} },
  deliver: { target: 'message', lasting: false, fields: { keep: 'boolean' } },
  lose: { target: 'message', lasting: false, fields: { keep: 'boolean' } },
};

/** The fields of the header line. The tables below cover `network`, `model` and options. */
export const HEADER_FIELDS: Readonly<Record<string, FieldKind>> = {
  processes: 'cast',
  clients: 'integer',
  seed: 'integer',
  duration: 'duration',
};
export const NETWORK_FIELDS: Readonly<Record<string, FieldKind>> = {
  delay: 'durations',
  tail: 'duration',
  loss: 'probability',
  duplicate: 'probability',
  fifo: 'boolean',
  transport: 'word',
};
export const MODEL_FIELDS: Readonly<Record<string, FieldKind>> = {
  timing: 'word',
  process: 'word',
  gst: 'duration',
  service: 'duration',
  serviceTimes: 'word',
  queue: 'integer',
  arrivals: 'word',
};
/** By `OptionDefinition.kind`. */
export const OPTION_FIELDS = {
  duration: 'duration',
  durations: 'durations',
  integer: 'integer',
  number: 'number',
  numbers: 'numbers',
  text: 'word',
  boolean: 'boolean',
  choice: 'word',
} as const satisfies Readonly<Record<string, FieldKind>>;

/** The settings that say when a line begins and ends, after those of its kind. */
export const WHEN_FIELDS: Readonly<Record<string, FieldKind>> = {
  after: 'duration',
  for: 'duration',
  ends: 'word',
  afterEvent: 'integer',
};

/** The faults that take a kind of message as well as an address. */
export const FILTERING: readonly FaultKind[] = ['drop', 'duplicate', 'delay'];

export const MARK_FIELDS = { at: 'word', on: 'word', view: 'word', text: 'word' } as const;
export const PLOT_FIELDS = { measure: 'word', beside: 'word', seeds: 'integer' } as const;
