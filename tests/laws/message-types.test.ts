/** `labels types` puts each message's type into its label. No event changes, no process moves, and nothing overlaps. */

import { describe, expect, it } from 'vitest';
import { eventsOfKind } from '../../src/core/sim/define/work.ts';
import { runToEnd } from '../../src/core/sim/engine/simulation.ts';
import { traceHash } from '../../src/core/sim/trace-json.ts';
import { diagramChoices } from '../../src/draw/diagram/space-time/choices.ts';
import { messageWords } from '../../src/draw/diagram/space-time/message-looks.ts';
import { wordsOfMessage } from '../../src/draw/scene/input/messages.ts';
import { figureTitles, isScene } from '../../src/story/figure-titles.ts';
import { counter } from '../support/counter.ts';
import { galleryRun } from '../support/gallery-run.ts';
import { boxesOf, pageDrawer } from '../support/page-scene.ts';
import { momentTimes, pictureDefects, SIZES } from '../support/scenes.ts';
import { labProtocols } from '../support/tested-protocols.ts';

const checked = counter();
const MESSAGES = 300;
const MOMENTS = 6;

const numbersIn = (words) => words.match(/\d+/g) ?? [];

describe.each(labProtocols.filter(({ gallery }) => gallery.length > 0))('$id', (protocol) => {
  const runs = () => {
    const plain = galleryRun(`${protocol.id}/${protocol.gallery[0].path}`);
    return [plain, runToEnd({ ...plain.scenario, labels: 'types' }, protocol)];
  };

  it('begins each label with the type, keeps its numbers, and has the same trace', () => {
    const [plain, typed] = runs();
    expect(traceHash(typed.trace)).toBe(traceHash(plain.trace));
    const inDiagram = messageWords(typed, diagramChoices(typed));
    for (const send of eventsOfKind(typed.trace, 'send').slice(0, MESSAGES)) {
      checked.add('labels');
      const words = wordsOfMessage(typed, typed, send);
      for (const label of [words, inDiagram(send)]) expect(label.split(/[ :,]/)[0]).toBe(typed.trace.word(send));
      expect(numbersIn(words)).toEqual(numbersIn(wordsOfMessage(plain, plain, send)));
    }
  });

  const scenes = figureTitles(protocol).filter(({ id }) => isScene(protocol, id));
  it.each(scenes)('keeps the places in $id, with no more overlaps', ({ id }) => {
    const [plain, typed] = runs();
    for (const size of [SIZES.laptop, SIZES.phone]) {
      const [drawPlain, drawTyped] = [plain, typed].map((run) => pageDrawer(run, size, id));
      for (const at of momentTimes(plain).slice(0, MOMENTS)) {
        const [before, after] = [drawPlain(at), drawTyped(at)];
        expect(boxesOf(after)).toEqual(boxesOf(before));
        const [usual, defects] = [before, after].map((picture) => pictureDefects(picture, picture.input));
        expect(defects.length, defects.join()).toBeLessThanOrEqual(usual.length);
        checked.add('pictures');
      }
    }
  });
});

checked.atLeast({ labels: 300, pictures: 40 });
