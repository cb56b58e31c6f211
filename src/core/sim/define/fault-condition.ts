/** The condition of a row in a `reasonTable`: which fault it is, what it hits, and what follows. */
import type { FaultKind, ProcessId, Scenario } from '../../model/scenario.ts';
import type { Incident } from './incident.ts';
import type { DetailOf, MessageSpecs, StepSpecs } from './messages.ts';
import { eventsOfKind } from './work.ts';

const GROUPS = {
  /** Faults that cut one process off from all others. */
  silence: ['crash', 'pause', 'isolate'],
  /** These faults match `loss` only if they actually hit a message. */
  loss: ['drop', 'lose', 'cut', 'partition', 'isolate', 'crash'],
  clock: ['skew', 'drift'],
} as const satisfies Record<string, readonly FaultKind[]>;

type Kind = FaultKind | keyof typeof GROUPS;

/** Such as `suspect.leader`. */
type Field<Steps extends StepSpecs> = {
  [Name in keyof Steps & string]: `${Name}.${keyof DetailOf<Steps[Name]> & string}`;
}[keyof Steps & string];

/** The condition holds if all the fields that are set hold. */
export interface Condition<Messages extends MessageSpecs = MessageSpecs, Steps extends StepSpecs = StepSpecs> {
  /** A `duplicate` counts only if the copy arrives. */
  readonly on?: Kind | readonly Kind[];
  /** The fault fires this timer. */
  readonly timer?: string;
  /** The process that the fault targets. A number is an index into the servers. */
  readonly process?: ProcessId | number | ((process: ProcessId, scenario: Scenario) => boolean);
  /** How many messages the fault hits. */
  readonly hits?: 'none' | 'one' | 'some';
  /** The fault hits at least one message, and all messages that it hits have one of these types. */
  readonly types?: readonly (keyof Messages & string)[];
  /** At least one message that the fault hits still arrives. */
  readonly arrives?: true;
  /** A message that the fault hits, or the request that this message answers, is sent again. */
  readonly isRepeated?: true;
  /** The fault's process restarts afterwards. */
  readonly restarts?: true;
  /** The fault's process receives a message at the instant the fault ends. */
  readonly resumes?: true;
  /** The fault's process takes this step afterwards. */
  readonly does?: keyof Steps & string;
  /** A later step names the fault's process in this field. `notNamedBy` means that no later step does. */
  readonly namedBy?: Field<Steps>;
  readonly notNamedBy?: Field<Steps>;
  /** Some process takes this step afterwards. */
  readonly followedBy?: keyof Steps & string;
  readonly notFollowedBy?: readonly (keyof Steps & string)[];
  readonly flaw?: string;
  /** The condition is false if the scenario has one of these flaws. They are among the flaws listed in `despite`. */
  readonly unless?: readonly string[] | 'any flaw';
}

export function holds(when: Condition, run: Incident): boolean {
  const { scenario, process, until, later } = run;
  const { flaws } = scenario;
  const ifGiven = <Value>(value: Value | undefined, test: (value: Value) => boolean) =>
    value === undefined || test(value);
  return (
    ifGiven(when.on, (kinds) => [kinds].flat().some((kind) => isOfKind(kind, run))) &&
    ifGiven(when.timer, (timer) => fires(timer, run)) &&
    ifGiven(when.process, (wanted) => isProcess(wanted, run)) &&
    ifGiven(when.hits, (wanted) => matchesHitCount(wanted, run.hit().length)) &&
    ifGiven(when.types, (types) => hitsOnly(types, run)) &&
    ifGiven(when.flaw, (flaw) => flaws.includes(flaw)) &&
    ifGiven(when.unless, (ids) => !flaws.some((id) => ids === 'any flaw' || ids.includes(id))) &&
    ifGiven(when.arrives, () => run.arrivals.length > 0) &&
    ifGiven(when.isRepeated, () => isRepeated(run)) &&
    ifGiven(when.restarts, () => run.restart !== undefined) &&
    ifGiven(when.resumes, () => run.received().some(({ to, at }) => to === process && at === until)) &&
    ifGiven(when.does, (name) => later(name, process).length > 0) &&
    ifGiven(when.namedBy, (field) => isNamedBy(field, run)) &&
    ifGiven(when.notNamedBy, (field) => !isNamedBy(field, run)) &&
    ifGiven(when.followedBy, (name) => later(name).length > 0) &&
    ifGiven(when.notFollowedBy, (names) => names.every((name) => later(name).length === 0))
  );
}

function isProcess(wanted: Condition['process'], { process, scenario }: Incident): boolean {
  if (typeof wanted === 'function') return process !== '' && wanted(process, scenario);
  return process === (typeof wanted === 'number' ? scenario.processes[wanted] : wanted);
}

function isRepeated({ hit, sent, received, trace }: Incident): boolean {
  const [sends, arrivals] = [sent(), received()];
  return hit().some((one) => {
    const request = arrivals.find(({ id, from }) => id === trace.cause(one.id) && from === one.to);
    return sends.some(
      ({ id, type, from, to }) =>
        id > one.id && [one, request].some((old) => old?.type === type && old.from === from && old.to === to),
    );
  });
}

function isNamedBy(field: string, { process, later }: Incident): boolean {
  const [name = '', key = ''] = field.split('.');
  return later(name).some(({ detail }) => [detail[key]].flat().includes(process));
}

function isOfKind(kind: Kind, { fault, send, arrivals }: Incident): boolean {
  if (kind === 'silence' || kind === 'loss' || kind === 'clock')
    return GROUPS[kind].some((one) => one === fault.kind) && (kind !== 'loss' || send >= 0);
  return (
    kind === fault.kind && (kind !== 'duplicate' || new Set(arrivals.map((one) => one.send)).size < arrivals.length)
  );
}

function fires(timer: string, { fault, trace, process, at }: Incident): boolean {
  return (
    fault.kind === 'trigger' &&
    fault.timer === timer &&
    eventsOfKind(trace, 'timer').some(
      (id) => trace.at(id) === at && trace.word(id) === timer && trace.lanes[trace.lane(id)] === process,
    )
  );
}

function matchesHitCount(wanted: 'none' | 'one' | 'some', count: number): boolean {
  return wanted === 'some' ? count > 0 : count === (wanted === 'one' ? 1 : 0);
}

export function hitsOnly(types: readonly string[], { hit }: Incident): boolean {
  return hit().length > 0 && hit().every(({ type }) => types.includes(type));
}
