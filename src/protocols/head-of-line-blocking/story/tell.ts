/** The sentence of the moment: which packet is missing, and who waits for it. */

import { count, inMs, listOf } from '../../../core/base/words.ts';
import {
  type OutcomeTelling,
  type RunSoFar,
  type Scenario,
  stateIn,
  type Telling,
  type Trace,
  type TraceEvent,
  type World,
} from '../../../core/sim/define.ts';
import { tellOddTimeout } from '../../common/odd-timeout.ts';
import { type Browser, browser } from '../algorithm/browser.ts';
import { detailOf, messageAt, stepOf, type Version } from '../algorithm/messages.ts';
import { blockedRows, latestPage, piecesOf, type Waterfall } from './waterfall.ts';

export const VERSIONS: Readonly<Record<Version, string>> = { http1: 'HTTP/1.1', http2: 'HTTP/2', http3: 'HTTP/3' };

export function tell(event: TraceEvent, world: () => World, scenario: Scenario, trace: Trace): Telling | undefined {
  const told = ofPacket(event, world, { scenario, trace }) ?? ofBrowser(event, world, trace);
  return told && { ...told, focus: { chain: 1, effects: false } };
}

/** Losses, and what is sent again. */
function ofPacket(event: TraceEvent, world: () => World, run: RunSoFar): Telling | undefined {
  const { trace } = run;
  const { process = '', cause } = event;
  if (cause === undefined) return undefined;
  if (event.kind === 'lost') {
    if (event.reason === 'crashed' || event.reason === 'cut') return undefined;
    const type = messageAt(trace, cause)?.type;
    const what = type === 'Data' ? 'A packet' : type === 'Get' ? 'A request' : 'An ack';
    const text = `${what} from ${trace.lanes[trace.from(cause)]} to ${trace.lanes[trace.to(cause)]} is lost.`;
    return { title: `${what} is lost`, text, phrases: { fault: 'is lost' } };
  }
  const isTimer = trace.kind(cause) === 'timer';
  const timeout = (what: string) =>
    tellOddTimeout(event, world(), run) ?? `${process} gets no acknowledgement for ${what} in time.`;
  if (event.kind === 'send' && isTimer && trace.word(cause) === 'requestTimeout')
    return { title: 'Asked again', text: `${timeout('a request')} It asks again.` };
  if (detailOf('declare-lost', event) === undefined) return undefined;
  return isTimer
    ? { title: 'A packet times out', text: `${timeout('a packet')} It takes the packet for lost.` }
    : {
        title: 'Queued again',
        text: `${process} gets acknowledgements for later packets only. It takes the earlier one for lost, and queues it again.`,
      };
}

function ofBrowser(event: TraceEvent, world: () => World, trace: Trace): Telling | undefined {
  const { process = '' } = event;
  const delivered = detailOf('deliver', event);
  const disorder = delivered && ofDisorder(process, delivered);
  if (disorder) return { title: 'Out of order', text: disorder, weight: 'harm' };
  const name = stepOf(event)?.name ?? event.kind;
  if (name === 'duplicate')
    return {
      title: 'A duplicate is dropped',
      text: `${process} gets a packet that it already has, and drops the duplicate.`,
    };
  if (!TOLD.includes(name)) return undefined;
  const state = stateIn(browser, world(), process);
  if (state === undefined) return undefined;
  const version = VERSIONS[state.version];
  const who = `${version}:`;
  if (event.kind === 'respond')
    return trace.answered(event.operation)?.status === 'ok'
      ? {
          title: `${version} ends`,
          text: `${listOf(finishedAt(event.at, world(), trace)) || version}: all resources are complete. The page is loaded.`,
        }
      : { title: `${version} gives up`, text: `${who} ${process} times out, and gives up the page.`, weight: 'key' };
  if (name === 'hold') {
    const text = ofWaiting(who, process, state);
    return text === undefined ? undefined : { title: `${version} waits`, text, weight: 'key' };
  }
  return {
    title: 'Requests go out',
    text: ofRequest(who, process, state),
    weight: state.complete.length === 0 ? 'detail' : 'turn',
  };
}

/** The versions whose page is complete at this instant. */
function finishedAt(at: number, world: World, trace: Trace): readonly string[] {
  const versions = world.processes.flatMap(({ id }) => {
    const state = stateIn(browser, world, id);
    return state && latestPage(trace, id)?.until === at ? [VERSIONS[state.version]] : [];
  });
  return [...new Set(versions)];
}

