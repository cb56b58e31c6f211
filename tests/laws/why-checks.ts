/**
 * What the words of a reason assert about its run. A check reads the sentence and the events, and knows nothing of the
 * condition that gave the sentence.
 */
import { isSame } from '../../src/core/base/is-same.ts';
import { memoize } from '../../src/core/base/memoize.ts';
import { timeText } from '../../src/core/base/words.ts';
import type { Fault, FaultKind } from '../../src/core/model/scenario.ts';
import { sendsHitBy } from '../../src/core/model/trace/fault-hits.ts';
import { eventsOfKind } from '../../src/core/sim/define/work.ts';
import { passingWorld, type Simulation } from '../../src/core/sim/engine/simulation.ts';
import { leadingRole } from '../../src/story/leading-role.ts';

/** The fault is the last of `run`, and `before` lacks it. */
interface Case {
  readonly run: Simulation;
  readonly before: Simulation;
  readonly fault: Fault;
  readonly isTolerated: boolean;
  readonly text: string;
}

interface Check {
  readonly asserts: string;
  readonly pattern: RegExp;
  /** It is only for these kinds of fault. */
  readonly on?: readonly FaultKind[];
  holds(one: Case, ...found: string[]): boolean;
}

const knownEvents = memoize((_: Simulation) => new Map());
const events = (run: Simulation, kind) =>
  knownEvents(run).getOrInsertComputed(kind, () => eventsOfKind(run.trace, kind).map((id) => run.trace.seen(id)));
const eventsAt = (run, kind, time) => events(run, kind).filter(({ at }) => timeText(at) === time);
const since = ({ run, fault }: Case, kind) => events(run, kind).filter(({ at }) => at >= fault.at);
const ownSince = (one: Case, kind) => since(one, kind).filter(({ process }) => process === one.fault.process);
const meanwhile = (one: Case, kind) =>
  since(one, kind).filter(({ at }) => at > one.fault.at && at < (one.fault.until ?? Infinity));
const aimedAt = memoize(({ run }: Case) =>
  sendsHitBy(run.trace, run.scenario.faults.length - 1).map((id) => run.trace.seen(id)),
);
const arrivals = (one: Case) =>
  events(one.run, 'receive').filter(({ cause }) => aimedAt(one).some(({ id }) => id === cause));
const stateOf = (run, process, at) => passingWorld(run, at).processes.find(({ id }) => id === process);
const isBack = (one: Case) =>
  one.fault.kind === 'isolate'
    ? one.fault.until <= one.run.reached
    : [...ownSince(one, 'restart'), ...ownSince(one, 'resume')].length > 0;

/** The events of these kinds in the time that both runs have. */
function compared({ run, before }: Case, ...kinds): string[] {
  const end = Math.min(run.reached, before.reached);
  const shared = (one) => kinds.flatMap((kind) => events(one, kind)).filter(({ at }) => at <= end);
  return [run, before].map((one) =>
    shared(one)
      .map(({ at, process, to, type, name }) => [at, process, to, type, name])
      .join(' '),
  );
}

/** The messages that the fault loses or delays. */
function missing(one: Case) {
  const lost = since(one, 'lost').map(({ cause }) => one.run.trace.seen(cause));
  return 'message' in one.fault ? aimedAt(one) : lost;
}

/** How often each run takes a step that matches, in the time that both have. After a crash, only those about it. */
function stepCounts({ run, before, fault }: Case, pattern: RegExp): number[] {
  const isAbout = ({ detail }) => fault.kind !== 'crash' || (detail.member ?? fault.process) === fault.process;
  const end = Math.min(run.reached, before.reached);
  return [run, before].map(
    (one) =>
      events(one, 'step')
        .filter(({ at, name }) => at <= end && pattern.test(name))
        .filter(isAbout).length,
  );
}

/** For each group of `size` that the protocol needs, how many of it run at each of these times. */
function running(run, size, times) {
  const needs = run.protocol.tolerance.needs({ ...run, world: passingWorld(run, run.reached) });
  const countIn = (among) => (at) =>
    passingWorld(run, at).processes.filter(({ id, status }) => status === 'up' && among.includes(id)).length;
  return needs.filter(({ among }) => among.length === Number(size)).map(({ among }) => times.map(countIn(among)));
}

const LOSSES: readonly FaultKind[] = ['drop', 'cut', 'partition', 'isolate', 'crash'];

