/**
 * The timeline is a record: in its window, each message that is not routine has an arrow or is counted in a fold.
 * What it has to show is read from the trace.
 */

import { least, pairs, range } from 'd3';
import { describe, expect, it } from 'vitest';
import { payloadOf } from '../../src/core/model/trace/payload.ts';
import { printText } from '../../src/core/scenario/text/print.ts';
import { extentOf } from '../../src/draw/timeline/axes/plane.ts';
import { xOf } from '../../src/draw/timeline/axes/scale.ts';
import { drawFolds } from '../../src/draw/timeline/excerpt/folds.ts';
import { arrowEnds } from '../../src/draw/timeline/messages/arrow-ends.ts';
import { handlerOf, hasArrived, triggeringMessage } from '../../src/story/find-messages.ts';
import { moments } from '../../src/story/moments/moments.ts';
import { clickedRun } from '../support/clicked-runs.ts';
import { counter } from '../support/counter.ts';
import { galleryRun } from '../support/gallery-run.ts';
import { picker } from '../support/random-clicks.ts';
import { casesPerProtocol, sampled } from '../support/run-count.ts';
import { labProtocols } from '../support/tested-protocols.ts';
import { timelineOf } from '../support/timeline.ts';

const checked = counter();
const SEED = Number(process.env.LIGHTCONE_SEED ?? 1);
const PHONE = { width: 374, height: 440 };

/** The page and files share `chooseAxis` and `excerptOn`. While the run plays, the page has no spotlight. */
function viewsOf(run, pick) {
  const { duration } = run.scenario;
  const told = () => pick(moments(run)).at;
  const any = () => Math.round((run.reached * pick(range(1, 100))) / 100);
  const around = (at, length) => ({
    at,
    window: { from: Math.max(at - length, 0), to: Math.min(at + length, duration) },
  });
  const slide = told();
  return [
    { at: told() },
    { at: any(), spotlight: undefined },
    around(told(), Math.ceil(duration / pick([4, 12, 40]))),
    { at: any(), window: { from: 0, to: duration } },
    { at: told(), ...PHONE },
    { at: run.reached, ...PHONE },
    { at: told(), clocks: pick(['lamport', 'vector']) },
    { at: told(), standsAlone: true },
    { at: told(), standsAlone: true, ...PHONE },
    { at: slide, until: slide + 0.5, isSlide: true },
  ];
}

function sendsIn({ trace, protocol }, from, to) {
  return range(trace.countAt(Math.ceil(from) - 1), trace.countAt(to)).filter(
    (id) =>
      trace.kind(id) === 'send' &&
      trace.from(id) !== trace.to(id) &&
      !protocol.isRoutine?.(trace.word(id), payloadOf(trace, id)),
  );
}

function arrowsOf(laneArea) {
  const drawn = laneArea.excerpt.flights.filter(({ send, end, ending }) => arrowEnds(laneArea, send, end, ending));
  return new Set(drawn.map(({ send }) => send));
}

function endOf({ scale, until, reached, excerpt }) {
  return Math.min(scale.window.to, until, reached, excerpt.end);
}

function middleOf({ x, width }) {
  return x + width / 2;
}

function heldBy(fold) {
  return fold.exchanges.flatMap(({ sends }) => sends);
}

function missingMessages({ laneArea }) {
  const { trace, scale, excerpt } = laneArea;
  const arrows = arrowsOf(laneArea);
  const counted = excerpt.folds.flatMap(heldBy);
  const shown = new Set([...arrows, ...counted]);
  checked.add('messages', shown.size);
  return [
    ...sendsIn(laneArea, scale.window.from, endOf(laneArea))
      .filter((send) => !shown.has(send))
      .map((send) => `${trace.address(send)} is missing`),
    ...(shown.size < arrows.size + counted.length ? ['a message is shown twice'] : []),
  ];
}

