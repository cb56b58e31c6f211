/** The plain diagram of any run shows only what happened, and nothing in it can be taken for something else. */
import { describe, expect, it } from 'vitest';
import { distanceToBox, distanceToSegment, overlaps } from '../../src/core/base/geometry.ts';
import { withScenario } from '../../src/core/sim/engine/handle.ts';
import { runDiagram } from '../../src/draw/diagram/space-time/run-diagram.ts';
import { distanceToTrack, passesThrough } from '../../src/draw/track.ts';
import { eventQuery } from '../../src/story/marks/mark-query.ts';
import { MARKED_EVENTS } from '../../src/story/marks/placed-marks.ts';
import { clickedRun } from '../support/clicked-runs.ts';
import { counter } from '../support/counter.ts';
import { galleryRun } from '../support/gallery-run.ts';
import { picker } from '../support/random-clicks.ts';
import { casesPerProtocol } from '../support/run-count.ts';
import { labProtocols } from '../support/tested-protocols.ts';

const checked = counter();
const SEED = Number(process.env.LIGHTCONE_SEED ?? 1);

function sample(protocol, number) {
  const pick = picker(SEED, `${protocol.id} ${number}`);
  const run =
    number % 3 === 2 ? galleryRun(`${protocol.id}/${pick(protocol.gallery).path}`) : clickedRun(protocol.id, number);
  const choices = {
    isDown: pick([true, false]),
    isToScale: pick([true, false, false]),
    stamps: pick(['none', 'none', 'lamport', 'vector']),
    from: pick([0, 0, Math.round(run.reached / 3)]),
    to: run.reached,
  };
  while (!runDiagram(run, choices).layout && choices.to > choices.from)
    choices.to = Math.floor((choices.from + choices.to) / 2);
  return { run, ...runDiagram(run, choices) };
}

function gapBetween(box, points) {
  if (passesThrough(points, box)) return 0;
  const corners = [box.x, box.x + box.width].flatMap((x) => [box.y, box.y + box.height].map((y) => ({ x, y })));
  return Math.min(
    ...corners.map((one) => distanceToTrack(one, { points })),
    ...points.map((one) => distanceToBox(one, box)),
  );
}

const shapesOf = (drawing) => drawing.layers.flatMap(({ shapes }) => shapes);

const APPEARANCES = [
  { isDown: true },
  { isDown: false, isUp: true },
  { isToScale: true },
  { hasRows: true },
  { stamps: 'none' },
  { stamps: 'lamport' },
  { stamps: 'vector' },
  { hasLetters: true, hasWords: false, hasPhases: true, coloursBy: 'sender', dashesBy: 'kind' },
];

/** The run with a cut behind a random dot of each lane. */
function withCut({ run, layout }, pick) {
  const marks = layout.lanes.flatMap((_, lane) => {
    const dots = layout.dots.filter((dot) => dot.lane === lane && dot.event < MARKED_EVENTS);
    if (dots.length === 0) return [];
    const { event } = pick(dots);
    return {
      kind: 'style',
      at: eventQuery(run, event),
      on: run.trace.kind(event) === 'send' ? run.trace.lanes[run.trace.lane(event)] : undefined,
      text: 'cut',
    };
  });
  return withScenario(run, { ...run.scenario, marks });
}

/** What a reader sees of each send and receipt: its place among those of its lane, and its side of each cut. */
function meaningOf({ trace }, { dots, arrows, content: { cuts } }) {
  const ends = arrows.flatMap(({ send, from, to }) => [
    [send, from],
    ...(to === undefined ? [] : [[dots[to].event, to]]),
  ]);
  return new Map(
    ends.map(([event, dot]) => {
      const sides = cuts.slice(0, 1).map(({ places }) => dot <= places[dots[dot].lane]?.dot);
      return [event, { lane: trace.lane(event), dot, sides }];
    }),
  );
}