export const CHECKS: readonly Check[] = [
  {
    asserts: 'the same messages are sent',
    pattern: /never reads the time|do not jump|No message needs|do not depend on the time/,
    on: ['skew', 'cut', 'partition', 'isolate'],
    holds: (one) => new Set(compared(one, 'send')).size === 1,
  },
  {
    asserts: 'the fault breaks no safety claim',
    pattern:
      /wrong|safe|twice|only once|covers|allow for|tolerate|outvote|forge |loses nothing|no promise|no harm|cannot (change|let)|never erase|follows its send|in order|no reading depends|monotonic clock|however late/,
    holds({ run, before, isTolerated }) {
      const isBroken = ({ verdicts }) => verdicts.some(({ type, holds }) => type === 'safety' && holds === false);
      // Any change of timing can bring out a flaw, or the harm of another fault.
      const isPlain = run.scenario.flaws.length === 0 && before.scenario.faults.length === 0;
      return !isTolerated || !isPlain || isBroken(before) || !isBroken(run);
    },
  },
  {
    asserts: 'a message arrives at that time',
    pattern: /reaches (\w+) at ([\d.]+ s)/,
    holds: ({ run }, to, time) => eventsAt(run, 'receive', time).some(({ process }) => process === to),
  },
  {
    asserts: 'it is elected at that time',
    pattern: /at ([\d.]+ s) it elects (\w+)/,
    holds: ({ run }, time, leader) =>
      eventsAt(run, 'step', time).some(({ process, detail }) => process === leader && detail.role === 'leader'),
  },
  {
    asserts: 'the leader steps down to that term, in which the other is a candidate',
    pattern:
      /^(\w+) (?:returns with the higher term (\d+) and deposes the leader (\w+)|cannot hear the leader (\w+) .* term (\d+))/,
    holds(one, process, term, leader, unheard, otherTerm) {
      const roles = since(one, 'step').filter(
        ({ name, detail }) => name === 'role' && detail.term === Number(term ?? otherTerm),
      );
      const has = (id, role) => roles.some((step) => step.process === id && step.detail.role === role);
      return has(process, 'candidate') && has(leader ?? unheard, 'follower');
    },
  },
  {
    asserts: 'so many remain',
    pattern: /^(\d+) of (\d+) .* remains?,/,
    holds(one, count, size) {
      const times = [one.fault, ...meanwhile(one, 'fault')].map(({ at }) => at);
      return running(one.run, size, times).some((counts) => Math.min(...counts) === Number(count));
    },
  },
  {
    asserts: 'so few are running',
    pattern: /^\w+ ([\d.]+ s).* only (\d+) of (\d+) .* running/,
    holds: ({ run }, time, count, size) =>
      running(
        run,
        size,
        eventsAt(run, 'fault', time).map(({ at }) => at),
      )
        .flat()
        .includes(Number(count)),
  },
  {
    asserts: 'the copy arrives',
    pattern: /copy|twice|once|however|second|repeated|at most one|only one|the first reply|already has/,
    on: ['duplicate'],
    holds: (one) => /reliable link/.test(one.text) || arrivals(one).some(({ copy }) => copy !== undefined),
  },
  {
    asserts: 'the copy leaves the disk of its receiver as it was',
    pattern:
      /changes nothing|nothing new|(?<!takes effect )only once|no (step|task runs or counts|reply counts) twice|never appends|does not run|discards|ignores|no second|data stay/,
    on: ['duplicate'],
    holds(one) {
      const [, copy] = arrivals(one);
      const isAlone = events(one.run, 'receive').every(
        ({ id, at, process }) => id === copy?.id || at !== copy?.at || process !== copy.process,
      );
      if (copy === undefined || !isAlone) return true;
      return isSame(...[copy.at - 1, copy.at].map((at) => stateOf(one.run, copy.process, at).stable));
    },
  },
  {
    asserts: 'the late message arrives',
    pattern:
      /still (arrives|reaches|beats|gets response|gets the reply)|whenever the message arrives|however late|late message/,
    on: ['delay'],
    holds: (one) => arrivals(one).length > 0,
  },
  {
    asserts: 'a message is lost',
    pattern: /\blost\b|misses a write|without it,|without the (ack|confirmation)|no single exchange|gets no answer/,
    on: LOSSES,
    holds: (one) => one.run.trace.streams || missing(one).length > 0,
  },
  {
    asserts: 'an end of a missing message sends it, or what it answers, again',
    pattern:
      /sends (it|its message|“.*”) again|is sent again, and|repeats(?! an answer only when)|retrie[sd]|(asks|pings \w+) again(?! *\.$)|keeps asking until|try again|a later (fetch|round)|again and again|are then sent/,
    on: [...LOSSES, 'delay'],
    holds(one) {
      const sends = events(one.run, 'send');
      const isAgain = (lost, { id, process, type }) =>
        id > lost.id &&
        [lost.process, lost.to].includes(process) &&
        sends.some((old) => old.id <= lost.id && old.type === type);
      return (
        one.run.trace.streams ||
        one.fault.kind === 'crash' ||
        missing(one).some((lost) => sends.some((send) => isAgain(lost, send)))
      );
    },
  },
  {
    asserts: 'the missing message is not sent again',
    pattern:
      /nothing is sent again|does not (retry,|send it again)|none sends|sends a lost packet again|never sends one again/,
    on: ['drop', 'delay'],
    holds(one) {
      const contentOf = ({ process, to, type, payload }) => JSON.stringify([process, to, type, payload]);
      const [lost] = aimedAt(one);
      return !events(one.run, 'send').some((send) => send.id > lost.id && contentOf(send) === contentOf(lost));
    },
  },
  {
    asserts: 'a timer fires after the fault',
    pattern:
      /(?<!nobody |only when \w+ )times out|(after|until|at|for) (its|the) timeout|each timeout|only by timeouts|runs out/,
    holds: (one) => since(one, 'timer').length > 0,
  },
  {
    asserts: 'the fault fires a timer',
    pattern: /early|sooner|any time|timer|timeout|when it finishes/,
    on: ['trigger'],
    holds: (one) => ownSince(one, 'timer').some(({ at, timer }) => at === one.fault.at && timer === one.fault.timer),
  },
  {
    asserts: 'the process is back',
    pattern:
      /restart(s before|,|\.| it| the)|is back|back (to|with)|after the pause|afterwards|learns a route|fetches the (log|blocks)|goes on from there|serves no request until/,
    on: ['crash', 'pause', 'isolate', 'wipe'],
    holds: isBack,
  },
  {
    asserts: 'the process handles messages when its pause ends',
    pattern: /handles its|messages wait for|late message|however late/,
    on: ['pause'],
    holds: (one) => ownSince(one, 'receive').some(({ at }) => at === one.fault.until),
  },
  {
    asserts: 'its disk outlasts the crash',
    pattern: /keeps .* on disk|its disk keeps/,
    on: ['crash'],
    holds: (one) => !ownSince(one, 'restart')[0]?.wiped,
  },
  {
    asserts: 'one process hears from the other',
    pattern:
      /(\w+) (?:gets \w+|hears the rumor|hears no gossip .* the rumor|asks the other .* decision) from ([A-Z]\w*\d)/,
    holds: (one, to, from) =>
      events(one.run, 'receive').some((arrival) => arrival.process === to && arrival.from === from),
  },
  {
    asserts: 'the process does not lead',
    pattern: /^(\w+) (?:is only a follower|only waits for the lease)/,
    holds: ({ run, fault }, process) =>
      run.protocol.describe(stateOf(run, process, Math.max(fault.at - 1, 0)).snapshot).role !==
      leadingRole(run.protocol)?.id,
  },
  {
    asserts: 'the process leads at the end of the fault',
    pattern: /^(?:Only the leader )?(\w+) (?:stays leader|takes writes)/,
    holds: ({ run, fault }, process) =>
      run.protocol.describe(stateOf(run, process, Math.min(fault.until ?? Infinity, run.reached) - 1).snapshot).role ===
      'leader',
  },
  {
    asserts: 'the process sends nothing meanwhile',
    pattern: /sends nothing meanwhile|sends no request|has nothing to do/,
    holds: (one) =>
      meanwhile(one, 'send').every(({ process }) => process !== one.fault.process) ||
      ownSince(one, 'restart').some(({ at }) => at < (one.fault.until ?? Infinity)),
  },
  {
    asserts: 'nothing is sent to the process meanwhile',
    pattern: /nobody (asks|sends it)|without asking|misses no message/,
    holds: (one) => meanwhile(one, 'lost').every(({ cause }) => one.run.trace.seen(cause).to !== one.fault.process),
  },
  {
    asserts: 'no more is suspected or changed than without the fault',
    pattern:
      /nobody suspects|suspects nothing|no suspicion|no node notices|marks none|no table changes|chain does not change|keeps its session|missed pings/,
    holds(one) {
      const [now, usual] = stepCounts(one, /^(suspect|fail|route|configure|time-out)$/);
      return now <= usual;
    },
  },
  {
    asserts: 'what the process has sent arrives while it is down',
    pattern: /arrive although it is down/,
    holds: (one) => meanwhile(one, 'receive').some(({ from }) => from === one.fault.process),
  },
  {
    asserts: 'a later message reaches the receiver of the missing one',
    pattern: /a later one tells|any later heartbeat|Another message shows|makes up for|that one reaches/,
    on: ['drop', 'delay'],
    holds: (one) =>
      aimedAt(one).some((lost) =>
        since(one, 'receive').some(({ cause, process }) => cause > lost.id && process === lost.to),
      ),
  },
  {
    asserts: 'that database has cast that vote',
    pattern: /^(\w+) (?:votes|has voted|keeps its) (yes|no)/,
    holds: ({ run }, voter, vote) =>
      events(run, 'step').some(
        ({ process, name, detail }) => process === voter && name === 'vote' && detail.yes === (vote === 'yes'),
      ),
  },
  {
    asserts: 'others go on meanwhile',
    pattern:
      /(grows|the job|decide|leads|quorum) without|keeps committing|need not wait|waits for no|no permission from|reads in that time are hits/,
    on: ['crash', 'pause', 'isolate'],
    holds: (one) => since(one, 'step').some(({ process }) => process !== one.fault.process),
  },
];

/** The checks that the sentence calls for, each with its result. */
export function checksOf(one: Case): { readonly asserts: string; readonly holds: boolean }[] {
  return CHECKS.flatMap(({ asserts, pattern, on, holds }) => {
    const found = (on?.includes(one.fault.kind) ?? true) && pattern.exec(one.text);
    return found ? { asserts, holds: holds(one, ...found.slice(1)) } : [];
  });
}