/** A fold that holds a message of the window says how many messages, or else how many operations, it holds. */
function wrongCounts({ laneArea, folds }) {
  const { trace, scale, excerpt, until, reached } = laneArea;
  const wanted = new Set(sendsIn(laneArea, scale.window.from, endOf(laneArea)));
  const known = Math.floor(Math.min(until, reached, excerpt.end));
  const plane = { ...laneArea, reached: known };
  const texts = drawFolds(plane, folds).filter(({ kind }) => kind === 'text');
  // The page covers the picture after the playhead.
  const cut = texts.filter(({ box }) => box.x > 0.5 && box.x + box.width > xOf(scale, known) + 0.5);
  if (cut.length > 0) return cut.map(({ text }) => `“${text}” of a fold reaches past the playhead`);
  return excerpt.folds.flatMap((fold) => {
    const sends = heldBy(fold).filter((id) => trace.kind(id) === 'send' && trace.at(id) <= known);
    if (!sends.some((send) => wanted.has(send))) return [];
    checked.add('folds');
    const done = fold.exchanges
      .flatMap(({ events }) => events)
      .filter((id) => trace.kind(id) === 'respond' && trace.at(id) <= known && trace.extra(id).status === 'ok');
    const { width } = extentOf(plane, fold);
    const words = texts
      .filter(({ box }) => least(folds, (one) => Math.abs(middleOf(extentOf(plane, one)) - middleOf(box))) === fold)
      .map(({ text }) => text)
      .join(' ');
    const [, operations] = /(\d+) (?:write|read|operation)/.exec(words) ?? [];
    const [, messages] = /(\d+) (?:message|repeat|lost)/.exec(words) ?? /×(\d+)/.exec(words) ?? [];
    const isTrue =
      (operations ?? messages) !== undefined &&
      Number(operations ?? done.length) === done.length &&
      Number(messages ?? sends.length) === sends.length &&
      !(words.includes('lost') && sends.some((send) => hasArrived(trace, send)));
    return isTrue ? [] : [`a fold of ${sends.length} messages, ${Math.round(width)} px wide, says “${words}”`];
  });
}

/** What a process sends in one step, of one type, is all drawn, all in one fold, or all routine and left out. */
function splitBroadcasts({ laneArea }) {
  const { trace, scale, excerpt } = laneArea;
  const arrows = arrowsOf(laneArea);
  const placeOf = (send) => (arrows.has(send) ? 'drawn' : excerpt.folds.findIndex((one) => heldBy(one).includes(send)));
  const sends = range(trace.countAt(scale.window.from), trace.countAt(endOf(laneArea))).filter(
    (id) => trace.kind(id) === 'send' && trace.from(id) !== trace.to(id),
  );
  const broadcasts = Map.groupBy(sends, (id) => `${handlerOf(trace, id)} ${trace.word(id)}`);
  return [...broadcasts.values()]
    .filter((all) => new Set(all.map(placeOf)).size > 1)
    .map(([first]) => `the broadcast of ${trace.address(first)} is split`);
}

function repliesAlone({ laneArea }) {
  const { trace, protocol, scale } = laneArea;
  const arrows = arrowsOf(laneArea);
  return [...arrows].flatMap((send) => {
    const { direction } = protocol.messages.find(({ type }) => type === trace.word(send)) ?? {};
    const request = direction === 'reply' ? triggeringMessage(trace, send) : undefined;
    const isDue = request !== undefined && trace.from(request) !== trace.to(request);
    checked.add('replies', Number(isDue));
    return isDue && trace.at(send) >= scale.window.from && !arrows.has(request)
      ? [`${trace.address(send)} has no request`]
      : [];
  });
}

/** Between two timestamps of a lane, each send and receipt has its own timestamp, or lies in a fold or behind dots. */
function skippedEvents({ laneArea, layers }) {
  const { trace, rows, scale, excerpt, clock, protocol } = laneArea;
  if (!clock) return [];
  const stamps = layers.stamps.filter(({ kind }) => kind === 'rect').map(({ box }) => box);
  const dots = layers.lines
    .filter(({ kind, fill, path }) => kind === 'path' && fill === 'ink' && path.includes('a'))
    .map(({ path }) => path.split('M')[2].split(/[,m]/).map(Number));
  const counted = new Set(excerpt.folds.flatMap(heldBy));
  const events = range(trace.countAt(scale.window.from), trace.countAt(endOf(laneArea))).filter((id) =>
    protocol.logicalClock
      ? trace.kind(id) === 'step' && trace.word(id) === 'stamp'
      : ['send', 'receive'].includes(trace.kind(id)) && !counted.has(id) && !counted.has(trace.cause(id)),
  );
  return rows.ordered.flatMap(({ lane, y }) => {
    const own = stamps.filter((box) => Math.abs(box.y + box.height / 2 - y) < 1).sort((a, b) => a.x - b.x);
    return pairs(own).flatMap(([a, b]) => {
      checked.add('gaps between timestamps');
      const isBetween = (x) => x > a.x + a.width && x < b.x;
      const skipped = events.find((id) => trace.lane(id) === lane && isBetween(xOf(scale, trace.at(id))));
      const isMarked = dots.some(([x, dotY]) => Math.abs(dotY - y) < 1 && x > a.x && x < b.x);
      return skipped === undefined || isMarked ? [] : [`event ${skipped} is left out between two timestamps`];
    });
  });
}

