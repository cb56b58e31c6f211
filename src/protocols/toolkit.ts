/**
 * All that a protocol may import from the rest of the lab (docs/dev/protocol-parts.md). This is the one file that only
 * re-exports. The page's build links past it, so a protocol loads only what it uses.
 */

// Machines, rules, claims and sentences

export type { Ballot } from '../core/language/expression.ts';
export { offer, onlyWith, section } from '../core/rules/listing.ts';
export { compileOverFacts, fewest, type Rule, type RuleChanges, rulesOver, versionOf } from '../core/rules/rule.ts';
export { hasDeparted } from '../core/sim/changes/first-departures.ts';
export { changesIn, isUnchanged } from '../core/sim/changes/rule-changes.ts';
export { changedRuleIds, NO_CHANGES } from '../core/sim/changes/rule-lines.ts';
export { andThen } from '../core/sim/define/and-then.ts';
export { chart, chartExtension } from '../core/sim/define/chart.ts';
export { defineProtocol, type ProtocolSpec } from '../core/sim/define/define-protocol.ts';
export {
  cancelTimer,
  invoke,
  respond,
  sendWithDelay,
  slewClock,
  startTimer,
  step,
  stepClock,
  weigh,
} from '../core/sim/define/effects.ts';
export { type Facts, logField } from '../core/sim/define/facts.ts';
export { broken, notPromised, undecided, upheld } from '../core/sim/define/finding.ts';
export { defineFlaws } from '../core/sim/define/flaws.ts';
export type { Incident } from '../core/sim/define/incident.ts';
export { type FieldReader, readFields, readTexts, wholeNumber } from '../core/sim/define/initial.ts';
export {
  type Cast,
  type Kind,
  kind,
  livingStates,
  type StateAccessors,
  stateIn,
  stateOf,
  statesIn,
} from '../core/sim/define/kind.ts';
export { countMeasure, harmMeasure, timeMeasure } from '../core/sim/define/measures.ts';
export { type EventsOf, message, type Send as SendEffect } from '../core/sim/define/messages.ts';
export { type AtArrival, type AtEvent, type AtStep, narration } from '../core/sim/define/narration.ts';
export { inReach, isCut, tellObstacles, withStatus } from '../core/sim/define/obstacles.ts';
export {
  CLIENT_OPTIONS,
  defaultsOf,
  defineOptions,
  highestOf,
  lowestOf,
  MS,
  type OptionsOf,
  optionsGiven,
  rangeOf,
} from '../core/sim/define/options.ts';
export { allConnected, connectedBothWays } from '../core/sim/define/reach.ts';
export type { FoundMessage, FoundStep, Step, StepsOf } from '../core/sim/define/reader.ts';
export { reasonTable } from '../core/sim/define/reason-table.ts';
export { reducer } from '../core/sim/define/reducer.ts';
export { type ClientState, nextServer, retryingClient } from '../core/sim/define/retrying-client.ts';
export { readRuns } from '../core/sim/define/runs.ts';
export { situationAt } from '../core/sim/define/situation-at.ts';
export { tellGiveUp } from '../core/sim/define/tell.ts';
export {
  durationsOnly,
  independentReplicas,
  isOriginal,
  isServer,
  majorityNeed,
  successions,
  timersOnly,
} from '../core/sim/define/tolerance.ts';
export { vocabularyOf } from '../core/sim/define/vocabulary.ts';
export {
  eventsOfKind,
  longestWait,
  type OperationJob,
  operationJobs,
  operationWork,
  recurringJobs,
} from '../core/sim/define/work.ts';
export { HeldRun, type Waiting } from '../core/sim/engine/held-run.ts';
export { endOf } from '../core/sim/engine/script.ts';
export { advance, begin, type Simulation, worldAt } from '../core/sim/engine/simulation.ts';
export { cutsOneLink, linksCutBy } from '../core/sim/network/links.ts';
export { isTransportStep } from '../core/sim/network/transport/steps.ts';
export {
  type Claim,
  type Finding,
  HELD,
  type LiveWorld,
  type Monitor,
  type Situation,
} from '../core/sim/protocol/claims.ts';
export type { ControlAction, Controls, Press, Setting } from '../core/sim/protocol/controls.ts';
export type {
  EndedRun,
  Fact,
  LanePeriod,
  ProcessDescription,
  RunSoFar,
  Tone,
} from '../core/sim/protocol/presentation.ts';
export type { HonestMessage, Prompt } from '../core/sim/protocol/runtime.ts';
export type { Flaw, OwnOperation } from '../core/sim/protocol/syntax.ts';
export type {
  EventNote,
  FocusSpec,
  MessageQuery,
  Occasion,
  OutcomeTelling,
  Risk,
  Sentence,
  Telling,
} from '../core/sim/protocol/telling.ts';
export type { Tolerance } from '../core/sim/protocol/tolerance.ts';
export type { Job, Measure, RunResult, Tally, TextResult, Wait, Work } from '../core/sim/protocol/work.ts';
export type { ProtocolDefinition } from '../core/sim/protocol.ts';
export { RandomSource } from '../core/sim/random-source.ts';
export { draw, drawExponential, drawWithin, hash } from '../core/sim/randomness.ts';
export { type Action, action, start, transition } from '../core/sim/statechart/actor.ts';
export type {
  ClockReading,
  Effect,
  ProcessEvent,
  ProcessInput,
  Reaction,
  Reducer,
  Snapshot,
  WithReading,
} from '../core/sim/statechart/machine.ts';
export { statechartOf } from '../core/sim/statechart/statechart.ts';
export { strokeWords } from '../core/sim/strokes/stroke-lines.ts';
export type { Flight, ProcessState, World } from '../core/sim/world.ts';

