/** Labels and accessible names for faults. */

import * as strings from '#strings/faults.ts';
import { unreachable } from '../../core/base/assert.ts';
import { own } from '../../core/base/own.ts';
import { exactLength, lengthText, timeText } from '../../core/base/words.ts';
import type { Fault, ProcessOrAll } from '../../core/model/scenario.ts';
import type { ProtocolDefinition } from '../../core/sim/protocol.ts';
import { startingAt } from '../../core/sim/staging/lines.ts';
import { hasBegun, plannedTimeOf } from '../../core/sim/staging/written.ts';
import { withLabels } from '../message-labels.ts';
import { type NamedRun, withNames } from '../names.ts';
import { type PromptTitle, promptTitles } from '../prompt-titles.ts';
import { isLasting } from './fault-kinds.ts';
import { type Labelling, stagedLabel } from './staged-label.ts';

/** Whether the fault is a prompt: a request for a process to act, which is stored as a fault but is not a failure. */
export function isAction(fault: Fault, promptTitle: PromptTitle): boolean {
  return fault.kind === 'trigger' && promptTitle(fault.process, fault.timer) !== undefined;
}

/** A fault in a few words, with the names of the picture and without its time: `Alice is paused`. */
export type FaultLabel = (fault: Fault) => string;

export function faultLabels(
  protocol: Pick<ProtocolDefinition, 'prompts' | 'names' | 'accidents'> & Labelling,
  scenario: NamedRun['scenario'],
  describe: FaultLabel = (fault) => describeFault(fault, protocol),
): FaultLabel {
  const promptTitle = promptTitles(protocol, scenario);
  // If the author labelled a message, its delay only positions the arrow, so leave the delay out.
  const timerOf = ({ timer, label }: Extract<Fault, { kind: 'trigger' }>) =>
    label === undefined ? timer : timer.replace(/^(to\w+):.*/, '$1');
  return (fault) =>
    (fault.kind === 'trigger' && promptTitle(fault.process, timerOf(fault))) ||
    withNames(
      { protocol, scenario },
      fault.staged ? stagedLabel(fault, fault.staged, withLabels(protocol, scenario), describe) : describe(fault),
    );
}

/** Like a `FaultLabel`, but with process ids instead of names. */
export function describeFault(fault: Fault, { accidents = {} }: Pick<ProtocolDefinition, 'accidents'> = {}): string {
  switch (fault.kind) {
    case 'cut':
      return strings.linkCut(link(fault.from, fault.to, fault.bothWays));
    case 'partition':
      return strings.partition(fault.groups.map((group) => group.join(', ')).join(' | '));
    case 'isolate':
      return strings.isCutOff(fault.process);
    case 'pause':
      return strings.isPaused(fault.process);
    case 'slow':
      return strings.isSlow(fault.process, lengthText(fault.by));
    case 'snooze':
      return strings.timersWait(fault.process);
    case 'crash':
      return strings.isCrashed(fault.process);
    case 'restart':
      return strings.restarts(fault.process);
    case 'wipe':
      return strings.losesDisk(fault.process);
    case 'degrade':
      return `${link(fault.from, fault.to, fault.bothWays)}: ${figures(fault)}`;
    case 'drop':
    case 'lose':
      return strings.messageLost(linkOfMessage(fault.message));
    case 'duplicate':
      return strings.messageDuplicated(linkOfMessage(fault.message));
    case 'deliver':
      return strings.messageDelivered(linkOfMessage(fault.message));
    case 'hold':
      return strings.byHand;
    case 'delay':
      return strings.messageLate(lengthText(fault.by), linkOfMessage(fault.message));
    case 'skew':
      return strings.clockJumps(fault.process, clockChange(fault));
    case 'drift':
      return strings.clockDrifts(fault.process, clockChange(fault));
    case 'corrupt': {
      const accident = own(accidents, fault.behaviour);
      return accident ? strings.isDamaged(fault.process, accident) : strings.lies(fault.process, fault.behaviour);
    }
    case 'trigger':
      return strings.timerExpires(fault.timer, fault.process);
    default:
      return unreachable(fault);
  }
}

/** With its time, as read aloud: `S4 is paused, from 3.000 s to 5.500 s`. */
export function announceFault(fault: Fault, label: FaultLabel = describeFault): string {
  const at = hasBegun(fault) ? fault.at : plannedTimeOf(fault);
  return at === undefined ? label(fault) : `${label(fault)}, ${spanText(startingAt(fault, at))}`;
}

function spanText(fault: Fault): string {
  if (!isLasting(fault)) return strings.atTime(timeText(fault.at));
  return fault.until === undefined
    ? strings.fromTime(timeText(fault.at))
    : strings.fromTimeTo(timeText(fault.at), timeText(fault.until));
}

function linkOfMessage(address: string): string {
  const [from = '', to = '', ...rest] = address.split(/[-.]/);
  // A service's name may itself contain a hyphen. Such an address cannot be split, so show it whole.
  return rest.length > 1 ? address : link(from, to, false);
}

function link(from: ProcessOrAll, to: ProcessOrAll, bothWays: boolean): string {
  if (from === '*' && to === '*') return strings.allLinks;
  const name = (end: ProcessOrAll) => (end === '*' ? strings.all : end);
  return `${name(from)}${bothWays ? ' ↔ ' : ' → '}${name(to)}`;
}

function figures(fault: Extract<Fault, { kind: 'degrade' }>): string {
  const parts: string[] = [];
  if (fault.loss !== undefined) parts.push(strings.loss(percent(fault.loss)));
  if (fault.duplicate !== undefined) parts.push(strings.duplicates(percent(fault.duplicate)));
  if (fault.delay !== undefined)
    parts.push(
      fault.delay[0] === fault.delay[1]
        ? strings.delayOf(lengthText(fault.delay[0]))
        : strings.delayBetween(lengthText(fault.delay[0]), lengthText(fault.delay[1])),
    );
  return parts.join(', ');
}

function driftText(ppm: number): string {
  return ppm < 10_000 ? `${ppm} ppm` : percent(ppm / 1_000_000);
}

function percent(share: number): string {
  return `${Number((share * 100).toFixed(2))} %`;
}

function signed(value: number, text: string): string {
  return `${value < 0 ? '−' : '+'}${text}`;
}

/** Such as `+200 ms`. */
export function clockChange(fault: Extract<Fault, { kind: 'skew' | 'drift' }>): string {
  return fault.kind === 'skew'
    ? signed(fault.by, exactLength(Math.abs(fault.by)))
    : signed(fault.ppm, driftText(Math.abs(fault.ppm)));
}
