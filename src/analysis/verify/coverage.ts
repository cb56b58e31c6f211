/** Reports what a search checked and what it did not try. */

import { hasStagedWork } from '../../core/sim/as-written.ts';
import type { Monitor } from '../../core/sim/protocol/claims.ts';
import { situationNamed } from './never.ts';
import type { Search } from './search.ts';
import { isOpening, type System } from './system.ts';
import type { ReadyTask } from './task.ts';
import type { SearchOutcome } from './together.ts';
import { type Unseen, unseenPart } from './unseen.ts';

export interface Coverage {
  /** Every state within the budget was visited, and every checked claim holds. */
  readonly complete: boolean;
  /** Ids of the claims that were checked. */
  readonly checked: readonly string[];
  /** Whether any checked claim says more than that the code throws no errors. */
  readonly hasOwnClaim: boolean;
  /** One sentence for each thing that was not checked or tried. */
  readonly leftAside: readonly string[];
  readonly warnings: readonly string[];
  /** A part of the goal that never occurred. Unless the search is complete, only one that asks for an unknown word. */
  readonly unseen: Unseen | undefined;
}

const STAGED_WORK =
  'Requests and triggers do not wait for their conditions. A via or a trigger that names a role is left aside.';

export function coverageOf({ task, withoutTime }: ReadyTask, outcome: SearchOutcome): Coverage {
  const { search, found, unplaced, unplacedMessage } = outcome;
  const { system, remarks } = search;
  const { status, depth } = search.progress;
  const { monitors, checksAtEnd } = system.claims;
  const { reachedQuiescence } = remarks;
  const checked = monitors.filter(
    ({ id, type }) => !remarks.undecided.has(id) && (type === 'safety' || reachedQuiescence),
  );
  const hasOwnClaim = checked.some(({ isAboutErrors }) => !isAboutErrors);
  const stoppedEarly = found === undefined && status !== 'complete';
  // A situation that is reached is reported by its title, and one whose code fails by the error.
  const title = situationNamed(task.protocol, task.claim)?.title;
  const leftAside = [
    title !== undefined && unplacedMessage !== undefined && unplacedMessage !== title ? unplacedMessage : '',
    hasOwnClaim ? '' : 'No claim of the scenario was checked.',
    ...uncheckedClaims(search, task.limits.atEnd === true),
    stoppedEarly ? `The search stopped early: runs of more than ${depth} steps were not tried.` : '',
    found === undefined && !stoppedEarly ? unreachedSteps(search) : '',
    beyondBudget(system),
    ...untriedFaults(system),
    hasStagedWork(task.scenario) ? STAGED_WORK : '',
    ...withoutTime,
  ];
  const complete =
    found === undefined && !stoppedEarly && unplaced === 0 && checked.length > 0 && (reachedQuiescence || !checksAtEnd);
  const unseen = found === undefined ? unseenPart(task, remarks.sightings) : undefined;
  return {
    complete,
    checked: checked.map(({ id }) => id),
    hasOwnClaim,
    leftAside: leftAside.filter((sentence) => sentence !== ''),
    warnings: [...remarks.warnings],
    unseen: complete || unseen?.reason === 'unknown' ? unseen : undefined,
  };
}