// Scenarios and traces

export type {
  Address,
  Fault,
  Json,
  Micros,
  OperationKind,
  Options,
  ProcessId,
  Range,
  Request,
  Scenario,
  TrueTime,
} from '../core/model/scenario.ts';
export { compare } from '../core/model/trace/causality.ts';
export { faultsOnSend } from '../core/model/trace/fault-hits.ts';
export { Fnv64 } from '../core/model/trace/fnv.ts';
export {
  type ClockKind,
  type ClockValue,
  clockText,
  isStamp,
  type StampDetail,
  stampOf,
} from '../core/model/trace/logical-clock.ts';
export { operationText } from '../core/model/trace/operation-text.ts';
export { type Scan, scanned } from '../core/model/trace/scan.ts';
export { Trace } from '../core/model/trace/trace.ts';
export type { EarlierWrite, EventId, Operation, OperationInput, TraceEvent } from '../core/model/trace/trace-event.ts';
export { formatMicros, readDuration } from '../core/scenario/units.ts';
export { boundedFrom } from '../core/scenario/validate/check-model.ts';

// Data structures, results and wording

export { assert, present, unreachable } from '../core/base/assert.ts';
export { countWhile } from '../core/base/count-while.ts';
export { exp, ln, lnNormalTail, softplus } from '../core/base/elementary.ts';
export { type Box, boxAt, centreOf, clamp, type Point, padded } from '../core/base/geometry.ts';
export { isSame } from '../core/base/is-same.ts';
export { meanOf } from '../core/base/mean.ts';
export { memoize } from '../core/base/memoize.ts';
export { ordersOf } from '../core/base/orders-of.ts';
export { capped } from '../core/base/overflow.ts';
export { own } from '../core/base/own.ts';
export { PersistentMap } from '../core/base/persistent-map.ts';
export { PersistentVector } from '../core/base/persistent-vector.ts';
export type { Pieces } from '../core/base/pieces.ts';
export { Queue } from '../core/base/queue.ts';
export { byRank, compareNames, numberOf } from '../core/base/rank.ts';
export { allOf, fail, ok, type Problem, type Result } from '../core/base/result.ts';
export {
  abridged,
  asSentence,
  capitalized,
  count,
  exactLength,
  inMs,
  joined,
  kebabCase,
  lengthText,
  listOf,
  msText,
  ordinal,
  roundedLength,
  secondsText,
  separated,
  timeText,
} from '../core/base/words.ts';
export type { Writable } from '../core/base/writable.ts';

