/**
 * If a sentence blames faults for a wait or a timeout, then without them and their stand-ins the event does not happen,
 * or happens otherwise: the process does or hears something else, or its messages get past a dead end. A stand-in takes
 * the place of the blamed faults once they are gone. A fault that had struck first is none.
 */
import { describe, expect, it } from 'vitest';
import { normalScenario } from '../../src/core/scenario/normal.ts';
import { printText } from '../../src/core/scenario/text/print.ts';
import { eventsOfKind } from '../../src/core/sim/define/work.ts';
import { runToEnd, type Simulation } from '../../src/core/sim/engine/simulation.ts';
import { catalog } from '../../src/protocols/catalog.ts';
import { handlerOf } from '../../src/story/find-messages.ts';
import { momentOfEvent } from '../../src/story/moments/moment.ts';
import { holdupOf } from '../../src/story/why/holdup.ts';
import { galleryRun, runText } from '../support/gallery-run.ts';
import { picker, randomClick } from '../support/random-clicks.ts';
import { casesPerProtocol, sampled } from '../support/run-count.ts';
import { isTested, protocols } from '../support/tested-protocols.ts';

const SEED = Number(process.env.LIGHTCONE_SEED ?? 1);
const MAX_EVENTS = 6_000;
/** Of each kind, in one run. */
const MAX_SENTENCES = 3;
const MAX_TOLD = 150;
/** The wait for a periodic check is taken to include this many of the process's lost messages. */
const RECENT_LOSSES = 4;

/** Those whose sentences give the cause of a timeout. The law fails if it finds none for them. */
const WITH_TIMEOUTS = ['raft', 'chain', 'primary-backup', 'multi-paxos', 'quorum', 'ping-heartbeat', 'phi-accrual'];
const WITH_OPERATIONS = ['raft', 'chain', 'primary-backup', 'multi-paxos', 'quorum'];

interface Said {
  readonly text: string;
  readonly blames: readonly number[];
  readonly sends?: readonly number[];
}

/** What is said about the wait of one process between two times. `say` finds the sentence in any run. */
interface Subject {
  readonly lane: number;
  readonly from: number;
  /** When the timer was set, if that is later. */
  readonly set?: number;
  readonly until: number;
  say(run: Simulation): Said | undefined;
}

function eventsIn({ trace }: Simulation, from: number, until: number): number[] {
  const first = trace.countAt(from - 1);
  return Array.from({ length: trace.countAt(until) - first }, (_, index) => first + index);
}

function operationsOf(run: Simulation, tell = holdupOf): readonly Subject[] {
  return eventsOfKind(run.trace, 'invoke').map((invoke) => {
    const [lane, from] = [run.trace.lane(invoke), run.trace.at(invoke)];
    const until = run.trace.operations[run.trace.subject(invoke)].return ?? run.reached;
    const say = (one: Simulation) => {
      const same = eventsIn(one, from, from).find(
        (id) => one.trace.kind(id) === 'invoke' && one.trace.lane(id) === lane,
      );
      return same === undefined ? undefined : tell(one, same, until);
    };
    return { lane, from, until, say };
  });
}

function timeoutsOf(run: Simulation, since: number): readonly Subject[] {
  const { trace } = run;
  const timers = eventsOfKind(trace, 'timer').filter((id) => trace.at(id) > since && trace.cause(id) >= 0);
  return timers.slice(0, MAX_TOLD).map((timer) => {
    const [lane, until] = [trace.lane(timer), trace.at(timer)];
    const say = (one: Simulation) => {
      const own = eventsIn(one, until, until).filter(
        (id) =>
          one.trace.lane(id) === lane && one.trace.word(Math.max(0, handlerOf(one.trace, id))) === trace.word(timer),
      );
      const moment = own.map((id) => momentOfEvent(one, id)).find((told) => told?.blames);
      return moment && { text: moment.why, blames: moment.blames };
    };
    // A periodic check sets its timer long after the wait has begun.
    const heard = eventsOfKind(trace.prefix(timer), 'receive').findLast((id) => trace.lane(id) === lane) ?? timer;
    const losses = eventsOfKind(trace.prefix(timer), 'lost').filter((id) => trace.from(id) === lane);
    const lost = losses.slice(-RECENT_LOSSES).map((id) => trace.cause(id));
    const from = trace.at(Math.min(trace.cause(timer), heard, ...lost));
    return { lane, from, set: trace.at(trace.cause(timer)), until, say };
  });
}

