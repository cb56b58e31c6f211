/** How a protocol tells its runs: a sentence for an event, the messages behind it, and the outcome (docs/dev/moments.md). */

import type { Words } from '#say';
import type { Value } from '../../language/expression.ts';
import type { Fault, ProcessId, Scenario, TrueTime } from '../../model/scenario.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { EventId, TraceEvent } from '../../model/trace/trace-event.ts';
import type { Facts, Rule, RuleUse } from '../../rules/rule.ts';
import type { World } from '../world.ts';

/**
 * - `detail`: shown when the playhead stands there, but Next does not stop for it.
 * - `turn`: a step that a teacher would stop at.
 * - `key`: the idea of the protocol at work.
 * - `harm`: something that a user would call a failure, whether or not a claim forbids it.
 */
export type Weight = 'detail' | 'turn' | 'key' | 'harm';

/** What a text needs in order to be true when a user has changed a rule (docs/dev/rules.md). */
export interface Assuming {
  /** The text is withheld once one of these rules has decided otherwise than the original, anywhere in the run. */
  readonly assumes?: readonly Rule[] | undefined;
  /** What happens, without the reason. It takes the place of a withheld text, and must be true under any rules. */
  readonly plain?: Words | undefined;
}

/** Texts name processes by id. The page replaces each id with its name. */
export interface Sentence extends Assuming {
  /**
   * What happened and why it matters, in one or two short sentences, written with `say`. One phrase each may be
   * tagged with `<now>`, `<settled>` and `<fault>`. It takes the colour of its marks in the picture: blue, green or rust.
   */
  readonly text: Words;
  /** Two to four words for the strip. */
  readonly title?: Words | undefined;
  readonly focus?: FocusSpec | undefined;
}

export interface Telling extends Sentence {
  /** The rule that the sentence rests on. The picture shows its deciding comparison in this step, or else its last departure. */
  readonly rule?: Rule | undefined;
  /** A sentence also assumes the decisions of its own step, and those that it asks for, except for these rules. */
  readonly despite?: readonly Rule[] | undefined;
  /** Why the process refuses, stops, suspects or times out, in about ten words. It is the second line of its row in the history. */
  readonly why?: Words | undefined;
  /** The indices of the faults that `why` gives as the cause. */
  readonly blames?: readonly number[] | undefined;
  /** Defaults to `turn`. */
  readonly weight?: Weight | undefined;
  /** For a fault's event: the sentence that stays when several faults share the instant, and the lab lists them. */
  readonly consequence?: Words | undefined;
  /** For another event: whether `text` already tells this fault of the same instant. The lab tells the others first. */
  readonly covers?: ((fault: Fault) => boolean) | undefined;
}

/** A rule with its facts and its result, at an event. */
export interface Decision<Given = Facts, Result = Value> extends RuleUse<Given, Result> {
  readonly process: ProcessId;
  /** The first event of its step at that process, such as the arrival of a message. */
  readonly event: EventId;
  /** The original rule would give another result. */
  readonly departs: boolean;
}

/** An event to tell, with the evidence that a sentence may rest on. The functions replay, so call them late. */
export interface Occasion {
  readonly event: TraceEvent;
  /** The event's process; empty for an event without one, such as a fault. */
  readonly who: ProcessId;
  readonly scenario: Scenario;
  /** The run has no flaw, and no changed rule has decided otherwise than the original. */
  readonly isOriginal: boolean;
  /** It ends with the event. */
  readonly past: Trace;
  /** Just after the event's instant; or after its step, if the process overtakes the event within the instant. */
  world(): World;
  /** How the rule last decided in this step, or in that of an earlier event; undefined if it was not asked there. */
  decided<Given, Result>(rule: Rule<Given, Result>, event?: EventId): Decision<Given, Result> | undefined;
  /** The latest recent decision, at any process or at this one, that a flaw has turned. This step's count too. */
  departed<Given, Result>(rule: Rule<Given, Result>, process?: ProcessId): Decision<Given, Result> | undefined;
}

