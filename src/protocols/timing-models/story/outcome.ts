/** What the timeouts of the run have proved. */
import { say, type Words } from '#say';
import { falseSuspicions, opinionsOf, unnoticedOutcome } from '../../common/detection.ts';
import type { OutcomeTelling, Risk, RunSoFar, Scenario, TrueTime, World } from '../../toolkit.ts';
import { count, inMs, joined, outagesOf, withStatus } from '../../toolkit.ts';
import { lastStep } from '../algorithm/messages.ts';
import { hasCollector } from '../algorithm/options.ts';
import { replyCounts, timeoutLength } from '../algorithm/process.ts';
import { falseSuspicion } from '../claims/claims.ts';
import { limitsIn } from '../figures/round-trips.ts';
import { realTimeOutcome } from './real-time.ts';

export function outcome(world: World, run: RunSoFar): OutcomeTelling {
  const { scenario, trace } = run;
  if (hasCollector(scenario)) return realTimeOutcome(world, run);
  const [client = '', server = ''] = scenario.processes;
  const wrong = falseSuspicions(trace).map((id) => trace.at(id));
  if (wrong.length > 0) {
    const stop = tellStop(wrong, world, run);
    const plain = joined([
      say`${client} <fault>suspected ${server} wrongly ${count(wrong.length, 'time')}</fault>.`,
      stop,
    ]);
    const text = stop ? plain : say`${plain} ${lessonOf(wrong, run)}`;
    return {
      result: 'allowed',
      title: count(wrong.length, 'false suspicion'),
      text,
      assumes: [timeoutLength, replyCounts],
      plain,
      isKey: true,
    };
  }
  const risk = lastStep('ask', trace) && riskIn(scenario);
  const end = { safe: 'There was no false suspicion.', isKey: true, risk };
  const unnoticed = unnoticedOutcome(opinionsOf(run, [client]));
  if (unnoticed) return { ...unnoticed, ...end };
  if (lastStep('suspect', trace) === undefined) {
    const result = withStatus(world, 'paused', [server]).length > 0 ? 'open' : 'fine';
    const text = say`No request has timed out, so ${client} has not suspected ${server}.`;
    return { ...end, result, title: 'No suspicion', text };
  }
  const noticed = { ...end, result: 'fine', title: 'The crash is noticed' } as const;
  const { timeout, bound } = limitsIn(world);
  if (scenario.model.timing !== 'synchronous' || scenario.model.service || timeout < bound)
    return { ...noticed, text: say`Requests of ${client} timed out only while ${server} was down.` };
  const settled = say`replies within ${inMs(bound, 0)}`;
  const text = say`This system is synchronous: a live server always <settled>${settled}</settled>. So unless a message is lost, <now>a missing reply</now> proves a crash.`;
  return { ...noticed, text };
}

function tellStop(mistakes: readonly TrueTime[], world: World, { scenario }: RunSoFar): Words | undefined {
  const { gst = Infinity } = scenario.model;
  const { timeout } = limitsIn(world);
  return gst < world.at &&
    !scenario.model.service &&
    scenario.faults.length === 0 &&
    mistakes.every((at) => at - timeout < gst)
    ? say`That stopped at the global stabilization time (GST), when delays became bounded.`
    : undefined;
}

function lessonOf(mistakes: readonly TrueTime[], { scenario, trace }: RunSoFar): Words {
  const { timing } = scenario.model;
  const [, server = ''] = scenario.processes;
  const pauses = outagesOf(trace, server, Infinity);
  if (mistakes.every((at) => pauses.some(({ span }) => span[0] <= at && at <= span[1])))
    return say`${server} was only paused, but a timeout cannot tell a pause from a crash.`;
  return timing === 'asynchronous'
    ? say`In an asynchronous system delays have no bound, so a timeout proves nothing.`
    : say`When a reply can miss the timeout, a timeout proves nothing.`;
}

function riskIn({ model }: Scenario): Risk | undefined {
  if (!model.service && (model.timing === 'synchronous' || model.gst === 0)) return undefined;
  const why = model.service
    ? say`A request can wait in the server’s queue for any time`
    : model.timing === 'asynchronous'
      ? say`In an asynchronous system delays have no bound`
      : say`Until the global stabilization time (GST) delays have no bound`;
  return { text: say`${why}, so a server that is up can be suspected.`, damage: falseSuspicion.id };
}
