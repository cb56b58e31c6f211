/** What the page's picture shows of an edited run. `tests/laws/scenes` holds random edits to the general laws. */

import { describe, expect, it } from 'vitest';
import { hueOf, huesOf } from '../../../src/draw/colors.ts';
import { PALETTE } from '../../../src/draw/palette.ts';
import { sentenceAt } from '../../../src/draw/sentence-at.ts';
import { figureSvg } from '../../../src/media/picture-file.ts';
import { moments } from '../../../src/story/moments/moments.ts';
import { editedPictureDefects, shapesOf } from '../../support/edited-picture.ts';
import { galleryRun, runText, textOf } from '../../support/gallery-run.ts';
import { pageScene } from '../../support/page-scene.ts';
import { SIZES } from '../../support/scenes.ts';

const withLines = (path: string, ...lines: string[]) => runText([textOf(path), ...lines].join('\n'));
const pictureAt = (run, ms: number, figure?) => pageScene(run, Math.round(ms * 1000), SIZES.laptop, figure);
const wordsOf = (picture) => shapesOf(picture).flatMap((one) => (one.kind === 'text' ? one.text : []));

const MUTEX = `mutex duration=340ms
title "Lamport without FIFO: a reply overtakes a request"
network delay=20ms
set algorithm=lamport entries=0 hold=80ms
@10ms trigger S1 timer=ask
@15ms trigger S2 timer=ask
@10ms delay S1-S2.1 by=60ms
@191ms pause S3
break no-fifo`;

const DUEL = `consensus seed=37 duration=3s
title "A decision once delays are bounded"
network delay=10..20ms
model gst=1.5s
set timeout=60ms backoff=10..60ms
@90ms C1 write x=red
@105ms C2 write x=blue
@897.629ms crash A3
@177.885ms delay P1-A3.2 by=600ms`;

const ONE_PROPOSER = 'consensus clients=1 duration=1s\nnetwork delay=10..20ms\n@100ms C1 write x=red';

describe('a message that a fault hits', () => {
  it('is the key arrow, also if its receiver has no lane', () => {
    const picture = pictureAt(runText(`${ONE_PROPOSER}\n@178.901ms duplicate P1-L1.1`), 178.901, 'phases');
    const keys = picture.focus.filter(({ weight }) => weight === 'key');
    expect(keys).toMatchObject([{ from: 'P1', to: 'L1', color: 'fault' }]);
    expect(wordsOf(picture).join(' ')).toContain('twice: decided red');
    const learner = picture.cards.find(({ content }) => content.id === 'L1').box;
    expect(keys[0].points.at(-1).x).toBeCloseTo(learner.x + learner.width / 2);
  });

  it('says how late it is, on the timeline too', () => {
    const run = runText('rpc duration=1s\nnetwork delay=10ms\n@10ms C1 append rent=1\n@10ms delay C1-S1.1 by=60ms');
    for (const figure of ['scene', 'timeline']) expect(figureSvg(run, 10_000, { figure })).toContain('+60 ms:');
  });

  it('is drawn again when its sender gives up', () => {
    const run = runText('lww duration=3s\n@0s crash S1\n@10ms C1 read x via=S1');
    const { at } = moments(run).find(({ text }) => text.includes('gives up'));
    expect(pictureAt(run, at / 1000).focus).toMatchObject([{ to: 'S1', fate: 'crashed', color: 'fault' }]);
  });
});

describe('a bad outcome', () => {
  const run = runText(MUTEX);

  it('is drawn at the end, like any other', () => {
    const picture = pictureAt(run, 340);
    expect(picture.input.world.at).toBe(340_000);
    expect(picture.cards.filter(({ content }) => content.role === 'inside')).toEqual([]);
    expect(figureSvg(run, 340_000)).not.toContain('earlier');
  });

  it('does not repeat itself with a finding about the same processes', () => {
    expect(moments(run).at(-1).text).toMatch(/at the same time\.$/);
  });
});

