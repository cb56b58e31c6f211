import { expect, it } from 'vitest';
import { formOf } from '../../src/draw/scene/forms.ts';
import { roomOf } from '../../src/tell/room.ts';
import { scenarioOf } from '../laws/run.ts';
import { textOf } from '../support/gallery-run.ts';

const roomFor = (text) => roomOf(formOf, scenarioOf(text));

it('needs no run, and has the notes and arrows that are still to come', () => {
  const { cards, focuses } = roomFor(textOf('fencing/figure-8-5'));
  expect([...cards.values()].flatMap(({ notes }) => notes)).not.toEqual([]);
  expect(focuses).not.toEqual([]);
});

it.each([textOf('chain/one-write'), 'chain clients=1', 'raft clients=1'])(
  'is the same after a fault and new clients',
  (text) => {
    const edited = `${text.replace(/ clients=\d/, ' clients=5')}\n@20ms crash S1\n@30ms C5 write x=1`;
    expect(roomFor(edited)).toEqual(roomFor(text));
  },
);

it('is the same after an option that leaves the rows and the layout', () => {
  expect(roomFor('quorum\nset r=1')).toEqual(roomFor('quorum'));
});

it('gives a further server the room of the others', () => {
  const { cards, pairs } = roomFor('chain processes=M1,S1,S2,S3,S4,S5,S6,S7');
  expect(cards.get('S7').rows).toEqual(cards.get('S1').rows);
  expect(pairs.has('M1 S7')).toBe(true);
});

it('is estimated from the first state for a protocol that keeps none', () => {
  const { scenario, protocol } = scenarioOf('chain');
  const { cards, isGuess } = roomOf(formOf, { scenario, protocol: { ...protocol, rooms: undefined } });
  expect([[...cards.keys()], isGuess]).toEqual([[...scenario.processes, 'C1', 'C2', 'C3'], true]);
});

it('of a steady crowd has the rows that its recurring requests bring', () => {
  const { cards } = roomFor('raft\nset reads=lease\n@2s..4s every=1s C1 read x');
  expect([cards.get('S1').rows.length, cards.has('C1')]).toEqual([2, true]);
});
