/** Tells how long the client waits, when it suspects the server, and whether it is right. */
import { say, uncoloured } from '#say';
import { tellOddTimeout } from '../../common/odd-timeout.ts';
import { type AtStep, count, inMs, joined, narration, type Telling, whyUnanswered } from '../../toolkit.ts';
import { collectsEarly } from '../algorithm/collector.ts';
import { lastStep, type messages, type Pause, type Suspicion, type steps } from '../algorithm/messages.ts';
import { replyCounts, timeoutLength } from '../algorithm/process.ts';
import { limitsIn } from '../figures/round-trips.ts';

export const tell = narration<typeof messages, typeof steps>({
  steps: {
    ask: ({ who, detail }) => {
      const text = say`${who} sends request after request, and measures how long each reply takes.`;
      return detail.request === 3 ? { title: 'Timing the replies', text } : undefined;
    },
    trust: ({ who, detail }) => ({
      title: 'A reply arrives',
      text: say`A reply arrives, so ${who} trusts ${detail.process} again.`,
      despite: [replyCounts],
    }),
    suspect: ofSuspicion,
    collect: ofPause,
    defer: ({ who, detail }) => ({
      title: 'A request waits',
      text: say`Request ${detail.request} arrives while ${who} collects garbage, so it waits.`,
    }),
  },
});

function ofPause({ who, event, detail, past, decided }: AtStep<Pause>): Telling | undefined {
  const pause = say`collect the garbage of ${count(detail.garbage, 'job')}, which needs ${inMs(detail.length, 0)}.`;
  const common = { weight: 'key' } as const;
  if (!decided(collectsEarly)?.result)
    return {
      ...common,
      title: 'A long pause',
      text: say`The heap of ${who} is full. It <now>pauses</now> to ${pause}`,
    };
  if (lastStep('collect', past, ({ id }) => id < event.id)) return undefined;
  const plain = say`${who} <now>pauses</now> to ${pause}`;
  return {
    ...common,
    title: 'An early pause',
    text: say`${plain} Collecting early keeps each pause short.`,
    plain,
    rule: collectsEarly,
  };
}

function ofSuspicion(at: AtStep<Suspicion>): Telling {
  const { who, event, detail, scenario, past, world, decided } = at;
  const server = detail.process;
  const status = world().processes.find(({ id }) => id === server)?.status;
  const odd = tellOddTimeout(event, world(), { scenario, trace: past });
  const lead = odd
    ? say`${odd} It suspects a crash.`
    : say`<now>No reply within ${inMs(detail.timeout, 0)}</now>, so ${who} suspects a crash.`;
  const rule = odd ? undefined : timeoutLength;
  const verdict =
    status === 'crashed'
      ? say`That is right: ${server} has crashed.`
      : say`<fault>That is wrong</fault>: ${server} is ${status === 'paused' ? 'only paused' : 'up'}.`;
  const plain = say`${odd ? lead : say`${who} has waited ${inMs(detail.timeout, 0)}, and suspects a crash.`} ${verdict}`;
  const basis = { ...whyUnanswered(at), rule, assumes: [replyCounts], plain };
  if (status === 'crashed') {
    const text = say`${lead} ${verdict}`;
    return { title: 'A correct suspicion', text, weight: 'key', ...basis };
  }
  const asked = lastStep('ask', past)?.at ?? event.at;
  const isCollecting = status !== 'paused' && world().processes[1]?.snapshot.value === 'collecting';
  // A request that is lost or still on its way would be late without the pause too.
  const isHeld = isCollecting && lastStep('defer', past)?.detail.request === detail.request;
  if (!odd && isHeld && event.at - asked > limitsIn(world()).bound) {
    const text = say`Request ${detail.request} <fault>misses its deadline</fault> while ${server} collects garbage. ${uncoloured(lead)}`;
    return { title: 'A missed deadline', text, weight: 'harm', ...basis };
  }
  const mistake = !odd && decided(timeoutLength)?.departs && 'The timeout allows no time for the reply’s way back.';
  const text = joined([mistake, uncoloured(lead), verdict]);
  return { title: 'A false suspicion', text, weight: 'harm', ...basis };
}
