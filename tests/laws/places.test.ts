/** After any sequence of presses each server is where it was, in any scene, and a wrong clock shows at every size. */

import { describe, expect, it } from 'vitest';
import { normalScenario } from '../../src/core/scenario/normal.ts';
import { advance, begin, runToEnd } from '../../src/core/sim/engine/simulation.ts';
import { formOf } from '../../src/draw/scene/forms.ts';
import { removeFault } from '../../src/store/edits.ts';
import { figureTitles, isScene } from '../../src/story/figure-titles.ts';
import { counter } from '../support/counter.ts';
import { galleryRun } from '../support/gallery-run.ts';
import { boxesOf, pageScene, withRandomEdit, withRequest } from '../support/page-scene.ts';
import { picker } from '../support/random-clicks.ts';
import { casesPerProtocol } from '../support/run-count.ts';
import { momentTimes, SIZES } from '../support/scenes.ts';
import { labProtocols } from '../support/tested-protocols.ts';

const checked = counter();
const SEED = Number(process.env.LIGHTCONE_SEED ?? 1);
const CLIENTS = 5;

const isNear = (a, b) => Math.abs(a - b) < 0.5;
const sceneIn = ({ input }) => input.content.scene;
/** Only of the processes that `other` has too: the rows of a new client excuse no move. */
const rowCount = ({ cards }, other) =>
  cards.filter(({ content }) => boxesOf(other).has(content.id)).flatMap(({ rows }) => rows).length;

const widens = ([a, b]) => b && Math.abs(a.x - b.x) <= Math.abs(a.width - b.width) + 0.5;
const hasTopIn = (inner, outer) => inner.y >= outer.y - 0.5 && inner.y <= outer.y + outer.height;
const hasForger = ({ input }) => input.run.scenario.faults.some(({ kind }) => kind === 'corrupt');
/** These charts have a lane for each account's leader and the auditor, or for the player that a fault has hit. */
const FOLLOW_ROLES = ['spanner versions', 'udp-game snapshots'];
const topsOf = (picture) => new Set([...boxesOf(picture).values()].map(({ y }) => Math.round(y)));

/** `moved`: the old and the new box of each process that has another one. */
const EXCEPTIONS = {
  'a box widens in its place, for longer words': (before, after, moved) =>
    before.scale === after.scale && moved.every(([a, b]) => widens([a, b]) && isNear(a.y, b.y)),
  'a card at the bottom grows upwards, for another row': (before, after, moved) =>
    before.scale === after.scale &&
    rowCount(before, after) !== rowCount(after, before) &&
    moved.every(([a, b]) => widens([a, b]) && (hasTopIn(a, b) || hasTopIn(b, a))),
  'a lane of a chart stays in its place, and shows whoever has its role now': (before, after, _, figure) =>
    FOLLOW_ROLES.includes(`${after.input.run.protocol.id} ${figure}`) &&
    before.scale === after.scale &&
    (topsOf(before).isSubsetOf(topsOf(after)) || topsOf(after).isSubsetOf(topsOf(before))),
  'forged items have no place in the logs of a link, so it has cards for them': (before, after) =>
    after.input.run.protocol.id === 'links' && hasForger(before) !== hasForger(after),
};

/** `ids`: the processes that must stay. */
function changeBetween(before, after, ids, figure) {
  const boxes = boxesOf(after);
  // A card's note comes and goes below it, so its height does not count.
  const moved = [...boxesOf(before)]
    // A small picture leaves out a process that is idle in the whole run.
    .filter(([id]) => ids.includes(id) && (boxes.has(id) || !sceneIn(after).cards?.[id]?.idle))
    .map(([id, box]) => [box, boxes.get(id)])
    .filter(([a, b]) => !b || !['x', 'y', 'width'].every((side) => isNear(a[side], b[side])));
  if (moved.length === 0 && before.scale === after.scale) return 'nothing moves';
  return Object.keys(EXCEPTIONS).find((name) => EXCEPTIONS[name](before, after, moved, figure));
}