/** Of the last page of each browser. */
export function outcome(world: World, { scenario, trace }: RunSoFar): OutcomeTelling | undefined {
  const loads = scenario.clients.flatMap((client) => {
    const page = latestPage(trace, client);
    const state = stateIn(browser, world, client);
    return page && state ? [{ ...page, version: state.version, blocked: blockedRows(page).length }] : [];
  });
  const [worst, ...rest] = loads.toSorted((a, b) => b.blocked - a.blocked);
  if (worst === undefined) return undefined;
  const harm = ofFlaw(worst, scenario);
  if (harm) return { ...harm, result: 'harm', isKey: true };
  const end = { result: 'fine', title: 'The page is loaded', isKey: true } as const;
  if (worst.blocked === 0) {
    const times = loads
      .slice(0, 3)
      .flatMap(({ from, until, version }) =>
        until === null ? [] : [`${inMs(until - from, 0)} over ${VERSIONS[version]}`],
      );
    return {
      ...end,
      text: `No packet had to wait for a missing one. The page is loaded${times.length > 0 ? ` in ${listOf(times)}` : ''}.`,
    };
  }
  const blocks = `blocked ${count(worst.blocked, 'resource')}`;
  const others = rest.slice(0, 2).map(({ version, blocked }) => `${blocked} over ${VERSIONS[version]}`);
  const text =
    others.length === 0
      ? `${REACH[worst.version]} That ${blocks}.`
      : `A missing packet holds up its whole TCP connection or QUIC stream. Over ${VERSIONS[worst.version]} that ${blocks}, against ${others.join(' and ')}.`;
  return {
    ...end,
    text,
    safe: worst.until === null ? undefined : `A missing packet ${blocks}.`,
    phrases: { fault: blocks },
  };
}

const REACH: Readonly<Record<Version, string>> = {
  http1:
    'An HTTP/1.1 connection carries one resource at a time, and the rest queue. A missing packet holds up only its own connection.',
  http2: 'HTTP/2 sends all resources over one TCP connection, so every packet behind a missing one must wait.',
  http3: 'HTTP/3 gives each resource its own QUIC stream, so a missing packet holds up only that stream.',
};

function ofFlaw({ rows, client }: Waterfall, { flaws }: Scenario): Telling | undefined {
  const short = rows.filter((row) => row.complete !== null && piecesOf(row) < row.packets.length).length;
  if (flaws.includes('no-de-duplication') && short > 0) {
    const fault = `calls ${count(short, 'resource')} complete`;
    return {
      title: 'Pieces are missing',
      text: `Some packets arrive twice, and ${client} counts both copies. So it ${fault} while pieces are still missing.`,
      phrases: { fault },
    };
  }
  const stuck = rows.filter(({ packets }) =>
    packets.some(({ used, waitsFor }) => used === null && waitsFor !== null),
  ).length;
  if (!flaws.includes('no-retransmission') || stuck === 0 || rows.every(({ lost }) => lost.length === 0))
    return undefined;
  const fault = `${count(stuck, 'resource')} ${stuck === 1 ? 'stays' : 'stay'} blocked`;
  return {
    title: 'The page does not load',
    text: `A lost packet is never sent again. The packets behind it wait in vain, so ${fault} at ${client}. The page is not loaded.`,
    phrases: { fault },
  };
}

type Delivered = { readonly resource: number; readonly index: number; readonly expected: number };
const TOLD: readonly string[] = ['discover', 'hold', 'respond'];

/** What only happens where a rule is left out. */
function ofDisorder(process: string, { resource, index, expected }: Delivered): string | undefined {
  if (index === expected) return undefined;
  const piece = `${process} uses piece ${index + 1} of resource ${resource}`;
  return index > expected
    ? `${piece} without waiting for piece ${expected + 1}. So it puts the resource together in the wrong order.`
    : `${piece} after a later one, or twice.`;
}

function ofRequest(who: string, process: string, { version, complete, resources, connections }: Browser): string {
  if (complete.length === 0) return `${who} ${process} asks for a page.`;
  const all = count(resources, 'resource');
  if (version !== 'http1') return `${who} ${process} asks for all ${all} at once, over one connection.`;
  const used = Math.min(connections, resources);
  const left = resources - connections;
  const rest = left > 0 ? ` ${left} must wait for a free connection.` : '';
  return `${who} ${process} asks for one resource on ${used === 1 ? 'one connection' : `each of ${used} connections`}.${rest}`;
}

/** Packets that are there and can't be used. */
function ofWaiting(who: string, process: string, { version, buffers }: Browser): string | undefined {
  const held = Object.values(buffers).flatMap((buffer) => Object.values(buffer.held));
  if (held.length === 0) return undefined;
  const missing = Object.values(buffers).reduce((sum, buffer) => {
    const places = Object.values(buffer.held).map(({ seq }) => seq + 1);
    return sum + Math.max(buffer.next, ...places) - buffer.next - places.length;
  }, 0);
  const waiting = new Set(held.map(({ resource }) => resource)).size;
  const wait = `${count(waiting, 'resource')} ${waiting === 1 ? 'waits' : 'wait'} for ${missing === 1 ? 'one missing packet' : `${missing} missing packets`}`;
  return version === 'http2'
    ? `${who} ${wait}. ${process} has ${count(held.length, 'packet')} that it can't use yet.`
    : `${who} ${wait}. That blocks no other ${version === 'http3' ? 'stream' : 'connection'}.`;
}
