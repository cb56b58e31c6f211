/** A start in the middle of Paxos: `initial A1 promised=5 accepted=X acceptedBallot=3`. */

import type { Json, Problem, ProcessId, Result, Scenario, StateAccessors, ViolatedClaim } from '../../toolkit.ts';
import { fail, ok, readFields } from '../../toolkit.ts';
import type { Acceptor } from './acceptor.ts';
import { type Ballot, ballotText, compareBallots, isBelow, isSame } from './ballot.ts';
import { majorityOf, partOf, those } from './cast.ts';
import type { Proposal } from './messages.ts';
import type { Proposer } from './proposer.ts';

type Values = Readonly<Record<string, Json>>;
type Start = Pick<Scenario, 'processes' | 'initial'>;
type Stored = Pick<Acceptor, 'promised' | 'accepted'>;

/** The owner of a ballot that is given as a round alone. It takes no part in the run. */
const EARLIER_PROPOSER = 'P0';
const MAX_ROUND = 1_000_000;
const BALLOT_HELP = `a ballot such as 5.P1, or a round such as 5, which belongs to an earlier proposer ${EARLIER_PROPOSER}`;

export const initialAcceptor: StateAccessors<Acceptor> = {
  initial: readAcceptor,
  initialHelp: {
    promised: `${BALLOT_HELP}; by default the accepted ballot`,
    accepted: 'a value, or a ballot and a value: 3,X',
    acceptedBallot: 'the ballot of that value; by default the promised ballot, or 1',
  },
  initialOf: ({ promised, accepted }) => ({
    promised,
    accepted: accepted?.value ?? null,
    acceptedBallot: accepted?.ballot ?? null,
  }),
};

export const initialProposer: StateAccessors<Proposer> = {
  // `impliedStorage` puts the proposer's name into its ballot.
  initial: (values) => readFields({ ballot: readBallot, requested: readValue }, values),
  initialHelp: {
    ballot: 'the last round that it has used; at least, and by default, its highest at any acceptor',
    requested: 'a value; it starts its next ballot for that value at once',
  },
  initialOf: ({ ballot, requested }) => ({ ballot, requested }),
};

function isNone(value: Json | undefined): value is null | undefined {
  return value == null || value === 'none' || value === '-';
}

/** Also reads `5.1`, as many courses write 5.P1. */
function readBallot(value: Json | undefined): Result<Ballot | null, string> {
  if (isNone(value) || value === 0) return ok(null);
  // `initialOf` gives a ballot as an object.
  const text = typeof value === 'object' && 'round' in value ? `${value.round}.${value.process}` : value;
  const [, round, number] = (typeof text !== 'object' && /^([1-9]\d*)(?:\.[Pp]?(\d+))?$/.exec(String(text))) || [];
  return Number(round) <= MAX_ROUND
    ? ok({ round: Number(round), process: number === undefined ? EARLIER_PROPOSER : `P${number}` })
    : fail(`must be a round from 1 to ${MAX_ROUND}, or a ballot such as 5.P1`);
}

function readValue(value: Json | undefined): Result<string | null, string> {
  if (isNone(value)) return ok(null);
  return typeof value === 'object' ? fail('must be one text or number') : ok(String(value));
}

function readAcceptor(given: Values): Result<Stored, string> {
  const pair = Array.isArray(given.accepted) && given.accepted.length === 2 ? given.accepted : undefined;
  if (pair && 'acceptedBallot' in given) return fail('accepted has a ballot already: leave out acceptedBallot');
  const values: Values = pair ? { ...given, acceptedBallot: pair[0], accepted: pair[1] } : given;
  const read = readFields({ promised: readBallot, accepted: readValue, acceptedBallot: readBallot }, values);
  if (!read.ok) return read;
  const [promise, own] = [ballotIn(values.promised), ballotIn(values.acceptedBallot)];
  if (isNone(values.accepted))
    return own === null ? ok({ promised: promise, accepted: null }) : fail('acceptedBallot needs a value: accepted=X');
  const value = String(values.accepted);
  if (/^\d+\.P\d+$/.test(value)) return fail(`accepted is a value: write acceptedBallot=${value} accepted=X`);
  const ballot = own ?? promise ?? { round: 1, process: EARLIER_PROPOSER };
  // `promised=5 acceptedBallot=5.P1` names one ballot.
  const isThatBallot = promise === null || (promise.process === EARLIER_PROPOSER && promise.round === ballot.round);
  const promised = isThatBallot ? ballot : promise;
  return isBelow(promised, ballot)
    ? fail('promised must be at least the accepted ballot: to accept a ballot is also to promise it')
    : ok({ promised, accepted: { ballot, value } });
}

