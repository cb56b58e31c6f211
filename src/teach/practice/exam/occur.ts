/** Can this occur? A yes is the end of a run, and a no violates a named claim. No other state is asked about. */

import * as strings from '#strings/practice-exam.ts';
import { assert } from '../../../core/base/assert.ts';
import { isSame } from '../../../core/base/is-same.ts';
import type { Pieces } from '../../../core/base/pieces.ts';
import { joined } from '../../../core/base/words.ts';
import type { OccurKind, StateTable, ViolatedClaim } from '../../../core/questions/exam.ts';
import type { ProtocolDefinition } from '../../../core/sim/protocol.ts';
import type { RandomSource } from '../../../core/sim/random-source.ts';
import type { Posed } from '../question.ts';
import { tableLines } from './cells.ts';
import { Play, type Setup, withoutDetours } from './play.ts';
import { interestingPlay, MAX_ATTEMPTS, randomSetup } from './random-plays.ts';
import { commonParts } from './sheet.ts';
import { type Settled, yesOrNo } from './yes-or-no.ts';

const NAMES = ['(a)', '(b)', '(c)'];
/** The changes that are tried on one state. */
const ALTERATIONS = 24;
/** The number of states that can occur. Mixed answers teach more, but two answers must not settle the third. */
const YES_COUNTS = [0, 1, 1, 1, 1, 1, 2, 2, 2, 2, 2, 3];
/** So many runs are tried for a claim that the question does not have yet. */
const TRIES_FOR_VARIETY = 3;

interface Candidate {
  readonly tables: readonly StateTable[];
  readonly play: Play;
  readonly violated?: ViolatedClaim;
}

export function* drawOccur(
  protocol: ProtocolDefinition,
  kind: OccurKind<unknown>,
  random: RandomSource,
): Pieces<Posed> {
  const setup = randomSetup(protocol, kind, random);
  const occurring = random.someOf(NAMES, random.oneOf(YES_COUNTS));
  const shown: Candidate[] = [];
  const parts: Settled[] = [];
  for (const name of NAMES) {
    const other = randomSetup(protocol, kind, random);
    // The states share their situation, but what it leaves open may differ.
    const own = kind.model.situation(other.start) === kind.model.situation(setup.start) ? other : setup;
    const candidate = yield* newCandidate(own, kind, occurring.includes(name), shown, random);
    const { tables, play, violated } = candidate;
    shown.push(candidate);
    if (violated) parts.push({ name, whyNot: strings.violates(violated.claim, violated.because) });
    else {
      const short = yield* withoutDetours(play, new Play(own), (one) => looksAlike(one.tables(), tables));
      parts.push({ name, from: 0, play: short, why: kind.explain?.(short.state) });
    }
  }
  const asked = yesOrNo(kind, parts);
  const tables = shown.flatMap((one, place) =>
    one.tables.map((table) => ({ ...table, title: joined([NAMES[place], table.title]) })),
  );
  const drawn = [asked.answer, shown.map(({ play }) => play.run.scenario.faults)];
  return {
    ...commonParts(parts.find((one) => 'play' in one)?.play ?? new Play(setup), drawn),
    ...asked,
    picture: { kind: 'sheet', tables },
  };
}

function* newCandidate(
  setup: Setup,
  kind: OccurKind<unknown>,
  canOccur: boolean,
  earlier: readonly Candidate[],
  random: RandomSource,
): Pieces<Candidate> {
  for (let tries = 0; ; tries += 1) {
    assert(tries < MAX_ATTEMPTS, `each start of ${kind.id} has states with both answers`);
    const play = yield* interestingPlay(setup, kind, random);
    const candidate = canOccur ? { play, tables: play.tables() } : nearMiss(play, kind, earlier, random);
    if (!candidate || earlier.some(({ tables }) => looksAlike(tables, candidate.tables))) continue;
    const isNew = canOccur || earlier.every(({ violated }) => violated?.claim !== candidate.violated?.claim);
    if (isNew || tries >= TRIES_FOR_VARIETY) return candidate;
  }
}

/** Each claim has the same chance, however seldom a change violates it. One that the question has already comes last. */
function nearMiss(
  play: Play,
  kind: OccurKind<unknown>,
  earlier: readonly Candidate[],
  random: RandomSource,
): Candidate | undefined {
  const byClaim = new Map<string, Candidate>();
  for (let tries = 0; tries < ALTERATIONS; tries += 1) {
    const state = kind.alter(play.state, random);
    const violated = kind.interest(state, play.taken) > 0 && kind.violated(state);
    if (violated) byClaim.set(violated.claim, { play, violated, tables: kind.model.show(state) });
  }
  for (const { violated } of earlier) if (violated && byClaim.size > 1) byClaim.delete(violated.claim);
  return random.someOf([...byClaim.values()], 1)[0];
}

function looksAlike(a: readonly StateTable[], b: readonly StateTable[]): boolean {
  return isSame(a.flatMap(tableLines), b.flatMap(tableLines));
}