/** How a run ends. `allowed`: something bad happened that no claim forbids. `open`: the run does not show. */
export type Result = 'fine' | 'allowed' | 'broken' | 'open';

/** The end of a run in the user's terms. It must be true of every run, so compute it from the state. */
export interface OutcomeTelling extends Sentence {
  /**
   * `allowed`: damage other than undone work, which the account reports. `open`: the run shows nothing yet. `fine`: neither.
   * Unless it is `allowed`, `text` is shown only if all work is done.
   */
  readonly result: Exclude<Result, 'broken'>;
  /** What holds although work is undone: "No update is lost." Defaults to "No claim is broken." */
  readonly safe?: Words | undefined;
  /** The picture at the end is the one to show first, as with a chart. */
  readonly isKey?: boolean | undefined;
  /** With `fine`, the run was only lucky, and is not green. With `allowed`, this is what allows the damage. */
  readonly risk?: Risk | undefined;
  /** The settings make the run's flaws harmless, so a good end is no luck. */
  readonly toleratesFlaws?: boolean | undefined;
}

/** The run's settings or faults give up the promise that its topic is about (docs/dev/protocol-parts.md). */
export interface Risk {
  /** One sentence with the setting and what can happen: "R + W = 3 is not more than N = 3, so a read can miss a write." */
  readonly text: Words;
  /** The id of the claim or situation that a search for an unlucky run looks for. By default, any safety claim. */
  readonly damage?: string | undefined;
}

/** Corrects the default focus, which is the chain of messages that led to the event, and the messages that it sends. */
export interface FocusSpec {
  /** How many messages of the chain are drawn, counted back from the event. Routine ones are then drawn too. */
  readonly chain?: number | undefined;
  /** false leaves out the messages that the event sends. */
  readonly effects?: boolean | undefined;
  /** With `effects: false`: the timeline has room for them, and the sentence speaks of them. */
  readonly effectsOnTimeline?: boolean | undefined;
  /** A quorum: messages that have arrived. `to` defaults to the event's process. */
  readonly counted?: MessageQuery | undefined;
  /**
   * An absence: messages that have not arrived. `to` defaults to the event's process. A sender in `from` that has sent
   * none is drawn as silent, with `words` such as "no heartbeat".
   */
  readonly missing?: (MessageQuery & { readonly words?: string | undefined }) | undefined;
  /** Other messages that the sentence speaks of. Each query is one numbered step. */
  readonly also?: readonly MessageQuery[] | undefined;
  /** One more step, of messages that are known by their send events. They may be of any age. */
  readonly sends?: readonly EventId[] | undefined;
  /** Messages that are drawn thin and grey, without a number. */
  readonly context?: readonly MessageQuery[] | undefined;
  /** Messages of the focus that are green or rust, like the phrases of the same name. The others are blue. */
  readonly settled?: MessageQuery | undefined;
  readonly fault?: MessageQuery | undefined;
  /** Labels of rows that the timeline shows on every lane. It finds those that change or hold a value of the sentence by itself. */
  readonly rows?: readonly string[] | undefined;
  /** Words at single events of the timeline. */
  readonly notes?: readonly EventNote[] | undefined;
  /** The type of the key message. Defaults to the missing one, else the one that has just arrived, else the last. */
  readonly key?: string | undefined;
}

export interface EventNote {
  readonly event: EventId;
  readonly words: string;
  readonly tone: 'now' | 'settled' | 'fault';
}

/** Selects the latest matching message on each link. */
export interface MessageQuery {
  readonly type: string | readonly string[];
  readonly from?: ProcessId | readonly ProcessId[] | undefined;
  readonly to?: ProcessId | readonly ProcessId[] | undefined;
  /** The earliest time of sending. */
  readonly since?: TrueTime | undefined;
  /** The latest time of sending. */
  readonly until?: TrueTime | undefined;
  /** Gets the payload of a message of that type. */
  where?(payload: never, from: ProcessId, to: ProcessId): boolean;
}
