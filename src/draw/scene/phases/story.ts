/** Computes the content of the phases form at one time, before layout. */

import { memoize } from '../../../core/base/memoize.ts';
import { abridged, oneLine } from '../../../core/base/words.ts';
import type { ProcessId } from '../../../core/model/scenario.ts';
import type { Trace } from '../../../core/model/trace/trace.ts';
import type { EventId } from '../../../core/model/trace/trace-event.ts';
import type { PhaseReader, Phases, Tally } from '../../../core/scene/phases.ts';
import type { EventNote } from '../../../core/sim/protocol/telling.ts';
import { visibilityIn } from '../../../story/marks/visibility.ts';
import { withNames } from '../../../story/names.ts';
import type { SceneInput } from '../input/scene-input.ts';
import { type Band, bandAt, readBands, type Stop } from './bands.ts';
import { essentialBands, isMentioned, readKeptBands, showsEssentials } from './essentials.ts';
import { readerOf } from './reader.ts';

export interface Story {
  readonly input: SceneInput;
  /** It has only the essential bands. */
  readonly isBrief: boolean;
  readonly lanes: readonly ProcessId[];
  readonly reader: PhaseReader;
  /** The first event that was read. */
  readonly first: EventId;
  /** All bands including future events, so that their widths stay stable. */
  readonly whole: readonly Band[];
  /** The bands up to the playhead. */
  readonly bands: readonly Band[];
  /** The stops up to the playhead, band by band. */
  readonly stops: readonly Stop[];
  readonly notes: readonly (EventNote & { readonly stop: Stop })[];
  /** The stop of the moment's event. */
  readonly acting: Stop | undefined;
  /** The band that the sentence is about; −1 if there is none. */
  readonly current: number;
  /** The bands of the focus, the most important first. */
  readonly wanted: readonly number[];
  /** The bands of the focus's faint messages. They keep their tallies where they are shown. */
  readonly context: readonly number[];
  /** Bands are grouped under headings, which take the place of their numbers. */
  readonly hasParts: boolean;
  /** The process that acts, if the sentence names it. */
  readonly subject: ProcessId | undefined;
  /** Replaces ids with names and truncates the text. */
  say(text: string): string;
}

export type LaneTally = Tally & { readonly process: ProcessId; readonly stop: Stop };

/** A long run is read in overlapping windows that advance by this many events, to bound the cost of a picture. */
const STRETCH = 800;
/** The most events that one picture reads. */
export const WINDOW = 2 * STRETCH;
const LONGEST_WORDS = 40;

/** The bands of the window that begins at `first`. The reader is new for each picture, so its `bands` stand for it. */
const bandsFrom = memoize(
  (trace: Trace, first: EventId, reader: PhaseReader, lanes: readonly ProcessId[], _: Phases) =>
    readBands(trace.prefix(Math.min(trace.length, first + WINDOW)), first, reader, lanes),
  (trace, first, _, lanes, { bands }) => [trace, first, JSON.stringify([lanes, bands])],
);

export function storyOf(input: SceneInput, phases: Phases): Story {
  const { run, world, content, moment, focus, only } = input;
  const { trace, scenario } = run;
  const all = new Set(phases.lanes ?? [...scenario.clients, ...scenario.processes]);
  const lanes = [...all].filter((id) => only?.includes(id) !== false);
  const reader = readerOf(phases, run);
  const first = Math.max(0, Math.floor(world.events / STRETCH) - 1) * STRETCH;
  const end = Math.min(trace.length, first + WINDOW);
  const read = bandsFrom(trace, first, reader, lanes, phases);
  const essentials = showsEssentials(input) ? essentialBands(input, first, reader, lanes) : [];
  const isBrief = essentials.length > 0;
  const whole = withoutHiddenBands(isBrief ? essentials : read, input, (kept) =>
    readKeptBands(kept, trace.prefix(isBrief ? world.events : end), first, reader, lanes),
  );
  const bands = whole.filter((band) => band.first < world.events).map((band) => bandAt(band, world.events));
  const arrows = bands.flatMap((band) => band.arrows);
  const bandsOf = (weight: string) =>
    arrows
      .filter(({ send }) => focus.some((one) => one.weight === weight && one.message?.send === send.id))
      .flatMap(({ start }) => start.band)
      .reverse();
  const stops = whole.flatMap((band) => band.stops).filter(({ event }) => event < world.events);
  const notes = (input.hidesNotes ? [] : (moment?.focus?.notes ?? [])).flatMap((note) => {
    const [drawn] = stopsOf(note.event, stops, trace);
    const stop = drawn ?? (note.event === moment?.event ? looseStop(note.event, bands, trace) : undefined);
    return stop && lanes.includes(stop.process) ? { ...note, stop } : [];
  });
  const acting = moment?.event === undefined ? [] : stopsOf(moment.event, stops, trace);
  const focusBands = [...bandsOf('key'), ...acting.map(({ band }) => band), ...bandsOf('chain')];
  const current = focusBands[0] ?? bands.length - 1;
  const latest = moment?.at === world.at ? [] : [bands.length - 1];
  const wanted = [...new Set([current, ...latest, ...focusBands, ...notes.map(({ stop }) => stop.band)])].filter(
    (index) => index >= 0,
  );
  const say = (text: string) => abridged(withNames(content.named, oneLine(abridged(text))), LONGEST_WORDS);
  const hasSilence = focus.some(({ fate }) => fate === 'silent');
  const hasParts = whole.some((band) => band.arrows[0]?.part !== undefined);
  const subject = input.about.processes.find((id) => id === moment?.process);
  const hasMessages = (id: ProcessId) =>
    read.some((band) => band.arrows.some(({ from, to }) => from === id || to === id));
  const isIdle = (id: ProcessId) =>
    (scenario.clients.includes(id) || !hasMessages(id)) &&
    !isMentioned(input, id) &&
    !stops.some(({ process }) => process === id) &&
    !arrows.some(({ to }) => to === id);
  return {
    input,
    isBrief,
    lanes: isBrief ? lanes.filter((id) => !isIdle(id)) : lanes,
    subject,
    hasParts,
    reader,
    first,
    whole,
    bands,
    stops,
    notes,
    acting: acting[0],
    // The sentence of a fault is about no band, unless a message of it is in focus.
    current: moment?.faults && moment.at === world.at && bandsOf('key').length === 0 && !hasSilence ? -1 : current,
    wanted,
    context: bandsOf('sibling'),
    say,
  };
}