function uncheckedClaims({ system, remarks }: Search, atEnd: boolean): readonly string[] {
  const { protocol } = system.processes;
  const isOfSituation = situationNamed(protocol, system.claims.monitors[0]?.id) !== undefined;
  const unchecked = isOfSituation
    ? []
    : protocol.monitors.filter((monitor) => !system.claims.monitors.includes(monitor));
  const liveness = unchecked.filter(({ type }) => type === 'liveness');
  const timed = liveness.filter(({ untimed }) => untimed === undefined);
  const ofEnd = atEnd ? [] : liveness.filter(({ untimed }) => untimed !== undefined);
  const unreached = system.claims.monitors.filter(({ type }) => type === 'liveness' && !remarks.reachedQuiescence);
  return [
    listed(
      'Not checked, because another claim was chosen',
      unchecked.filter((one) => ![...timed, ...ofEnd].includes(one)),
    ),
    listed('Claims about the end of a run are checked only on request (--at-end)', ofEnd),
    listed('Not checked, because no state was reached in which nothing more can happen', unreached),
    listed('Liveness claims that depend on time were not checked', timed),
    ...[...remarks.undecided].map(([claim, why]) => `“${claim}” was not checked. ${why}`),
    remarks.reachedQuiescence ? 'Claims about the end were checked only where nothing more can happen.' : '',
    !isOfSituation && protocol.monitors.some(({ isAboutErrors, untimed }) => isAboutErrors && untimed !== undefined)
      ? 'Whether the situations of the code come about was not checked.'
      : '',
  ];
}

/** A built-in claim holds trivially if the budget is too small for the steps that it judges. */
function unreachedSteps({ system, remarks }: Search): string {
  const { protocol } = system.processes;
  const claims = system.claims.monitors.filter((one) => one.untimed === undefined && protocol.monitors.includes(one));
  const unreached = (protocol.stepNames ?? []).filter(
    (step) => !remarks.steps.has(step) && claims.some(({ on }) => on.includes(step)),
  );
  const names = unreached.map((step) => `“${step}”`).join(', ');
  return names && `The claims also judge steps that never happened in this search: ${names}.`;
}

function listed(heading: string, claims: readonly Monitor[]): string {
  return claims.length === 0 ? '' : `${heading}: ${claims.map(({ id }) => `“${id}”`).join(', ')}.`;
}

function beyondBudget({ budget, processes, isReliable, inOrder, countsMessages }: System): string {
  const more = (count: number, one: string, many: string) =>
    count === 0 ? `any ${one}` : `more than ${count} ${count === 1 ? one : many}`;
  const operations = [...processes.operationsOf.values()].flat().length;
  const parts = [
    more(budget.timeouts, 'timeout', 'timeouts'),
    more(budget.crashes, 'crash', 'crashes'),
    // Otherwise a message that stays in flight covers any number of losses.
    ...(!isReliable && (inOrder || countsMessages) ? [more(budget.losses, 'loss', 'losses')] : []),
    ...(isReliable ? [] : [more(budget.duplicates, 'duplicate', 'duplicates')]),
    ...(processes.requests.get(operations) === undefined ? [] : [more(operations, 'operation', 'operations')]),
  ];
  return `Not tried: ${parts.join(', ')}.`;
}

function untriedFaults({ budget, processes, mayCrash, isReliable, seesMessages }: System): readonly string[] {
  const { scenario, protocol, operationsOf } = processes;
  const { faults, clients, flaws, model } = scenario;
  const crashes = budget.crashes > 0;
  const when = (condition: boolean, sentence: string) => (condition ? sentence : '');
  return [
    when(
      clients.length > 0 && [...operationsOf.values()].flat().length === 0,
      'No client starts an operation in this search.',
    ),
    when(crashes && mayCrash.includes(false), 'A client crashes only if the scenario has a crash line for it.'),
    when(!faults.some(isOpening) && scenario.code !== undefined, 'No fault comes before the processes have started.'),
    when(
      faults.some(({ kind }) => kind !== 'trigger'),
      'The faults of the scenario are left aside: the search makes its own.',
    ),
    when(model.process === 'arbitrary' && protocol.behaviours.length > 0, 'No process lies.'),
    when(
      isReliable && Object.values(protocol.transportFlaws ?? {}).some((flaw) => flaws.includes(flaw)),
      'The transport keeps all its rules, also those that the scenario leaves out.',
    ),
    when(
      isReliable && crashes && seesMessages,
      'The messages of a sender that has crashed leave run.inFlight from the last to the first, in no other order.',
    ),
  ];
}