function ballotIn(value: Json | undefined): Ballot | null {
  const read = readBallot(value);
  return read.ok ? read.value : null;
}

export function acceptorsAtStart({ processes, initial }: Start): readonly (Stored & { readonly id: ProcessId })[] {
  return those('acceptor', processes).flatMap((id) => {
    const read = initial[id] && readAcceptor(initial[id]);
    return read?.ok ? { id, ...read.value } : [];
  });
}

export function acceptsAtStart(start: Start): readonly { readonly process: ProcessId; readonly detail: Proposal }[] {
  return acceptorsAtStart(start).flatMap(({ id, accepted }) => (accepted ? { process: id, detail: accepted } : []));
}

/** The values that clients had requested before the run. */
export function valuesAtStart(start: Start): readonly string[] {
  const requested = Object.values(start.initial).flatMap((one) => (isNone(one.requested) ? [] : String(one.requested)));
  return [...acceptsAtStart(start).map(({ detail }) => detail.value), ...requested];
}

/** The last round that a proposer has used before the run, or 0. */
export function roundAtStart(proposer: ProcessId, start: Start): number {
  const known = acceptorsAtStart(start).flatMap(({ promised, accepted }) => [promised, accepted?.ballot]);
  const own = known.flatMap((ballot) => (ballot?.process === proposer ? ballot.round : []));
  return Math.max(ballotIn(start.initial[proposer]?.ballot)?.round ?? 0, ...own);
}

/** A proposer stores a ballot before it uses it (Paxos Made Simple §2.5), so it never uses one of the start again. */
export function impliedStorage(process: ProcessId, scenario: Scenario): Pick<Proposer, 'ballot'> | undefined {
  const round = partOf(process) === 'proposer' ? roundAtStart(process, scenario) : 0;
  return round === 0 ? undefined : { ballot: { round, process } };
}

export function checkProposers(scenario: Scenario): Problem | undefined {
  for (const id of those('proposer', scenario.processes)) {
    const given = ballotIn(scenario.initial[id]?.ballot);
    const path = `initial.${id}`;
    if (given === null) continue;
    if (![id, EARLIER_PROPOSER].includes(given.process))
      return { path, message: `ballot ${ballotText(given)} belongs to ${given.process}` };
    const round = roundAtStart(id, scenario);
    if (round > given.round)
      return { path, message: `ballot must be at least ${round}: an acceptor has seen ballot ${round}.${id}` };
  }
  return undefined;
}

export function whyImpossibleStart(scenario: Scenario): string | undefined {
  const found = brokenInvariant(acceptorsAtStart(scenario), majorityOf(those('acceptor', scenario.processes).length));
  return found && `The initial state is impossible: ${found.because}.`;
}

/** Checks the invariants `OneValuePerBallot` and `VotesSafe` of Lamport's Voting.tla. With them, no claim can break. */
export function brokenInvariant(acceptors: readonly Stored[], majority: number): ViolatedClaim | undefined {
  const proposals = acceptors.flatMap(({ accepted }) => accepted ?? []);
  for (const { ballot, value } of proposals) {
    const accepted = `${value} is accepted in ballot ${ballotText(ballot)}`;
    const rivals = proposals.filter((one) => one.value !== value && compareBallots(one.ballot, ballot) <= 0);
    const twin = rivals.find((one) => isSame(one.ballot, ballot));
    if (twin) return { claim: 'A ballot has one value', because: `${accepted}, and so is ${twin.value}` };
    if (acceptors.filter(({ promised }) => promised && !isBelow(promised, ballot)).length < majority)
      return {
        claim: 'Accept needs the promises of a majority',
        because: `${accepted}, but no majority has promised that ballot or a higher one`,
      };
    const unreported = (rival: Proposal) =>
      acceptors.filter(
        (one) => isBelow(rival.ballot, one.promised) && !isSame(rival.ballot, one.accepted?.ballot ?? null),
      );
    const reported = rivals.find((rival) => unreported(rival).length < majority);
    if (reported)
      return {
        claim: 'A proposer takes the value of the highest report',
        because: `${accepted}, but every majority of promises would have reported ${reported.value}`,
      };
  }
  return undefined;
}