describe('phases', () => {
  const bandsOf = ({ ground }) => ground.filter(({ kind, radius }) => kind === 'rect' && radius === 10);

  it('have at most five bands after an edit, with those of the sentence', () => {
    const run = runText(DUEL);
    for (const { at } of moments(run)) expect(bandsOf(pictureAt(run, at / 1000, 'phases')).length).toBeLessThan(6);
    expect(wordsOf(pictureAt(run, 1284.313, 'phases'))).toEqual(expect.arrayContaining(['refuse', 'promises 19.P2']));
  });

  it('keep each process’s result at an outcome', () => {
    const run = withLines('three-phase-commit/partition', '@489ms cut S2-S3');
    const picture = pictureAt(run, 1500, 'phases');
    expect(wordsOf(picture)).toEqual(expect.arrayContaining(['commits', 'aborts']));
  });

  it('fold retries into one band', () => {
    const run = runText('two-phase-commit duration=4s\n@10ms C1 write x=1\nwhen "send Prepare" crash T1 after=1us');
    expect(wordsOf(pictureAt(run, 3999, 'phases')).filter((one) => /×\d+$/.test(one))).not.toEqual([]);
  });

  it('draw a lost disk, also in a file', () => {
    const run = runText(`${ONE_PROPOSER}\n@150ms wipe A3`);
    expect(wordsOf(pictureAt(run, 150, 'phases'))).toContain('lost its disk');
    expect(figureSvg(run, 150_000, { figure: 'phases' })).toContain('lost its disk');
  });

  it('mark this step in ink where a value is blue', () => {
    const colors = shapesOf(pictureAt(runText(DUEL), 1284.313, 'phases')).flatMap(({ fill, stroke }) => [fill, stroke]);
    expect(colors.filter((one) => one?.startsWith('accent'))).toEqual([]);
  });
});

describe('healthy links', () => {
  const drawn = ({ links }) => links.filter(({ fault, shapes }) => fault === '' && shapes.length > 0);

  it('of a dense mesh are hidden beside arrows, and can still be pressed', () => {
    const run = galleryRun('raft/start-up');
    const picture = pictureAt(run, moments(run).find(({ weight }) => weight === 'key').at / 1000);
    expect(drawn(picture)).toEqual([]);
    expect(picture.links.filter(({ hidden, isSeen }) => hidden?.length && isSeen).length).toBeGreaterThan(5);
  });

  it('are green where a partition has just healed', () => {
    const picture = pictureAt(runText('raft clients=0 duration=3s\n@1s..2s partition S1,S2/S3,S4,S5'), 2000);
    expect(drawn(picture).filter(({ shapes }) => shapes[0].stroke === 'role-leading')).toHaveLength(6);
    expect(wordsOf(picture)).toContain('partition healed');
  });
});

describe('a partition', () => {
  const notations = (picture) => [
    ...(wordsOf(picture).includes('partition') ? ['wall'] : []),
    ...(picture.sides ? ['sides'] : []),
    ...(wordsOf(picture).includes('link cut') ? ['cut links'] : []),
  ];

  it.each([
    ['B2/B1,B3', 'wall'],
    ['B1/B2,B3', 'wall'],
    ['B1,K1/B2,B3,C1', undefined],
    ['B2,K1/B1,C1/B3', 'wall'],
    ['B2,C1/B1,K1/B3', undefined],
  ])('%s has one notation among logs', (sides, notation) => {
    const run = withLines('kafka/acks-0', `@50ms partition ${sides}`);
    const picture = pictureAt(run, 50);
    expect(notations(picture)).toEqual([notation ?? expect.any(String)]);
    expect(editedPictureDefects(picture, picture.input.moment)).toEqual([]);
  });

  it('makes an arrow of a chain faint, and not dashed like a message', () => {
    const shafts = (line: string) =>
      pictureAt(runText(`chain duration=1s\n${line}`), 100).pointers.filter(({ isHead }) => !isHead);
    const faint = (line: string) => shafts(line).filter(({ opacity }) => opacity < 0.5);
    expect([faint('').length, faint('@100ms partition S1/S2,S3').length]).toEqual([0, 1]);
    expect(shafts('@100ms partition S1/S2,S3').filter(({ dash }) => dash)).toEqual([]);
  });
});

it('keeps the outer lane of a detour around logs inside a phone’s picture', () => {
  const run = runText(`primary-backup duration=1.7s
title "The primary copies each write to its backups"
network delay=20ms
@50ms..1.25s every=300ms C1 write x
@71ms..251ms cut S1->S3
@876ms pause S1`);
  const picture = pageScene(run, 1_220_000, SIZES.phone);
  expect(wordsOf(picture)).toContain('no heartbeat');
  expect(editedPictureDefects(picture, picture.input.moment)).toEqual([]);
});

