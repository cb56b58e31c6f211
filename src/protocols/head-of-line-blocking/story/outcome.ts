/** How many resources a missing packet has blocked. */

import { say } from '#say';
import type { EndedRun, OutcomeTelling, Telling, World } from '../../toolkit.ts';
import { count, inMs, joined, listOf, separated, stateIn } from '../../toolkit.ts';
import { browser } from '../algorithm/browser.ts';
import { stepsIn, type Version } from '../algorithm/messages.ts';
import { mayUse } from '../algorithm/receive-buffer.ts';
import { streamOf } from '../algorithm/server.ts';
import { versionAt } from './browser-names.ts';
import { mixUpOutcome, slowOutcome } from './pipelining.ts';
import { blockedRows, latestPage, piecesOf, type Waterfall } from './waterfall.ts';

/** Of the last page of each browser. */
export function outcome(world: World, run: EndedRun): OutcomeTelling | undefined {
  const loads = run.scenario.clients.flatMap((client) => {
    const page = latestPage(run.trace, client);
    const state = stateIn(browser, world, client);
    return page && state ? [{ ...page, state, version: state.version, blocked: blockedRows(page).length }] : [];
  });
  const [worst, ...rest] = loads.toSorted((a, b) => b.blocked - a.blocked);
  if (worst === undefined) return undefined;
  const harm = ofDamage(worst, run) ?? mixUpOutcome(run);
  if (harm) return { ...harm, result: 'allowed', isKey: true };
  const slow = slowOutcome(loads);
  if (slow) return slow;
  const end = { result: 'fine', title: 'The page is loaded', isKey: true } as const;
  const times = loads
    .slice(0, 3)
    .flatMap(({ from, until, client }) =>
      until === null ? [] : [say`${inMs(until - from, 0)} over ${versionAt(world, client)}`],
    );
  const loaded = say`The page is loaded${times.length > 0 ? say` in ${listOf(times)}` : ''}.`;
  const nothing = run.trace.operations.length > loads.length ? 'In the last load, no packet' : 'No packet';
  if (worst.blocked === 0) return { ...end, text: joined([`${nothing} had to wait for a missing one.`, loaded]) };
  // The counts would praise a browser that lost more time in another way. HTTP/1.1 is slower anyway.
  const timeOf = ({ from, until }: Waterfall) => (until ?? Infinity) - from;
  if (rest.some((one) => one.version !== 'http1' && one.blocked < worst.blocked && timeOf(one) > timeOf(worst)))
    return { ...end, text: loaded };
  const blocks = say`blocked ${count(worst.blocked, 'resource')}`;
  const others = rest.slice(0, 2).map(({ client, blocked }) => say`${blocked} over ${versionAt(world, client)}`);
  // Browsers of one version have longer names, which leave less room.
  const isPlain = new Set(loads.map(({ version }) => version)).size === loads.length;
  const reach = isPlain ? say`its whole TCP connection or QUIC stream` : 'later ones';
  const text =
    others.length === 0
      ? say`${REACH[worst.version]} That <fault>${blocks}</fault>.`
      : say`A missing packet holds up ${reach}. Over ${versionAt(world, worst.client)} that <fault>${blocks}</fault>, against ${separated(others, ' and ')}.`;
  return {
    ...end,
    text,
    safe: worst.until === null ? undefined : say`A missing packet ${blocks}.`,
    assumes: [streamOf, mayUse],
    plain: say`The page is loaded. ${worst.client} had to hold back packets of ${count(worst.blocked, 'resource')}.`,
  };
}

const REACH: Readonly<Record<Version, string>> = {
  http1:
    'An HTTP/1.1 connection carries one resource at a time, and the rest queue. A missing packet holds up only its own connection.',
  http2: 'HTTP/2 sends all resources over one TCP connection, so every packet behind a missing one must wait.',
  http3: 'HTTP/3 gives each resource its own QUIC stream, so a missing packet holds up only that stream.',
};

function ofDamage({ rows, client }: Waterfall, { verdicts, trace }: EndedRun): Telling | undefined {
  const isBroken = (id: string) => verdicts.some(({ claim, holds }) => claim === id && holds === false);
  const short = rows.filter((row) => row.complete !== null && piecesOf(row) < row.packets.length).length;
  if (isBroken('whole') && short > 0) {
    const text = say`Some packets arrive twice, and ${client} counts both copies. So it <fault>calls ${count(short, 'resource')} complete</fault> while pieces are still missing.`;
    return { title: 'Pieces are missing', text };
  }
  const stuck = rows.filter(({ packets }) => packets.some(({ used, waitsFor }) => used === null && waitsFor !== null));
  if (!isBroken('page-loads') || stuck.length === 0 || stepsIn('declare-lost', trace).length > 0) return undefined;
  const fault = say`${count(stuck.length, 'resource')} ${stuck.length === 1 ? 'stays' : 'stay'} blocked`;
  const text = say`A lost packet is never sent again. The packets behind it wait in vain, so <fault>${fault}</fault> at ${client}. The page is not loaded.`;
  const plain = say`The page is not loaded: ${fault} at ${client}.`;
  return { title: 'The page does not load', text, assumes: [mayUse], plain };
}