/** Without an excerpt, the view is zoomed in so far that it draws the whole trace. */
function defectsOf(drawn) {
  const checks = [missingMessages, wrongCounts, splitBroadcasts, repliesAlone, skippedEvents];
  return drawn.laneArea.excerpt ? checks.flatMap((check) => check(drawn).slice(0, 3)) : [];
}

/** Slides the window by about a third of its width, and compares the part that stays in view. */
function rearranged(run, at) {
  const areaAt = (time) => timelineOf(run, { at: time, spotlight: undefined }).laneArea;
  const first = areaAt(at);
  const second = areaAt(Math.min(Math.floor(first.scale.window.to), run.reached));
  const sends = sendsIn(run, second.scale.window.from, Math.min(endOf(first), endOf(second)));
  const [before, after] = [first, second].map(arrowsOf);
  const shift = (send) => xOf(first.scale, run.trace.at(send)) - xOf(second.scale, run.trace.at(send));
  const drawn = sends.filter((send) => before.has(send) || after.has(send));
  return drawn
    .filter((send) => before.has(send) !== after.has(send) || Math.abs(shift(send) - shift(drawn[0])) > 1)
    .slice(0, 1)
    .map((send) => `sliding on from ${at} moves ${run.trace.address(send)} by ${shift(send) - shift(drawn[0])} px`);
}

it.each(labProtocols.map((protocol) => [protocol.id, protocol]))('%s', (id, protocol) => {
  const pick = picker(SEED, `record/${id}`);
  for (let round = 0; round < sampled(casesPerProtocol(2)); round += 1) {
    const run = clickedRun(id, round);
    const defects = viewsOf(run, pick).flatMap((view) =>
      defectsOf(timelineOf(run, view)).map((defect) => `${JSON.stringify(view)}: ${defect}`),
    );
    expect([...defects, ...rearranged(run, pick(moments(run)).at)], printText(run.scenario, protocol)).toEqual([]);
  }
});

describe('a timeline that was made wrong', () => {
  it('is found to lack a request', () => {
    const run = galleryRun('two-phase-commit/all-vote-yes');
    const { laneArea, ...drawn } = timelineOf(run);
    const flights = laneArea.excerpt.flights.filter(({ send }) => run.trace.word(send).toLowerCase() !== 'prepare');
    const wrong = { ...drawn, laneArea: { ...laneArea, excerpt: { ...laneArea.excerpt, flights } } };
    expect(defectsOf(wrong).join()).toMatch(/is missing.*has no request/);
  });

  it('is found to draw a part of a heartbeat', () => {
    const run = galleryRun('raft/leader-paused');
    const { laneArea, ...drawn } = timelineOf(run, { window: { from: 3_100_000, to: 3_400_000 } });
    const { trace } = run;
    const beat = laneArea.excerpt.flights.find(({ send }) =>
      run.protocol.isRoutine(trace.word(send), payloadOf(trace, send)),
    );
    const flights = laneArea.excerpt.flights.filter((one) => one !== beat);
    expect(defectsOf({ ...drawn, laneArea })).toEqual([]);
    expect(
      defectsOf({ ...drawn, laneArea: { ...laneArea, excerpt: { ...laneArea.excerpt, flights } } }).join(),
    ).toContain('is split');
  });

  it('is found to count nothing', () => {
    const drawn = timelineOf(galleryRun('raft/leader-crashes'), { window: { from: 0, to: 10_000_000 } });
    const wrong = { ...drawn, folds: [] };
    expect(defectsOf(drawn)).toEqual([]);
    expect(defectsOf(wrong).join()).toContain('says “”');
  });

  it('is found to skip a timestamp', () => {
    const drawn = timelineOf(galleryRun('vector/by-hand'));
    const pills = drawn.layers.stamps.filter(({ kind }) => kind === 'rect');
    const middle = pills.filter(({ box }) => box.y === pills[0].box.y)[1];
    const stamps = pills.filter((one) => one !== middle);
    expect(defectsOf({ ...drawn, layers: { ...drawn.layers, stamps } }).join()).toContain('between two timestamps');
  });
});

checked.atLeast({ messages: 5000, folds: 10, replies: 100, 'gaps between timestamps': 6 });