it('does not shift a one-way cut towards the label of an arrow', () => {
  const run = runText(`craq clients=3 duration=3.1s
title "A server accepts an update of an old epoch"
@300ms..2.749s every=60ms C1 write x
@310ms..2.749s every=60ms C2 write y
@320ms..2.749s every=60ms C3 read x
@1s..2s cut S1-M1
@1s..2s cut C1-M1
@1.406s cut S3->M1
@2.047396s drop S1-S2.50
break accept-stale-epoch`);
  const picture = pageScene(run, 1_756_066, SIZES.phone);
  expect(wordsOf(picture)).toContain('y=25 done');
  expect(editedPictureDefects(picture, picture.input.moment)).toEqual([]);
});

it('a user’s fault is told in place of a figure’s own caption', () => {
  const run = withLines('timeouts/slow-spell', '@30ms pause C1');
  const { input } = pictureAt(run, 30, run.protocol.gallery.find(({ path }) => path === 'slow-spell').view);
  expect(sentenceAt(run, input.world, input.moment, input.figure).parts[0].text).toContain('is paused');
});

describe('colours', () => {
  it('differ for two terms whose usual colour is the same, and the earlier keeps it', () => {
    expect(hueOf(7)).toBe(hueOf(1));
    const hues = huesOf([7, 1, 2]);
    expect([hues.of(1), hues.of(2)]).toEqual([hueOf(1), hueOf(2)]);
    expect(new Set([1, 2, 7].map(hues.of)).size).toBe(3);
  });

  it('of the value "green" is not that of what is settled', () => {
    expect(huesOf(['green'], () => true).of('green')).not.toBe(hueOf('leading'));
  });

  it.each([0, 1])('of terms and of states are far apart, in theme %i', (theme) => {
    const names = ['accent', 'fault', 'role-leading', ...[1, 2, 3, 4, 5, 6].map(hueOf)];
    const channels = (name) => PALETTE[name][theme].match(/\w\w/g).map((hex) => Number.parseInt(hex, 16));
    const gap = (a, b) => Math.hypot(...channels(a).map((value, index) => value - channels(b)[index]));
    const near = names.flatMap((a, index) =>
      names.slice(index + 1).flatMap((b) => (gap(a, b) < 45 ? `${a} ${b}` : [])),
    );
    expect(near).toEqual([]);
  });
});

it('a chart writes the jump of a clock at its own moment, and later has only a tag for it', () => {
  const run = withLines('connection-pool/pool', '@101ms skew S1 by=100ms');
  expect(wordsOf(pictureAt(run, 101, 'sockets'))).toContain('Clock of Client jumps +100 ms');
  expect(wordsOf(pictureAt(run, 220, 'sockets')).filter((words) => /clock/i.test(words))).toEqual([
    'Client, clock +100 ms',
  ]);
});

it('tells a value of the sentence at an acting process that has room only for its name', () => {
  const run = withLines('spanner/unreplicated-decision', '@76ms partition B1/A1,A2,A3,B2,B3');
  for (const size of [SIZES.laptop, SIZES.phone])
    expect(wordsOf(pageScene(run, 725_001, size, 'scene'))).toContain('balance $130');
});

it('keeps a label nearer to its arrow than to the bar of a cut link', () => {
  const run = runText(`swim seed=36 duration=1.6s
title "A helper gets around a bad link"
network delay=30ms
@0s cut S1-S3
@180ms duplicate S4-S2.1
@0s drift S4 ppm=100000`);
  const moment = moments(run).find(({ at }) => at === 180_000);
  for (const size of [SIZES.laptop, SIZES.phone])
    expect(editedPictureDefects(pageScene(run, moment.at, size), moment)).toEqual([]);
});

it('keeps the outermost of many arrows on one link of a crowd inside the frame', () => {
  const run = withLines('routing/count-to-infinity', '@5s isolate S1', '@921ms skew S4 by=-500ms');
  const moment = moments(run).find(({ at }) => at === 3_880_000);
  expect(editedPictureDefects(pageScene(run, moment.at, SIZES.laptop), moment)).toEqual([]);
});

it('keeps many arrows in the gutter beside logs inside the frame', () => {
  const run = runText(`multi-paxos duration=1.7s
title "Phase 1 once, then one round trip for each command"
network delay=20ms
@250ms..1.513s every=150ms C1 write x
@461ms..961ms partition S3/S1,S2,C1
@1.14s drop S3-S2.13
@1.061s trigger S3 timer=electionTimeout
set S1 electionTimeout=150ms
set S2 electionTimeout=200ms
set S3 electionTimeout=300ms`);
  const moment = moments(run).find(({ at }) => at === 1_141_000);
  for (const size of [SIZES.laptop, SIZES.phone])
    expect(editedPictureDefects(pageScene(run, moment.at, size), moment)).toEqual([]);
});
