/** The front page's run, and what its main button does to it. */

import * as strings from '#strings/front.ts';
import { assert, present } from '../../../core/base/assert.ts';
import { atOnce } from '../../../core/base/at-once.ts';
import type { Fault, Scenario } from '../../../core/model/scenario.ts';
import { parseExactText } from '../../../core/scenario/text/exact-text.ts';
import { advance, rewind, type Simulation } from '../../../core/sim/engine/simulation.ts';
import { staged } from '../../../core/sim/staging/written.ts';
import { load } from '../../../protocols/loading.ts';
import { momentAfter } from '../../../store/edit-moment.ts';
import type { SessionStore } from '../../../store/session.ts';
import { readChapter } from '../../../story/moments/moments.ts';
import type { PageRun } from '../../document/open/open.ts';
import { nextLeader } from '../../player/offers/next-leader.ts';

/** A crashed leader restarts after this long, so that the button never runs out of servers, µs. */
const DOWNTIME = 800_000;
/** The run goes on for at least this long after a crash, µs. */
const AFTERMATH = 1_000_000;

/** It is short, so that it is drawn soon. Each crash makes it longer. */
export async function loadFrontRun(): Promise<PageRun> {
  const protocol = present(await load('raft'), 'Raft');
  const parsed = parseExactText('raft seed=42 clients=0 duration=1s', () => protocol);
  assert(parsed.ok, 'the run of the front page is valid');
  const scenario = { ...parsed.value, title: strings.runTitle };
  return { scenario, protocol, figure: undefined, at: 0, shows: undefined };
}

/**
 * Crashes the leader at the playhead, or else the next one to be elected, and moves the playhead there. Later faults
 * are dropped. False: no leader can be elected.
 */
export function crashLeader(session: SessionStore): boolean {
  const { simulation, cursor } = session.getState();
  const now = Math.floor(cursor);
  const faults = simulation.scenario.faults.filter(({ at }) => at <= now);
  const ahead = rerun(simulation, { ...simulation.scenario, faults, duration: now + DOWNTIME + AFTERMATH });
  const leader = nextLeader(ahead, now);
  if (leader === undefined) return false;
  const at = momentAfter(ahead, leader.at);
  const crash = staged<Fault>({ line: { kind: 'crash', process: 'leader', at, until: at + DOWNTIME } }, ahead.scenario);
  const duration = (Math.ceil(at / AFTERMATH) + 1) * AFTERMATH;
  const crashed = rerun(ahead, { ...ahead.scenario, faults: [...faults, crash], duration });
  session.revise(crashed, strings.crashTheLeader);
  session.seek(at);
  // A chapter has only a few moments. Each crash starts a new one, so that the tenth is told as fully as the first.
  const { scenario, reached } = crashed;
  session.setState({ chapter: { ...atOnce(readChapter(crashed, { from: at, to: reached })), scenario, reached } });
  return true;
}

function rerun(simulation: Simulation, scenario: Scenario): Simulation {
  return advance(rewind(simulation, scenario)[0], scenario.duration);
}
