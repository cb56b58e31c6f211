/** The part of a protocol that the kernel reads. */
import { fail, ok, type Result } from '../../base/result.ts';
import type { Json, Micros, ProcessId, Range, Scenario } from '../../model/scenario.ts';
import type { Effect, Machine, Snapshot } from '../statechart/machine.ts';
import type { Monitor, Situation } from './claims.ts';
import type { OptionDefinition } from './options.ts';
import type { ProtocolSyntax } from './syntax.ts';

export interface ProtocolRuntime extends Pick<ProtocolSyntax, 'flaws'> {
  readonly machines: { readonly process: Machine; readonly client: Machine };
  /** The machine of one process, if processes differ. Defaults to `machines.process`. */
  machineOf?(process: ProcessId): Machine | undefined;
  readonly options: readonly OptionDefinition[];
  /** Validates one process's `initial` values and converts them to stable storage. */
  parseInitial(values: Readonly<Record<string, Json>>, process: ProcessId): Result<unknown, string>;
  /** Stored fields of a process that follow from the `initial` lines of others, such as a ballot that it has used. */
  impliedStorage?(process: ProcessId, scenario: Scenario): object | undefined;
  /** The part of the state that survives a crash. */
  stable(snapshot: Snapshot): unknown;
  /** The sends of a host whose process crashes in this state. They precede the crash in the trace, and are not retransmitted. */
  sendsAtCrash?(snapshot: Snapshot): readonly Effect[];
  /**
   * The process's current role; the kernel records each change. Must return `before` itself if nothing changed. If
   * omitted, processes record their own `role` steps.
   */
  roleOf?(snapshot: Snapshot, before: RoleDetail | undefined): RoleDetail | undefined;
  /** Actions that only a `trigger` fault can start. Free-form runs consist of them. */
  prompts?(process: ProcessId, processes: readonly ProcessId[]): readonly Prompt[];
  /** If true, every event carries `reading`, a `ClockReading`. */
  readonly readsClock?: boolean;
  /**
   * The payload that a `corrupt` process sends instead; undefined sends nothing. Must be pure (use addressed draws).
   */
  lie?(behaviour: string, message: HonestMessage): Json | undefined;
  /** The sender that a `corrupt` process forges; undefined for its own name. Authenticated links refuse forgeries. */
  impersonate?(behaviour: string, message: HonestMessage): ProcessId | undefined;
  /** A message's delay, if it is not the one that was `drawn` uniformly from its link's `range`. Takes lanes. */
  delayOf?(from: number, to: number, drawn: Micros, range: Range): Micros;
  /** Maps rules of the reliable transport to the ids of the flaws that disable them. */
  readonly transportFlaws?: Partial<Record<'noRetransmission' | 'noDeduplication' | 'acceptUnsigned', string>>;
  /**
   * Total extra work done so far by expensive handlers and claims, in events. Used only to size slices and to space
   * keyframes, so it never affects the trace.
   */
  effort?(): number;
  readonly monitors: readonly Monitor[];
  readonly situations: readonly Situation[];
}

/** The detail of a `role` step: the role and its term, epoch or ballot, e.g. `{ role: "leader", term: 3 }`. */
export type RoleDetail = Readonly<Record<string, Json>>;

/** An action that the user can make a process take at any moment. `trigger` names it like a timer. */
export interface Prompt {
  /** As in `trigger S1 timer=toS2`. */
  readonly name: string;
  /** Button label, e.g. `Send to S2`. */
  readonly title: string;
  /** The receiver, if the action sends a message. Dragging from lane to lane selects the prompt by it. */
  readonly to?: ProcessId;
  /** The delay of that message, if the action's value fixes it. The timing model must allow it. */
  readonly delay?: Micros;
  /** The action stands for a timeout: `verify` may fire it at any moment and counts it against the timeout budget. */
  readonly isTimeout?: boolean;
  /** After an event of the same type at the same instant, the action only adds its message to that event. */
  readonly joins?: boolean;
  /** A related action that a scenario may name, but that no menu or search offers. */
  readonly unlisted?: Prompt;
  /** A value that may follow the name after a colon, as in `timer=payS2:50`. */
  readonly takes?: {
    readonly example: string;
    parse(value: string): Result<Pick<Prompt, 'title' | 'event' | 'delay'>, string>;
  };
  /** The event that the machine receives. */
  readonly event: { readonly type: string; readonly [field: string]: Json };
}

/** The message that a corrupt process would have sent if it were honest. */
export interface HonestMessage {
  readonly seed: number;
  readonly from: ProcessId;
  readonly to: ProcessId;
  /** The message's number on its link, from 1. Use it in draw addresses. */
  readonly number: number;
  readonly type: string;
  readonly payload: Json;
  readonly processes: readonly ProcessId[];
}

export function machineFor(protocol: ProtocolRuntime, process: ProcessId, client: boolean): Machine {
  return client ? protocol.machines.client : (protocol.machineOf?.(process) ?? protocol.machines.process);
}

/** The prompts of a process. Clients have none: only operations drive them. */
export function promptsOf(
  protocol: Pick<ProtocolRuntime, 'prompts'>,
  process: ProcessId,
  processes: readonly ProcessId[],
): readonly Prompt[] {
  return processes.includes(process) ? (protocol.prompts?.(process, processes) ?? []) : [];
}

export function withUnlisted(prompts: readonly Prompt[]): readonly Prompt[] {
  return [...prompts, ...prompts.flatMap(({ unlisted }) => unlisted ?? [])];
}

/** The prompt that a trigger names, with its value if it has one: `payS2:50`. Fails if the prompt refuses the value. */
export function parsePrompt(listed: readonly Prompt[], name: string): Result<Prompt | undefined, string> {
  const prompts = withUnlisted(listed);
  const exact = prompts.find((one) => one.name === name);
  if (exact !== undefined) return ok(exact);
  const prompt = prompts.find((one) => name.startsWith(`${one.name}:`));
  if (prompt?.takes === undefined) return ok(undefined);
  const filled = prompt.takes.parse(name.slice(prompt.name.length + 1));
  return filled.ok
    ? ok({ ...prompt, ...filled.value, name })
    : fail(`${filled.error}, as in ${prompt.name}:${prompt.takes.example}`);
}

/** `parsePrompt` for a scenario that is known to be valid. */
export function promptNamed(prompts: readonly Prompt[], name: string): Prompt | undefined {
  const parsed = parsePrompt(prompts, name);
  return parsed.ok ? parsed.value : undefined;
}
