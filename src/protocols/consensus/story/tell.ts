/** The sentence of the moment: what a proposer may propose and why, and when a value is chosen. */

import { count, joined, listOf } from '../../../core/base/words.ts';
import {
  inReach,
  type OutcomeTelling,
  type ProcessId,
  type RunSoFar,
  type Scenario,
  stateIn,
  type Telling,
  type Trace,
  type TraceEvent,
  tellObstacles,
  type World,
} from '../../../core/sim/define.ts';
import type { Decided } from '../../../core/sim/protocol/telling.ts';
import { tellRetry } from '../../common/retries.ts';
import { mayAccept, mayPromise } from '../algorithm/acceptor.ts';
import { type Ballot, ballotText, isBelow, isSame } from '../algorithm/ballot.ts';
import { majorityOf, those } from '../algorithm/cast.ts';
import { roundAtStart } from '../algorithm/initial.ts';
import { ballotStartedBy, type Proposal, stepOf, stepsIn } from '../algorithm/messages.ts';
import { adoptsValue, proposer } from '../algorithm/proposer.ts';
import { hasEnoughPromises, quorumsIn } from '../algorithm/quorum.ts';
import { chosenValues, wasRequested } from './chosen.ts';
import {
  inBallot,
  ofBrokenPromise,
  ofLowerAccept,
  ofRefusal,
  ofRelapse,
  ofWrongDecision,
  RECENT,
  tellCalm,
  tellReporters,
} from './tell-causes.ts';

type Proposed = Proposal & { readonly adopted: Ballot | null };

export function tell(
  event: TraceEvent,
  world: () => World,
  scenario: Scenario,
  trace: Trace,
  decided: Decided,
): Telling | undefined {
  const retry = tellRetry(event, world, trace);
  if (retry !== undefined) return retry;
  if (event.kind === 'fault' && event.phase === 'begin' && event.at === 0) return ofFirstCut(scenario, event.fault);
  const hasTimedOut = event.cause !== undefined && trace.word(event.cause) === 'timeout';
  const started = ballotStartedBy(event);
  if (started !== undefined)
    return (
      ofMinority(started, scenario, world) ?? {
        text: hasTimedOut
          ? `${event.process} times out. It asks the acceptors to promise a higher ballot, ${ballotText(started)}.`
          : `${event.process} starts a Paxos attempt, ballot ${ballotText(started)}. It asks the acceptors to promise to refuse all lower ballots.`,
        title: `${event.process} ${isFirstTry(started, scenario) ? 'prepares' : 'tries again'}`,
        phrases: { now: 'asks the acceptors' },
        focus: { chain: 0 },
      }
    );
  const step = stepOf(event);
  if (step === undefined) return undefined;
  const { process, name, detail } = step;
  switch (name) {
    case 'promise': {
      const now = 'reports that it has accepted';
      return {
        text: `${process} promises ballot ${ballotText(detail.ballot)} and ${now} ${detail.accepted?.value ?? 'nothing'}.`,
        title: detail.accepted ? 'A value is reported' : 'A promise',
        weight: detail.accepted ? 'turn' : 'detail',
        phrases: { now },
        rule: mayPromise,
        focus: { chain: 1, key: 'Promise' },
      };
    }
    case 'refuse':
      return {
        ...ofRefusal(process, detail.ballot, detail.promised, { scenario, trace }),
        rule: decided(mayPromise)?.result === false ? mayPromise : mayAccept,
      };
    case 'propose':
      return (
        ofRelapse(process, detail.value, { scenario, trace }) ??
        ofProposal(process, detail, world(), { scenario, trace })
      );
    case 'decide':
      return ofWrongDecision(process, detail, { scenario, trace });
    case 'accept':
      return (
        ofBrokenPromise(process, detail, { scenario, trace }) ??
        ofLowerAccept(process, detail, { scenario, trace }) ?? {
          ...ofAccepted(process, detail, { scenario, trace }),
          rule: mayAccept,
        }
      );
    default:
      return undefined;
  }
}

export function outcome(_world: World, run: RunSoFar): OutcomeTelling {
  const values = chosenValues(run).map(({ value }) => value);
  const [value] = values;
  if (value === undefined)
    return { result: 'open', text: 'No value is chosen by the end of the run.', safe: 'No value is chosen.' };
  if (values.length > 1)
    return { result: 'harm', text: `More than one value was chosen: ${listOf(values)}. There is no consensus.` };
  if (!wasRequested(value, run))
    return { result: 'harm', text: `The chosen value is ${value}, which no client asked for.` };
  const settled = `Only ${value} is chosen`;
  return {
    result: 'fine',
    text: `${settled}, and every client that asked is told so.`,
    safe: `${settled}.`,
    phrases: { settled },
  };
}