/** All that the process does and hears during the wait. */
function courseOf(run: Simulation, { lane, from, until }: Subject): string {
  const { trace } = run;
  const own = eventsIn(run, from, until).filter((id) => trace.lane(id) === lane && trace.kind(id) !== 'clock');
  return own.map((id) => `${trace.at(id)} ${trace.kind(id)} ${trace.word(id)}`).join();
}

/** For each step that the process's messages have led to: whether any message of that step has arrived. */
function stepsOf(run: Simulation, { lane, from, until }: Subject): ReadonlyMap<string, boolean> {
  const { trace } = run;
  const caused = new Set<number>();
  const steps = new Map<string, boolean>();
  const keyOf = (send: number) => `${trace.from(send)} ${trace.at(send)}`;
  for (const id of eventsIn(run, from, until)) {
    const kind = trace.kind(id);
    if (!caused.has(trace.cause(id)) && !(kind === 'send' && trace.lane(id) === lane)) continue;
    caused.add(id);
    if (kind === 'send' && !steps.has(keyOf(id))) steps.set(keyOf(id), false);
    if (kind === 'receive' && trace.from(id) !== trace.to(id)) steps.set(keyOf(trace.cause(id)), true);
  }
  return steps;
}

/** Whether the process had lost a message before the blamed faults began. Earlier tries than the told one do not count. */
function hadLostBefore(run: Simulation, { lane, ...wait }: Subject, { blames, sends = [] }: Said): boolean {
  const { trace } = run;
  const from = sends.length > 0 ? trace.at(Math.min(...sends)) : (wait.set ?? wait.from);
  const start = startOf(run, blames);
  return eventsIn(run, from, Math.max(from, start - 1)).some(
    (id) => trace.kind(id) === 'lost' && trace.at(id) < start && [trace.from(id), trace.to(id)].includes(lane),
  );
}

function without({ scenario, protocol }: Simulation, indices: readonly number[]): Simulation {
  return runToEnd({ ...scenario, faults: scenario.faults.filter((_, index) => !indices.includes(index)) }, protocol);
}

function startOf({ scenario }: Simulation, blames: readonly number[]): number {
  return Math.min(...blames.map((index) => scenario.faults[index].at));
}

/** Whether the wait goes otherwise without the blamed faults, and without those that are then blamed in their place. */
function isCause(run: Simulation, subject: Subject, said: Said): boolean {
  const course = courseOf(run, subject);
  const deadEnds = [...stepsOf(run, subject)].flatMap(([step, hasArrived]) => (hasArrived ? [] : step));
  let [other, blames] = [run, said.blames];
  while (blames.length > 0) {
    other = without(other, blames);
    const steps = stepsOf(other, subject);
    if (courseOf(other, subject) !== course || deadEnds.some((step) => steps.get(step))) return true;
    blames = subject.say(other)?.blames ?? [];
    if (startOf(other, blames) < startOf(run, said.blames) && hadLostBefore(run, subject, said)) return false;
  }
  return false;
}

/**
 * No sentence names a stand-in that holds the process up only through others, as by a lock that stays taken. Without
 * that one, the same faults must be blamed, and be a cause.
 */
function isCauseBesideUnnamed(run: Simulation, subject: Subject, said: Said): boolean {
  if (hadLostBefore(run, subject, said)) return false;
  return [...run.scenario.faults.keys()].some((standIn) => {
    if (said.blames.includes(standIn)) return false;
    const other = without(run, [standIn]);
    const again = subject.say(other);
    const blames = said.blames.map((index) => (index > standIn ? index - 1 : index));
    return again?.blames.join() === blames.join() && isCause(other, subject, again);
  });
}