/** A band goes if the author has hidden all its arrows so far. Any other keeps its messages, which its tally counts. */
function withoutHiddenBands(
  bands: readonly Band[],
  { moment, world }: SceneInput,
  reread: (kept: readonly Band[]) => readonly Band[],
): readonly Band[] {
  const { hidden } = visibilityIn(moment);
  const kept = bands.filter(({ arrows }) => {
    const sent = arrows.filter(({ send }) => send.id < world.events);
    return sent.length === 0 || sent.some(({ send }) => !hidden.includes(send.id));
  });
  return kept.length === bands.length ? bands : reread(kept);
}

/** Whether the band may be shown: it has started, or a normal run has it here. Others would reveal the future. */
export function mayShowBand({ bands, reader, input }: Story, { index, number, title }: Band): boolean {
  return index < bands.length || (!input.hidesNotes && !input.hidesFuture && reader.usual[number - 1] === title);
}

/** The stop at which an event is drawn, if there is one. */
function stopsOf(event: EventId, stops: readonly Stop[], trace: Trace): readonly Stop[] {
  const own = stops.filter(({ process, at }) => at === trace.at(event) && process === trace.lanes[trace.lane(event)]);
  const stop =
    own.find(({ badges }) => badges.some((badge) => badge.event.id === event)) ??
    own.findLast((one) => one.event <= event && (one.kind === 'send') === (trace.kind(event) === 'send')) ??
    own[0];
  return stop ? [stop] : [];
}

/** A stop for an event that no band draws, such as a timeout that sends nothing. */
function looseStop(event: EventId, bands: readonly Band[], trace: Trace): Stop | undefined {
  const band = bands.findLast(({ first }) => first < event)?.index;
  const process = trace.lanes[trace.lane(event)] ?? '';
  return band === undefined
    ? undefined
    : { kind: 'step', process, band, event, at: trace.at(event), sources: [], badges: [] };
}

/** Where a process's tally stands: at the arrival that it acts on, or else at its last one in the band. */
export function countingStop({ stops, index }: Band, process: ProcessId): Stop | undefined {
  const own = stops.filter(
    (one) => one.process === process && one.kind === 'arrival' && one.sources[0]?.band === index,
  );
  return own.find(({ badges }) => badges.length > 0) ?? own.at(-1);
}

/** The tally of the process that the sentence is about, or else of the band's first receiver that has one. */
export function tallyIn(story: Story, bands: readonly Band[], index: number): LaneTally | undefined {
  const { reader, say, subject = '' } = story;
  const band = bands[index];
  if (band === undefined) return undefined;
  const earlier = bands.slice(0, index + 1);

  for (const process of new Set([subject, ...band.arrows.map(({ to }) => to)])) {
    const latest = band.arrows.findLast(({ to }) => to === process)?.send;
    const stop = countingStop(band, process);
    if (latest === undefined || stop === undefined) continue;
    const isKnown = (one: Stop) => one.process === process && one.event <= stop.event;
    const received = ({ arrows }: Band) =>
      arrows
        .filter(({ ends }) => ends.some((end) => end.stop?.kind === 'arrival' && isKnown(end.stop)))
        .map(({ send }) => send);
    const done = story.stops.filter(isKnown).flatMap(({ badges }) => badges.map(({ event }) => event));
    const tally = reader.tallyOf?.({
      process,
      latest,
      heard: earlier.flatMap(received),
      heardInBand: received(band),
      done,
    });
    if (tally !== undefined) return { process, stop, heading: say(tally.heading), votes: tally.votes };
  }
  return undefined;
}

/** With `labels types`, the types of its messages. */
export function titleOf({ input, say }: Story, { title, arrows }: Band): string {
  const types = input.run.scenario.labels ? arrows.map(({ send }) => send.type) : [];
  return [...new Set(types)].join(', ') || say(title);
}
