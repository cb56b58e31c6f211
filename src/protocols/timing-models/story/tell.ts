/** Tells how long the client waits, when it suspects the server, and whether it is right. */

import { count, inMs } from '../../../core/base/words.ts';
import {
  type OutcomeTelling,
  type ProcessId,
  type RunSoFar,
  type Scenario,
  stateIn,
  type Telling,
  type Trace,
  type TraceEvent,
  type Wait,
  type World,
  withStatus,
} from '../../../core/sim/define.ts';
import { outagesOf } from '../../../draw/scene/plot/parts.ts';
import { falseSuspicions, opinionsOf, unnoticedOutcome, waitForSuspects } from '../../common/detection.ts';
import { tellOddTimeout } from '../../common/odd-timeout.ts';
import { stepOf } from '../algorithm/messages.ts';
import { timingProcess } from '../algorithm/process.ts';

export function tell(event: TraceEvent, world: () => World, scenario: Scenario, trace: Trace): Telling | undefined {
  const [client = '', server = ''] = scenario.processes;
  if (event.kind === 'resume' && event.process === server) {
    const trusts = withStatus(world(), 'up', [client]).length > 0 && !stateIn(timingProcess, world(), client)?.suspects;
    return trusts
      ? { title: 'The pause ends', text: `${server} runs again before a request of ${client} times out.` }
      : undefined;
  }
  const step = stepOf(event);
  if (step?.name === 'ask' && step.detail.request === 3)
    return {
      title: 'Timing the replies',
      text: `${client} sends request after request, and measures how long each reply takes.`,
    };
  if (step?.name === 'trust')
    return { title: 'A reply arrives', text: `A reply arrives, so ${client} trusts ${server} again.` };
  if (step?.name !== 'suspect') return undefined;
  const status = world().processes.find(({ id }) => id === server)?.status;
  const silence = `No reply within ${inMs(step.detail.timeout, 0)}`;
  const odd = tellOddTimeout(event, world(), { scenario, trace });
  const lead = odd ? `${odd} It suspects a crash.` : `${silence}, so ${client} suspects a crash.`;
  if (status === 'crashed')
    return {
      title: 'A correct suspicion',
      text: `${lead} That is right: ${server} has crashed.`,
      phrases: odd ? {} : { now: silence },
      weight: 'key',
    };
  return {
    title: 'A false suspicion',
    text: `${!odd && scenario.flaws.includes('forget-the-way-back') ? 'The timeout allows no time for the reply’s way back. ' : ''}${lead} That is wrong: ${server} is ${status === 'paused' ? 'only paused' : 'up'}.`,
    phrases: { fault: 'That is wrong' },
    weight: 'harm',
  };
}

export function outcome(world: World, { scenario, trace }: RunSoFar): OutcomeTelling {
  const [client = '', server = ''] = scenario.processes;
  const { timing, gst } = scenario.model;
  const wrong = falseSuspicions(trace);
  const { timeout = 0, bound = 0 } = stateIn(timingProcess, world, client) ?? {};
  if (wrong.length > 0) {
    const mistakes = `suspected ${server} wrongly ${count(wrong.length, 'time')}`;
    const lesson =
      gst !== undefined &&
      gst < world.at &&
      scenario.faults.length === 0 &&
      wrong.every((id) => trace.at(id) - timeout < gst)
        ? 'That stopped at the global stabilization time (GST), when delays became bounded.'
        : whyWrong(
            wrong.map((id) => trace.at(id)),
            { scenario, trace },
          );
    return {
      result: 'harm',
      title: count(wrong.length, 'false suspicion'),
      text: `${client} ${mistakes}. ${lesson}`,
      phrases: { fault: mistakes },
      isKey: true,
    };
  }
  const safe = 'There was no false suspicion.';
  const unnoticed = unnoticedOutcome(opinionsOf({ scenario, trace }, [client]));
  if (unnoticed) return { ...unnoticed, safe, isKey: true };
  if (trace.steps('suspect').length === 0)
    return {
      result: withStatus(world, 'paused', [server]).length > 0 ? 'open' : 'fine',
      title: 'No suspicion',
      text: `No request has timed out, so ${client} has not suspected ${server}.`,
      safe,
      isKey: true,
    };
  const noticed = { result: 'fine', title: 'The crash is noticed', safe, isKey: true } as const;
  if (timing !== 'synchronous' || timeout < bound)
    return { ...noticed, text: `Requests of ${client} timed out only while ${server} was down.` };
  const promise = `replies within ${inMs(bound, 0)}`;
  return {
    ...noticed,
    text: `This system is synchronous: a live server always ${promise}. So unless a message is lost, a missing reply proves a crash.`,
    phrases: { settled: promise, now: 'a missing reply' },
  };
}

function whyWrong(times: readonly number[], { scenario, trace }: RunSoFar): string {
  const [, server = ''] = scenario.processes;
  const pauses = outagesOf(trace, server, Infinity);
  if (times.every((at) => pauses.some(({ span }) => span[0] <= at && at <= span[1])))
    return `${server} was only paused, but a timeout cannot tell a pause from a crash.`;
  return scenario.model.timing === 'asynchronous'
    ? 'In an asynchronous system delays have no bound, so a timeout proves nothing.'
    : 'When a reply can miss the timeout, a timeout proves nothing.';
}

export function waitsFor(process: ProcessId, world: World): Wait | undefined {
  const state = stateIn(timingProcess, world, process);
  if (!state?.asks) return undefined;
  if (state.suspects) return waitForSuspects(process, [state.answerer]);
  return world.processes[0]?.snapshot.value === 'waiting'
    ? { text: `${process} waits for the reply to request ${state.request}.`, needs: [state.answerer] }
    : undefined;
}