/** A run that begins with a cut between its proposers has nothing else to show yet, so it says what they are for. */
function ofFirstCut({ faults }: Scenario, index: number): Telling | undefined {
  const cut = faults[index];
  if (cut?.kind !== 'cut' || !cut.bothWays || those('proposer', [cut.from, cut.to]).length < 2) return undefined;
  const fault = `The link between ${cut.from} and ${cut.to} is cut`;
  return {
    text: `In Paxos, proposers ask acceptors to choose one value, in four steps. ${fault}.`,
    title: 'Link cut',
    phrases: { fault },
  };
}

function isFirstTry({ process, round }: Ballot, scenario: Scenario): boolean {
  return round === 1 || round === roundAtStart(process, scenario) + 1;
}

/** The proposer tries again, while it is not in touch with a majority. */
function ofMinority(ballot: Ballot, scenario: Scenario, world: () => World): Telling | undefined {
  const { process } = ballot;
  if (isFirstTry(ballot, scenario) || scenario.faults.length === 0) return undefined;
  const acceptors = those('acceptor', scenario.processes);
  const reached = inReach(world(), process, acceptors).length;
  const needed = quorumsIn(scenario).promises;
  if (reached >= needed) return undefined;
  const fault = `is in touch with ${reached > 0 ? 'only ' : ''}${reached} of ${count(acceptors.length, 'acceptor')}`;
  return {
    text: joined([
      `${process} ${fault}, and needs ${count(needed, 'promise')}. It tries again, but in Paxos a minority cannot choose a value.`,
      tellObstacles(world(), undefined, acceptors),
    ]),
    title: 'No majority',
    weight: 'harm',
    phrases: { fault },
    focus: { chain: 0, key: 'Promise', counted: { type: 'Promise' } },
  };
}

function ofProposal(
  who: ProcessId,
  { ballot, value, adopted }: Proposed,
  world: World,
  run: RunSoFar,
): Telling | undefined {
  const state = stateIn(proposer, world, who);
  if (state === undefined || !isSame(ballot, state.ballot)) return undefined;
  const { requested, promises, acceptors, highestAccepted } = state;
  const majority = majorityOf(acceptors.length);
  const told = {
    rule: adoptsValue,
    title: `${who} proposes`,
    focus: { chain: 0, key: 'Promise', counted: inBallot('Promise', ballot) },
  };
  if (promises.length < majority)
    return {
      ...told,
      rule: hasEnoughPromises,
      text: `Only ${promises.length} of ${acceptors.length} acceptors promised. ${who} needs ${majority}, but proposes ${value}.`,
    };
  if (adopted === null && value !== requested)
    return {
      ...told,
      weight: 'harm',
      text: `A majority has promised. ${who} proposes ${value}, which no client has requested.`,
    };
  if (adopted === null)
    return {
      ...told,
      text: `A majority has promised and reports no value. ${who} may propose its own: ${value}.`,
      phrases: { now: 'A majority has promised' },
    };
  if (highestAccepted !== null && value !== highestAccepted.value)
    return {
      ...told,
      weight: 'harm',
      text: `The promises report ${highestAccepted.value}, which may have won already. ${who} ignores it and proposes its own ${value}.`,
      phrases: { fault: 'ignores it' },
    };
  if (requested === value) return { ...told, text: `A promise reported ${value}: ${who} proposes it again.` };
  const reporters = tellReporters(adopted, promises, run);
  const rival = stepsIn('promise', run.trace, RECENT)
    .filter(({ process, detail }) => promises.includes(process) && isSame(detail.ballot, ballot))
    .map(({ detail }) => detail.accepted)
    .find((one) => one && one.value !== value);
  const reported =
    rival && highestAccepted && rival.ballot.round < highestAccepted.ballot.round
      ? `${rival.value} from ballot ${rival.ballot.round} and ${value} from ballot ${highestAccepted.ballot.round}. The newest`
      : `${value}. That value`;
  return {
    ...told,
    title: `${who} gives way`,
    weight: 'key',
    text: reporters
      ? `${reporters.text} Its promise reports ${value}, so Paxos plays safe: ${who} must propose ${value}, not its own ${requested}.`
      : `${who} wants ${requested}, but the promises report ${reported} may have won already, so Paxos says that ${who} must propose ${value}.`,
    phrases: { now: 'must propose' },
    focus: { ...told.focus, ...reporters?.focus },
  };
}

