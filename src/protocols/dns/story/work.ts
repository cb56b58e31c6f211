/** Lookups and changes should be answered. "No such name" is an answer. */

import { say, type Words } from '#say';
import { isDownAtEnd, receivedSince } from '../../common/recent-history.ts';
import { diskMeasure, tellAnswers, waitingClient } from '../../common/request-words.ts';
import type { Job, ProcessId, RunResult, RunSoFar, Tally, Trace, Wait, Work, World } from '../../toolkit.ts';
import { countMeasure, eventsOfKind, harmMeasure, inReach, operationJobs, stateIn, timeText } from '../../toolkit.ts';
import { AUTHORITY } from '../algorithm/cast.ts';
import { lastReceived, lastSent, stepsIn } from '../algorithm/messages.ts';
import { replyCounts, resolver } from '../algorithm/resolver.ts';
import { hasLostZone, oldAnswers } from './outcome.ts';

export function work(_: World, run: RunSoFar): readonly Work[] {
  const jobs = operationJobs(run).map((job) => ({
    ...job,
    // Lazy, because it searches the trace and few reasons are shown.
    get reason() {
      return job.status === 'refused' ? whyFailed(job, run.trace) : undefined;
    },
  }));
  return ['lookup', 'change'].map((id) => ({
    id,
    jobs: jobs.filter(({ input }) => (input.op === 'read') === (id === 'lookup')),
    tell: (tally) => tellMixed(tally, id, run.trace) ?? tellAnswers(tally, id),
    wait: `The wait for one ${id}`,
  }));
}

/** Failed and unanswered lookups have different causes. The lab adds that of the unanswered ones. */
function tellMixed({ planned, done, refused }: Tally, noun: string, trace: Trace): Words | undefined {
  const unanswered = planned - done - refused;
  if (refused === 0 || unanswered === 0) return undefined;
  const failures = stepsIn('fail', trace);
  const [server = 'a name server', other] = new Set(failures.map(({ detail }) => detail.server));
  const wasDown = failures.every(({ id }) => isDownAtEnd(trace.prefix(id), server));
  const why =
    other === undefined && wasDown
      ? say`because ${server} was down`
      : say`for lack of an answer from ${other ? say`a name server` : server}`;
  return say`${refused} of ${planned} ${noun}s failed ${why}, and ${unanswered} more got no answer.`;
}

function whyFailed({ process = '', until = 0 }: Job, trace: Trace): Words | undefined {
  const [result] = receivedSince(trace.prefix(trace.countAt(until)), process, 'Result', until);
  const [failure] = result
    ? stepsIn('fail', trace, { process: result.from, events: trace.cause(result.id), latest: 1 })
    : [];
  if (failure === undefined) return undefined;
  const { server } = failure.detail;
  const past = trace.prefix(failure.id);
  const query = lastSent(
    'Query',
    past,
    ({ from, payload }) => from === failure.process && payload.name === failure.detail.name,
  );
  const isIgnored = (['Referral', 'Answer'] as const).some((type) =>
    lastReceived(type, past, ({ to, payload }) => to === failure.process && payload.id === query?.payload.id),
  );
  const isCutOff = eventsOfKind(past, 'lost').some((id) => past.cause(id) === query?.send && past.word(id) === 'cut');
  let why: Words = isCutOff ? say`from which it was cut off` : say`from which no answer came in time`;
  if (isDownAtEnd(past, server)) why = 'which was down';
  if (isIgnored) why = say`whose reply it had ignored`;
  return say`At ${timeText(failure.at)} ${failure.process} gave up on ${server}, ${why}.`;
}

export function measures(_: World, run: RunSoFar): readonly RunResult[] {
  const queries = eventsOfKind(run.trace, 'send').filter((id) => run.trace.word(id) === 'Query');
  return [
    diskMeasure(hasLostZone(run)),
    harmMeasure('stale-answers', 'The number of outdated answers', oldAnswers(run).length),
    countMeasure('queries', 'The number of queries to name servers', queries.length),
  ];
}

export function waitsFor(who: ProcessId, world: World): Wait | undefined {
  const client = waitingClient<{ readonly resolver: ProcessId }>(world, who);
  if (!client?.current) return waitOfResolver(who, world);
  const { op, key } = client.current;
  const server = op === 'read' ? (client.current?.via ?? client.memory.resolver) : AUTHORITY;
  const behind = inReach(world, who, [server]).length > 0 ? waitOfResolver(server, world, key) : undefined;
  const text = say`${who} waits for ${server}.`;
  return behind ? { ...behind, text: say`${text} ${behind.text}`, via: server } : { text, needs: [server] };
}

function waitOfResolver(who: ProcessId, world: World, wanted?: string): Wait | undefined {
  const { searches = {} } = stateIn(resolver, world, who) ?? {};
  const [name, search] = Object.entries(searches).find(([one]) => wanted === undefined || one === wanted) ?? [];
  return (
    search && {
      text: say`${who} has asked ${search.server} about ${name}, and has no answer.`,
      assumes: [replyCounts],
      needs: [search.server],
    }
  );
}