/** The run after each press of one sequence. */
function* pressesOn(start, pick) {
  const { protocol } = start;
  let run = start;
  if (run.scenario.faults.length > 0) {
    const edited = normalScenario(removeFault(pick([...run.scenario.faults.keys()]))(run.scenario), protocol);
    if (edited.ok) {
      run = runToEnd(edited.value, protocol);
      yield ['a fault less', run];
    }
  }
  run = withRandomEdit(run, pick);
  yield ['an edit', run];
  while (run.scenario.clients.length < CLIENTS) {
    const edited = withRequest(run, pick, true);
    if (edited === undefined || edited.scenario.clients.length === run.scenario.clients.length) return;
    run = edited;
    checked.add('added clients');
    yield [`client ${run.scenario.clients.length}`, run];
  }
}

const scenes = labProtocols
  .filter(({ gallery }) => gallery.length > 0)
  .flatMap((protocol) =>
    figureTitles(protocol)
      .filter(({ id }) => isScene(protocol, id))
      .map(({ id: figure }) => ({ id: protocol.id, gallery: protocol.gallery, figure })),
  );

describe.each(scenes)('$id as $figure', ({ id, gallery, figure }) => {
  const pick = picker(SEED, `${id} ${figure}`);
  const { path } = pick(gallery);

  it(`holds still under edits of ${path}`, () => {
    const ready = galleryRun(`${id}/${path}`);
    for (let count = 0; count < casesPerProtocol(1); count += 1) {
      const run = pick([true, true, false]) ? ready : runToEnd({ ...ready.scenario, title: 'My own' }, ready.protocol);
      const at = pick(momentTimes(run));
      const sizes = [SIZES.laptop, SIZES.phone];
      const picturesOf = (one) => sizes.map((size) => pageScene(one, Math.min(at, one.reached), size, figure));
      const first = picturesOf(run);
      for (const [press, edited] of pressesOn(run, pick)) {
        // Clients that are new share the place of the old ones.
        const { processes, clients } = run.scenario;
        const ids = edited.scenario.clients.length > clients.length ? processes : [...processes, ...clients];
        for (const [index, after] of picturesOf(edited).entries()) {
          const change = changeBetween(first[index], after, ids, figure);
          checked.add(change);
          const boxes = JSON.stringify([first[index], after].map((one) => [...boxesOf(one)]));
          expect(change, `${press}, ${sizes[index].width} px, at ${at}: ${boxes}`).toBeDefined();
        }
      }
    }
  });

  it(`holds still while the rest of ${path} is computed`, () => {
    const run = galleryRun(`${id}/${path}`);
    const placesOf = (picture) => [...boxesOf(picture), ...picture.focus.map(({ points }) => points)];
    for (let count = 0; count < casesPerProtocol(1); count += 1) {
      const at = pick(momentTimes(run));
      const whole = pageScene(run, at, SIZES.laptop, figure);
      const { readsAhead = 0 } = formOf(sceneIn(whole));
      let part = advance(begin(run.scenario, run.protocol), at);
      while (part.status === 'running' && part.trace.length < whole.input.world.events + readsAhead)
        part = advance(part, run.scenario.duration, 100);
      const first = pageScene(part, at, SIZES.laptop, figure, whole.input.moment);
      expect(placesOf(first), `at ${at}: does the form read more events than its readsAhead?`).toEqual(placesOf(whole));
    }
  });

  it('shows a skewed clock', () => {
    const { scenario, protocol } = galleryRun(`${id}/${path}`);
    const process = pick(scenario.processes);
    const faults = [{ kind: 'skew', process, at: 1000, by: 321_000 }];
    const run = runToEnd({ ...scenario, faults, duration: 2000 }, protocol);
    for (const size of [SIZES.laptop, SIZES.phone]) {
      const { labels, cards } = pageScene(run, 1000, size, figure);
      const own = cards.find(({ content }) => content.id === process);
      expect([...labels, ...own.shapes].map(({ text }) => text).join(' ')).toMatch(/\+321.ms|\bclock\b/);
    }
  });
});

checked.atLeast({ 'nothing moves': 40, 'added clients': 10 });