describe.each(labProtocols)('$id', (protocol) => {
  let drawn: ReturnType<typeof sample>[] | undefined;
  const samples = () => {
    drawn ??= Array.from({ length: casesPerProtocol(3) }, (_, number) => sample(protocol, number));
    return drawn;
  };

  it('has each arrow go forward from its send to its receipt, and each event on its lane in order', () => {
    for (const { run, layout, choices } of samples()) {
      checked.add('arrows', layout.arrows.length);
      const along = choices.isDown ? 'y' : 'x';
      for (const [index, dot] of layout.dots.entries()) {
        expect(choices.lanes[dot.lane]).toBe(run.trace.lanes[run.trace.lane(dot.event)]);
        expect(distanceToSegment(dot, ...layout.lanes[dot.lane].ends)).toBeLessThan(0.01);
        expect(dot[along] + 0.01).toBeGreaterThan(layout.dots[index - 1]?.[along] ?? 0);
      }
      for (const { send, from, to, points, ending } of layout.arrows) {
        expect(layout.dots[from].events).toContain(send);
        expect(points.at(-1)[along]).toBeGreaterThan(points[0][along]);
        if (ending === 'arrived') expect(run.trace.cause(layout.dots[to].event)).toBe(send);
      }
    }
  });

  it('lets no arrow pass through another event or a stamp, and no label cover another', () => {
    const inRows = samples().map(({ run, choices }) => runDiagram(run, { ...choices, hasRows: true }));
    for (const { layout } of [...samples(), ...inRows]) {
      for (const { from, to, points } of layout.arrows) {
        const isHit = (dot, index) =>
          (index !== from && index !== to && distanceToTrack(dot, { points }) < 5) ||
          (dot.label && passesThrough(points, dot.label.box));
        expect(layout.dots.filter(isHit)).toEqual([]);
      }
      const boxes = [...layout.lanes, ...layout.dots, ...layout.arrows].flatMap(({ label }) => label?.box ?? []);
      expect(boxes.filter((box) => boxes.some((other) => other !== box && overlaps(box, other)))).toEqual([]);
    }
  });

  it('puts a label nearer to its own arrow than to any other, or counts it as missing', () => {
    for (const { layout } of samples()) {
      const keyOf = ({ from, words }) => `${from} ${words?.text}`;
      const labelled = layout.arrows.filter(({ label }) => label);
      checked.add('labels', labelled.length);
      for (const arrow of labelled) {
        const others = layout.arrows.filter((one) => keyOf(one) !== keyOf(arrow));
        const nearest = Math.min(...others.map(({ points }) => gapBetween(arrow.label.box, points)));
        expect(gapBetween(arrow.label.box, arrow.points)).toBeLessThan(nearest);
      }
      expect(labelled.length + layout.unplaced).toBe(
        new Set(layout.arrows.filter(({ words }) => words?.text).map(keyOf)).size,
      );
    }
  });

  it('has a dot for each event so far and for nothing else, and builds up without moving anything', () => {
    for (const { layout, draw, steps } of samples()) {
      const until = steps[steps.length >> 1];
      const part = shapesOf(draw(until)).filter(({ kind }) => kind !== 'path');
      const dots = part.filter(({ radius, box }) => 2 * radius >= box.width);
      expect(dots).toHaveLength(layout.dots.filter(({ at, isCrash }) => at <= until && !isCrash).length);
      const whole = new Set(shapesOf(draw()).map((shape) => JSON.stringify(shape)));
      expect(part.filter((shape) => !whole.has(JSON.stringify(shape)))).toEqual([]);
    }
  });

  it('changes no order and no cut for an option of appearance, and only hides for a filter', () => {
    for (const [number, sampled] of samples().entries()) {
      const pick = picker(SEED, `cut ${protocol.id} ${number}`);
      const run = withCut(sampled, pick);
      const { choices } = sampled;
      const meaning = (change) => {
        const { layout } = runDiagram(run, { ...choices, ...change });
        return layout && meaningOf(run, layout);
      };
      const plain = meaning({});
      const hidden = pick(choices.lanes);
      const filters = [
        { lanes: choices.lanes.filter((id) => id !== hidden) },
        { omitted: [pick(protocol.messages).type] },
        { hasSteps: false },
      ];
      for (const change of [...APPEARANCES, ...filters]) {
        const changed = meaning(change) ?? plain;
        if (!filters.includes(change)) expect(changed.size).toBe(plain.size);
        const latest = new Map();
        for (const [event, { lane, dot, sides }] of [...changed].sort(([a], [b]) => a - b)) {
          if (sides.length > 0) expect(sides, JSON.stringify(change)).toEqual(plain.get(event).sides);
          expect([plain.has(event), dot >= (latest.get(lane) ?? 0)]).toEqual([true, true]);
          latest.set(lane, dot);
          checked.add('sides of a cut', sides.length);
        }
      }
    }
  });

  it('gives no stamp away in an exercise', () => {
    for (const { run, choices } of samples()) {
      const { layout, draw } = runDiagram(run, { ...choices, isBlank: true });
      const titles = protocol.messages.map(({ title }) => title);
      const allowed = [...layout.content.lanes.map(({ text }) => text), ...titles].join(' ');
      const shapes = shapesOf(draw());
      expect(shapes.filter(({ text = '' }) => /\d/.test(text) && !allowed.includes(text))).toEqual([]);
      const boxes = shapes.filter(({ kind, stroke }) => kind === 'rect' && stroke);
      expect(boxes).toHaveLength(layout.dots.filter(({ stamp }) => stamp).length);
      expect(new Set(boxes.map(({ box }) => box.width)).size).toBeLessThan(2);
    }
  });
});

checked.atLeast({ arrows: 400, labels: 300, 'sides of a cut': 7000 });