// Checkers that claims share

export { judgedBeforeFaults } from '../core/check/before-faults.ts';
export { lagsTooFar, rateOf, whileClocksAgree } from '../core/check/clock-premise.ts';
export { completeness } from '../core/check/detection/completeness.ts';
export { mistake } from '../core/check/detection/mistake.ts';
export { answeredAfter, scanRoundTrips, timeoutChoices } from '../core/check/detection/round-trips.ts';
export { heard, trustedAgain } from '../core/check/detection/trusted-again.ts';
export { type Attempt, unlessUnlucky } from '../core/check/luck.ts';
export { linearizabilityMonitor } from '../core/check/monitor.ts';
export { MAX_LOSS_PPM, whileTimely } from '../core/check/timely.ts';
export { codeText } from '../core/check/transactions/anomaly.ts';
export { checkTransactions } from '../core/check/transactions/check-transactions.ts';
export type { IsolationLevel } from '../core/check/transactions/levels.ts';
export type {
  Access,
  Anomaly,
  AnomalyName,
  Transaction,
  VersionOrder,
} from '../core/check/transactions/transaction.ts';

// Reading a run

export { endsOf, fateOf, findMessages, hasArrived, triggeringMessage } from '../story/find-messages.ts';
export { nameOf, withNames } from '../story/names.ts';
export type { Selection, Target } from '../story/view/selection.ts';
export { type Reason, whySilent, whyUnanswered } from '../story/why/holdup.ts';
export { statusChangesOf } from '../story/why/setback.ts';

// Figures

export type { Badge, Inbox, Phase, PhaseReader, Send, Tally as PhaseTally } from '../core/scene/phases.ts';
export type {
  Arc,
  Card,
  Cell,
  Group,
  Pointer,
  RoutingTable,
  Row,
  Scene,
  Span,
  TreeBlock,
} from '../core/scene/scene.ts';
export type { Bar, ElementStyle, Pair, XyChart, XyElement } from '../core/scene/xy-chart.ts';
export {
  type Block,
  type Diagram,
  type DiagramButton,
  type DiagramView,
  LINE,
  paragraph,
} from '../draw/diagram/diagram.ts';
export { type Entry, type TableRow, table } from '../draw/diagram/table.ts';
export { amount, signed } from '../draw/scene/clocks/clock-track.ts';
export { type CoursePoint, courseOf, pointAt } from '../draw/scene/clocks/course.ts';
export { clocksScene } from '../draw/scene/clocks/scene.ts';
export { ANOMALY_TITLES, drawAnomaly } from '../draw/scene/elements/anomaly.ts';
export { drawArrow } from '../draw/scene/elements/arrow.ts';
export { FAULT_WORDS } from '../draw/scene/input/content.ts';
export { isInForce, partitionedLinks } from '../draw/scene/input/partitions.ts';
export { MAX_CELLS, MAX_CHARTS, MAX_ROWS, MAX_TABLES } from '../draw/scene/limits.ts';
export { type ClientOperation, cardsOf, clientCard, colored, firstInMiddle } from '../draw/scene/parts.ts';
export { heightAt } from '../draw/scene/xy-chart/curves.ts';
export {
  isDown,
  messageElements,
  outagesOf,
  scanSince,
  seriesColor,
  tiles,
  timeAxis,
} from '../draw/scene/xy-chart/parts.ts';
export { pageAt, spaced } from '../draw/scene/xy-chart/thinned.ts';
export { path, rect, type Shape, text } from '../draw/shapes.ts';
export { arrangeChart } from '../draw/statechart/draw-statechart.ts';
export { FONTS, fitted, textWidth } from '../draw/text.ts';

// Practice and exams

export {
  choicesOf,
  type ExamAction,
  type ExamChange,
  type ExamKind,
  type ExamModel,
  exam,
  type Possibility,
  type StateTable,
  type TakenStep,
  type ViolatedClaim,
} from '../core/questions/exam.ts';
export {
  decision,
  fieldOf,
  type Given,
  type QuestionKind,
  type Setting as PracticeSetting,
  type Situation as PracticeSituation,
} from '../core/questions/practice.ts';
