/**
 * Defines a process with phases: an XState statechart whose delays, guards and actions are plain functions of state and
 * event. The compiler checks that each transition uses only functions that accept its event.
 */

import type { Micros } from '../../model/scenario.ts';
import { type Action, action, createMachine, query } from '../statechart/actor.ts';
import type { Chart, Reaction, WithReading } from '../statechart/machine.ts';
import { type ChartExtension, extend } from './extend-chart.ts';
import { type Create, restore } from './restore.ts';

/** `state` is a phantom field, used only for type inference. */
export type ChartOf<State> = Chart & { readonly state?: State };

type Rules<State, Result> = Readonly<Record<string, (state: State, event: never) => Result>>;
type Typed = { readonly type: string };
type OneOrMany<One> = One | readonly One[];

/** The names of the rules that accept `Event`, or any string while the rules are still being inferred. */
type Accepting<Named, Event> = string extends keyof Named
  ? string
  : { [Name in keyof Named]: Named[Name] extends (state: never, event: Event) => unknown ? Name : never }[keyof Named];

/**
 * The event type for timers, entry actions and eventless transitions: only the clock reading, if the protocol has one.
 * The initial state has no entering event; `create` gets that reading.
 */
type CommonEvent<Event> = [Event] extends [WithReading] ? WithReading : object;

interface Transition<State, Event, Guards, Actions> {
  readonly guard?: Accepting<Guards, Event>;
  readonly target?: string;
  readonly reenter?: boolean;
  readonly actions?: OneOrMany<Accepting<Actions, Event> | Action<State>>;
}

/** As in XState. The first transition whose guard holds is taken. */
interface StateNode<State, Event extends Typed, Delay extends string, Guards, Actions> {
  readonly type?: 'parallel';
  readonly initial?: string;
  readonly states?: Readonly<Record<string, StateNode<State, Event, Delay, Guards, Actions>>>;
  readonly entry?: OneOrMany<Accepting<Actions, CommonEvent<Event>> | Action<State>>;
  readonly always?: OneOrMany<Transition<State, CommonEvent<Event>, Guards, Actions>>;
  readonly after?: {
    readonly [Name in Delay]?: string | OneOrMany<Transition<State, CommonEvent<Event>, Guards, Actions>>;
  };
  readonly on?: {
    readonly [One in Event as One['type']]?: string | OneOrMany<Transition<State, One, Guards, Actions>>;
  };
}

interface ChartSpec<State, Event extends Typed, Delay extends string, Guards, Actions>
  extends StateNode<State, Event, NoInfer<Delay>, NoInfer<Guards>, NoInfer<Actions>> {
  readonly id: string;
  /** In the process's local time. */
  readonly delays?: Readonly<Record<Delay, (state: State, event: CommonEvent<Event>) => Micros>>;
  readonly guards: Guards;
  readonly actions: Actions;
  readonly extensions?: readonly ChartExtension[];
}

/**
 * Call it as `chart<State, Event>(create)({ … })`. It is curried so that the first types are explicit and the rest
 * inferred.
 */
export function chart<State extends object, Event extends Typed>(create: Create<State>) {
  return <Delay extends string, Guards extends Rules<State, boolean>, Actions extends Rules<State, Reaction<State>>>({
    extensions = [],
    ...spec
  }: ChartSpec<State, Event, Delay, Guards, Actions>): ChartOf<State> => {
    const { delays, guards, actions, ...root } = extensions.reduce<typeof spec>(extend, spec);
    const named = {
      delays: mapRules(delays ?? {}, query),
      guards: mapRules(guards, query),
      actions: mapRules(actions, action),
    };
    const context = ({ input }: { readonly input: never }) => restore(create, input);
    // The types above are stricter than XState's own.
    return createMachine({ ...root, context } as never, named as never) as never;
  };
}

/**
 * An optional part of an algorithm, for a chart's `extensions`: further top-level states, and transitions that are tried
 * before the chart's own and those of earlier extensions. Its guards say when it applies. It uses the chart's delays.
 */
export function chartExtension<State extends object, Event extends Typed>(id: string) {
  return <Guards extends Rules<State, boolean>, Actions extends Rules<State, Reaction<State>>>(spec: {
    readonly guards: Guards;
    readonly actions: Actions;
    readonly states: Readonly<
      Record<
        string,
        Pick<StateNode<State, Event, string, NoInfer<Guards>, NoInfer<Actions>>, 'always' | 'after' | 'on'>
      >
    >;
  }): ChartExtension => ({ id, ...spec });
}

function mapRules(rules: object, make: (rule: () => never) => unknown): object {
  return Object.fromEntries(Object.entries(rules).map(([name, rule]) => [name, make(rule)]));
}
