/** What protocol authors import (docs/dev/adding-a-protocol.md). Shared claims are in `core/check`. */

export type {
  Address,
  Fault,
  Json,
  Micros,
  OperationKind,
  ProcessId,
  Range,
  Scenario,
  TrueTime,
} from '../model/scenario.ts';
export { operationText } from '../model/trace/operation-text.ts';
export type { Scan } from '../model/trace/scan.ts';
export type { Trace } from '../model/trace/trace.ts';
export type { EventId, Operation, OperationInput, TraceEvent } from '../model/trace/trace-event.ts';
export { offer, onlyWith, section } from '../rules/listing.ts';
export { fewest, type RuleChanges, rulesOver } from '../rules/rule.ts';
export { changesIn } from './changes/rule-changes.ts';
export { changedRuleIds, NO_CHANGES } from './changes/rule-lines.ts';
export { andThen } from './define/and-then.ts';
export { chart, chartExtension } from './define/chart.ts';
export { defineProtocol, type ProtocolSpec } from './define/define-protocol.ts';
export { cancelTimer, invoke, respond, slewClock, startTimer, step, stepClock, weigh } from './define/effects.ts';
export { broken, notPromised, undecided, upheld } from './define/finding.ts';
export { defineFlaws } from './define/flaws.ts';
export type { Incident } from './define/incident.ts';
export { readFields, readTexts, wholeNumber } from './define/initial.ts';
export { type Cast, kind, livingStates, stateIn, stateOf, statesIn } from './define/kind.ts';
export { countMeasure, harmMeasure, timeMeasure } from './define/measures.ts';
export { type EventsOf, message } from './define/messages.ts';
export { type AtArrival, type AtEvent, type AtStep, narration } from './define/narration.ts';
export { inReach, isCut, tellObstacles, withStatus } from './define/obstacles.ts';
export {
  CLIENT_OPTIONS,
  defineOptions,
  highestOf,
  lowestOf,
  MS,
  type OptionsOf,
  optionsGiven,
  rangeOf,
} from './define/options.ts';
export { allConnected, connectedBothWays } from './define/reach.ts';
export type { FoundMessage, FoundStep, Step, StepsOf } from './define/reader.ts';
export { reasonTable } from './define/reason-table.ts';
export { reducer } from './define/reducer.ts';
export { type ClientState, nextServer, retryingClient } from './define/retrying-client.ts';
export { readRuns } from './define/runs.ts';
export { situationAt } from './define/situation-at.ts';
export {
  durationsOnly,
  independentReplicas,
  isOriginal,
  isServer,
  majorityNeed,
  successions,
  timersOnly,
} from './define/tolerance.ts';
export { vocabularyOf } from './define/vocabulary.ts';
export {
  eventsOfKind,
  longestWait,
  type OperationJob,
  operationJobs,
  operationWork,
  recurringJobs,
} from './define/work.ts';
export type { Claim, Finding, LiveWorld, Monitor, Situation } from './protocol/claims.ts';
export { HELD } from './protocol/claims.ts';
export type { ControlAction, Controls, Press, Setting } from './protocol/controls.ts';
export type { EndedRun, Fact, LanePeriod, RunSoFar, Tone } from './protocol/presentation.ts';
export type { HonestMessage, Prompt } from './protocol/runtime.ts';
export type { Flaw } from './protocol/syntax.ts';
export type {
  FocusSpec,
  MessageQuery,
  Occasion,
  OutcomeTelling,
  Risk,
  Telling,
} from './protocol/telling.ts';
export type { Tolerance } from './protocol/tolerance.ts';
export type { Job, Measure, RunResult, Tally, TextResult, Wait, Work } from './protocol/work.ts';
export type { ProtocolDefinition } from './protocol.ts';
export { draw, drawExponential, drawWithin, hash } from './randomness.ts';
export { type Action, action } from './statechart/actor.ts';
export type { ClockReading, Effect, ProcessInput, Reaction, Snapshot, WithReading } from './statechart/machine.ts';
export type { Flight, ProcessState, World } from './world.ts';