function ofAccepted(who: ProcessId, { ballot, value }: Proposal, run: RunSoFar): Telling {
  const all = those('acceptor', run.scenario.processes).length;
  const quorum = quorumsIn(run.scenario).accepts;
  const accepts = stepsIn('accept', run.trace, RECENT);
  const voters = [
    ...new Set(
      accepts
        .filter(({ detail }) => isSame(detail.ballot, ballot) && detail.value === value)
        .map(({ process }) => process),
    ),
  ];
  const focus = { chain: 1, effects: false, also: [{ ...inBallot('Accept', ballot), to: voters }] };
  const other = chosenValues(run, RECENT).find((one) => one.value !== value);
  const replaced =
    other === undefined ? tellReplacement(voters.length < quorum ? [who] : voters, { ballot, value }, run) : undefined;
  if (voters.length < quorum && replaced) return { text: replaced, title: 'A value is replaced', focus };
  if (voters.length < quorum && other !== undefined && run.scenario.flaws.length === 0)
    return {
      text: `${listOf(voters)} ${voters.length === 1 ? 'has' : 'have'} accepted ${value}, although ${other.value} is chosen. Accepted is not chosen: that takes ${quorum} acceptors in one ballot.`,
      title: 'Another value is accepted',
      weight: 'key',
      focus,
    };
  if (voters.length < quorum)
    return {
      text: `${who} accepts ${value}. It needs ${quorum} acceptors in one ballot, and has ${voters.length}.`,
      title: `${who} accepts`,
      weight: 'detail',
      focus,
    };
  const now = `${voters.length} of ${all} acceptors ${voters.length === 1 ? 'has' : 'have'} accepted ${value}`;
  if (other !== undefined) {
    return {
      text: `${now}, so it is chosen. But ${other.value} was chosen before.`,
      title: 'Two values chosen',
      weight: 'harm',
      phrases: { fault: 'chosen before' },
      focus,
    };
  }
  const earlier = accepts.filter(
    ({ at, detail }) => at < (accepts.at(-1)?.at ?? 0) && isSame(detail.ballot, ballot) && detail.value === value,
  );
  if (new Set(earlier.map(({ process }) => process)).size >= quorum)
    return {
      text: joined([`${now} in ballot ${ballotText(ballot)}. It was chosen already.`, replaced]),
      title: `${who} accepts too`,
      weight: replaced ? 'turn' : 'detail',
      focus,
    };
  const settled = `${value} is chosen`;
  const start = accepts.find(({ detail }) => isSame(detail.ballot, ballot))?.id ?? 0;
  const wasChosen = chosenValues({ ...run, trace: run.trace.prefix(start) }, RECENT).length > 0;
  const isFirst = !accepts.some(({ detail }) => isBelow(detail.ballot, ballot));
  const calm = wasChosen ? undefined : tellCalm(ballot, run);
  const rule = isFirst && 2 * quorum > all && 'Paxos needs a majority twice: first to promise, then to accept.';
  return {
    text: calm
      ? `${calm.text} ${now}: ${settled}.`
      : joined([rule, `${now} in ballot ${ballotText(ballot)}: ${settled}${wasChosen ? ' again' : ''}.`, replaced]),
    title: isFirst ? 'A value is chosen' : 'A later ballot wins',
    weight: isFirst || calm ? 'key' : 'turn',
    phrases: { settled: 'is chosen' },
    focus: {
      ...focus,
      ...calm?.focus,
    },
  };
}

/** One of the acceptors gives up another value at this instant. The caller has seen that no other value is chosen. */
function tellReplacement(
  acceptors: readonly ProcessId[],
  { ballot, value }: Proposal,
  { trace }: RunSoFar,
): string | undefined {
  for (const process of acceptors) {
    const [before, now] = stepsIn('accept', trace, { process, latest: 2 });
    if (before === undefined || now?.at !== trace.at(trace.length - 1)) continue;
    const old = before.detail;
    if (old.value !== value && isBelow(old.ballot, ballot))
      return `${process} accepts ${value} after ${old.value}. It may: the ballot is higher, and ${old.value} was not chosen.`;
  }
  return undefined;
}
