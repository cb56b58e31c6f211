/** The sentences on GC pauses and draining. */
import { say, type Words } from '#say';
import type { AtStep, Occasion, ProcessId, Telling, Trace, TrueTime } from '../../toolkit.ts';
import { count, joined } from '../../toolkit.ts';
import { balancerIn } from '../algorithm/balancer.ts';
import { permits } from '../algorithm/breaker.ts';
import { BALANCER } from '../algorithm/cast.ts';
import { isDrained, mayDrain } from '../algorithm/drain.ts';
import { hasLeaders } from '../algorithm/leaders.ts';
import { type AtServer, type Collection, type Drain, type Queued, stepsIn } from '../algorithm/messages.ts';
import { backendOf } from '../algorithm/policy.ts';

const focus = { chain: 0, effects: false };

export const gcSteps = {
  drain({ who, world, detail: { server } }: AtStep<Drain>): Telling {
    const state = balancerIn(world());
    const hasOthers = state.backends.some(({ drain, breaker }) => drain === null && permits(breaker));
    const reaction = hasLeaders(state)
      ? say`But only the leader can serve its requests, so they cannot go elsewhere.`
      : hasOthers
        ? say`${who} drains it: new requests go to other servers.`
        : say`But ${who} counts no other server as healthy and ready.`;
    return {
      text: say`${server} has warned that it needs a GC pause soon. ${reaction}`,
      title: `${server} warns of GC`,
      weight: 'key',
      rule: mayDrain,
      despite: [mayDrain, isDrained],
      focus,
    };
  },

  collect({ who, world, detail: { isPlanned, waiting } }: AtStep<Collection>): Telling {
    const state = balancerIn(world());
    const text = joined([
      isPlanned
        ? say`${who} begins its <now>GC pause</now>, as ${BALANCER} told it to.`
        : say`The heap of ${who} is full, so it stops for a <now>GC pause</now>.`,
      state.options.gc === 'unannounced'
        ? say`Nothing tells ${BALANCER}.`
        : !isPlanned && backendOf(state, who).drain === null && 'It is not drained.',
      waiting > 0 ? say`Its queue holds ${count(waiting, 'request')}.` : isPlanned && 'Its queue is empty.',
    ]);
    return { text, title: `GC pause at ${who}`, focus };
  },

  collected({ who, detail: { waiting } }: AtStep<Queued>): Telling {
    const ends = say`The GC pause of ${who} ends.`;
    if (waiting === 0)
      return { text: say`${ends} No request had to wait for it.`, title: 'Nobody waited for GC', focus };
    const fault = count(waiting, 'request');
    return {
      text: say`${ends} It has held up <fault>${fault}</fault>.`,
      title: 'Requests waited for GC',
      weight: 'key',
      focus,
    };
  },

  undrain({ who, detail: { server, isReported } }: AtStep<AtServer & { readonly isReported: boolean }>): Telling {
    const title = `${server}: drain ends`;
    return isReported
      ? {
          text: say`${server} has reported the end of a GC pause, so ${who} stops draining it.`,
          title,
          weight: 'detail',
        }
      : {
          text: say`${who} has no report of a finished GC pause from ${server}. It stops waiting, and ends the drain.`,
          title,
        };
  },
};

/** A sentence if the server was in a GC pause between `since` and now. */
export function tellPauseSince(server: ProcessId, since: TrueTime, { past, world }: Occasion): Words | undefined {
  if (balancerIn(world()).options.gc === 'off') return undefined;
  if (world().processes.some(({ id, snapshot }) => id === server && snapshot.value === 'collecting'))
    return say`${server} is in a GC pause.`;
  const [last] = stepsIn('collected', past, { process: server, latest: 1 });
  return last !== undefined && last.at > since ? say`${server} has just had a GC pause.` : undefined;
}

/** Counts at the end of each pause, so a request that waits through two counts twice. */
export function heldByPauses(trace: Trace): number {
  return stepsIn('collected', trace).reduce((sum, { detail }) => sum + detail.waiting, 0);
}

export function tellPauses(trace: Trace): Words {
  const pauses = trace.steps('collected').length;
  if (pauses === 0)
    return trace.steps('collect').length === 0 ? say`No server had a GC pause.` : say`No GC pause has ended.`;
  const held = heldByPauses(trace);
  return say`In ${count(pauses, 'GC pause')}, ${held === 0 ? 'no request' : count(held, 'request')} had to wait.`;
}