/** For each of the first sentences that blame a fault: nothing if that is right, and else the sentence and its run. */
function judged(run: Simulation, subjects: readonly Subject[]): readonly string[] {
  const blaming = subjects.values().flatMap((subject) => {
    const said = subject.say(run);
    return said?.blames.length ? [{ subject, said }] : [];
  });
  return [...blaming.take(MAX_SENTENCES)].map(({ subject, said }) =>
    isCause(run, subject, said) || isCauseBesideUnnamed(run, subject, said)
      ? ''
      : `${run.trace.lanes[subject.lane]} ${subject.from}..${subject.until}: ${said.text} (${said.blames})\n${printText(run.scenario, run.protocol)}`,
  );
}

function faultyRun(id: string, number: number): Simulation | undefined {
  const pick = picker(SEED, `${id}/${number}`);
  const opened = galleryRun(`${id}/${pick(catalog(id).gallery.slice(0, 3)).path}`);
  if (opened.trace.length > MAX_EVENTS) return undefined;
  const added = Array.from({ length: pick([1, 2, 3, 6, 10]) }, () => randomClick(opened, pick) ?? []).flat();
  const faults = [...opened.scenario.faults, ...added];
  const scenario = normalScenario({ ...opened.scenario, faults }, opened.protocol);
  return scenario.ok ? runToEnd(scenario.value, opened.protocol) : undefined;
}

describe('a fault that is blamed', () => {
  it.each(protocols.map(({ id }) => id))('is a cause: %s', (id) => {
    const isMain = WITH_TIMEOUTS.includes(id);
    const runs = Array.from(
      { length: sampled(casesPerProtocol(isMain ? 24 : 8)) },
      (_, number) => faultyRun(id, number) ?? [],
    ).flat();
    const ofOperations = runs.flatMap((run) => judged(run, operationsOf(run)));
    const start = (run: Simulation) => Math.min(...run.scenario.faults.map(({ at }) => at));
    const ofTimeouts = runs.flatMap((run) => judged(run, timeoutsOf(run, start(run))));
    expect([...ofOperations, ...ofTimeouts].filter(Boolean)).toEqual([]);
    if (isMain) expect(ofTimeouts.length).toBeGreaterThan(0);
    if (WITH_OPERATIONS.includes(id)) expect(ofOperations.length).toBeGreaterThan(0);
  });

  it.each([
    ['two faults begin at once', 'ping-heartbeat seed=3 duration=1.3s;@1s crash S3;@1s pause S3;@1ms crash S1'],
    [
      'a cut begins with a pause',
      'routing processes=4 duration=2s;network delay=40ms;set links=line mode=path;@1.5s cut S1-S2;@150ms crash S3;@1.5s pause S1',
    ],
    [
      'a lock would hold the request up too',
      'spanner duration=400ms;network delay=5ms;set epsilon=1ms;@43ms C1 transfer from=Alice amount=30;@119ms C2 audit;@0s degrade C2->B1 delay=20ms;@0s delay A1-B1.1 by=84ms;@68ms drop B1-A1.1;@69ms crash B1',
    ],
  ])('is a cause although %s', (_, lines) => {
    const run = runText(lines.replaceAll(';', '\n'));
    const found = [operationsOf(run), timeoutsOf(run, 1_000_000)].flatMap((subjects) => judged(run, subjects));
    expect(new Set(found)).toEqual(new Set(['']));
  });

  it.runIf(isTested('chain'))('is no cause if it came after the loss, as a guess from the present state has it', () => {
    const run = runText('chain duration=740ms\n@500ms C1 read x\n@500ms drop C1-S3.1\n@600ms crash S3');
    const guess = ({ scenario }: Simulation) => ({
      text: 'S3 is down.',
      blames: scenario.faults.flatMap(({ kind }, index) => (kind === 'crash' ? index : [])),
    });
    expect(judged(run, operationsOf(run, guess))).toEqual([expect.stringContaining('S3 is down.')]);
    expect(judged(run, operationsOf(run))).toEqual(['']);
  });

  it.runIf(isTested('raft'))('is no cause if the request would have waited anyway', () => {
    const run = runText('raft seed=42 duration=1s\n@500ms isolate C1\n@400ms crash S2\n@600ms C1 write x=1');
    const guess = ({ scenario }: Simulation) => ({
      text: 'S2 is down.',
      blames: scenario.faults.flatMap(({ kind }, index) => (kind === 'crash' ? index : [])),
    });
    expect(judged(run, operationsOf(run, guess))).toEqual([expect.stringContaining('S2 is down.')]);
  });
});
