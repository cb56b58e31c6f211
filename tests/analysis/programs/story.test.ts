/** What the page makes of a test: its story, the challenges, and typed flags. */

import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { CHALLENGES, challengeNamed, challengesWith, commandOf } from '../../../src/analysis/programs/challenges.ts';
import { readCommand } from '../../../src/analysis/programs/read-command.ts';
import { commandFor } from '../../../src/analysis/programs/test-flags.ts';
import { WORKLOAD_NAMES } from '../../../src/analysis/programs/workloads/workload.ts';
import { programFileKind } from '../../../src/app/pages/programs/program-file-kind.ts';
import { atOnce } from '../../../src/core/base/at-once.ts';
import { lengthText } from '../../../src/core/base/words.ts';
import { findSend } from '../../../src/core/model/trace/find-send.ts';
import { repairPath } from '../../../src/core/scenario/repair/repair-link.ts';
import { worldAt } from '../../../src/core/sim/engine/simulation.ts';
import { arrangeScene } from '../../../src/draw/scene/forms.ts';
import { orThrow } from '../../../src/node/api/input-error.ts';
import { focusOf } from '../../../src/story/moments/focus.ts';
import { measureScene, sceneAt } from '../../../src/tell/still-scene.ts';
import { rewriting, tell } from './commands.ts';
import { inProcess } from './in-process.ts';

const LINE = '-w broadcast --node-count 3 --topology line --time-limit 3 --rate 10';
const CUT = `${LINE} --faults '@1s..2s partition n0,n1/n2'`;

describe('the story of a tape', () => {
  it('leads from the partition to the read that lacks the element', async () => {
    const { titles, all, path, trace, judgement, simulation } = tell(await inProcess('broadcast-wrong'), CUT);
    expect(titles.filter((title) => title !== 'n# gets it')).toEqual([
      'Partition',
      'Element # added',
      'Message lost',
      'Partition ends',
      'Read lacks it',
      'Failed',
    ]);
    expect(path?.failed).toMatchObject([{ from: 'n1', to: 'n2', fate: 'lost' }]);
    expect(focusOf(simulation, all.at(-1)).messages.map(({ send }) => trace.extra(send))).toEqual([
      { type: 'broadcast', message: judgement.lost },
    ]);
  });

  it('shows how a retry brings the element to every node', async () => {
    const { titles, all } = tell(await inProcess('broadcast'), CUT);
    expect(titles.slice(-4)).toEqual(['Partition ends', 'All have it', 'Final read', 'Passed']);
    expect(all.at(-1)?.result).toBe('fine');
  });

  it('does not blame the network for what a crash has wiped', async () => {
    const { all, titles } = tell(await inProcess('broadcast'), `${LINE} --faults '@2s..2.5s crash n2'`);
    expect(titles).toContain('Crash');
    expect(all.at(-1)?.text).toContain('It reached n2');
  });

  it('does not take another field for the element', async () => {
    const program = await inProcess('broadcast-wrong');
    const { path } = tell(program, CUT);
    const noisy = rewriting(program, (line) => line.replace('"message":', `"hops":${path?.element},"message":`));
    expect(tell(noisy, CUT).path?.carriers).toEqual(path?.carriers);
  });

  it('ends with a mistake, even at time 0', async () => {
    const { all } = tell(
      rewriting(await inProcess('echo'), () => 'hello'),
      '-w echo',
    );
    expect(all.at(-1)).toMatchObject({ title: 'Test stopped', text: expect.stringMatching(/^n0 /) });
  });

  it.each(WORKLOAD_NAMES)('shows the rejected operation of a wrong %s', async (name) => {
    const flags = `-w ${name} --node-count 3 --concurrency 2n --time-limit 2 --rate 100 --latency 10 --faults '@0s partition n0/n1,n2'`;
    const { all, history, judgement } = tell(await inProcess(`${name}-wrong`), flags);
    expect(all.at(-1)?.result).toBe('broken');
    expect(all.find(({ weight }) => weight === 'harm')?.at).toBe(history[judgement.operations.at(-1) ?? -1]?.returnAt);
  });

  it('is one chapter in a long run', async () => {
    const { trace, titles } = tell(await inProcess('echo'), '-w echo --time-limit 5 --rate 1000');
    expect(trace.length).toBeGreaterThan(30_000);
    expect(titles).toEqual(['First operation', 'Last operation', 'Passed']);
  });

  it('has messages of services that can be found by their address', async () => {
    const { trace, tape } = tell(await inProcess('g-counter'), '-w g-counter --node-count 1 --time-limit 2');
    for (const address of [`n0-${tape.services[0]}.1`, `${tape.services[0]}-n0.1`])
      expect(trace.address(findSend(trace, address) ?? 0)).toBe(address);
  });
});

it('the figure of a tape has only the clients of its story, and dotted links for a ring of partitions', async () => {
  const ring = ['n0/n1', 'n1/n2', 'n2/n3'].map((sides) => `@0s partition ${sides}`).join(';');
  const { simulation, path } = tell(await inProcess('broadcast-wrong'), `${LINE} --node-count 5 --faults '${ring}'`);
  const draw = arrangeScene(atOnce(measureScene(simulation)), { width: 900, height: 500 });
  const { cards, ground, links } = draw(sceneAt(simulation, worldAt(simulation, 1000)));
  const clients = cards.map(({ content }) => content.id).filter((id) => id.startsWith('c'));
  expect(new Set(clients)).toEqual(new Set([path?.add.client, path?.lackingRead?.client]));
  expect(ground).toEqual([]);
  expect(links.filter(({ fault, shapes }) => fault !== '' && shapes.length > 0)).toHaveLength(3);
});

describe('the challenges', () => {
  it('have the commands and thresholds of the manual', () => {
    const manual = readFileSync('docs/gossip-glomers.md', 'utf8');
    expect(manual.match(/^lightcone test .* --bin \. .*/gm)).toEqual([...new Set(CHALLENGES.map(commandOf))]);
    const rows = CHALLENGES.flatMap(({ id, thresholds: to }) =>
      to
        ? `| ${id} | under ${to.messages} | under ${lengthText(to.median * 1000)} | under ${lengthText(to.max * 1000)} |`
        : [],
    );
    expect(manual.match(/^\| \d.*/gm)).toEqual(rows);
  });

  it('are recognized by their settings, and guessed from a name', () => {
    const { settings } = orThrow(
      readCommand('-w broadcast --latency 100 --rate 100 --node-count 25 --time-limit 20 --topology tree4'),
    );
    expect(challengesWith(settings).map(({ id }) => id)).toEqual(['3d', '3e']);
    expect(challengesWith({ ...settings, latency: 1 })).toEqual([]);
    expect(['broadcast-3e.wasm', 'maelstrom-echo.wasm', 'node.wasm'].map((name) => challengeNamed(name)?.id)).toEqual([
      '3e',
      '1',
      undefined,
    ]);
  });
});

describe('input on the page', () => {
  it('can be a pasted command, and is printed again', () => {
    const command = orThrow(
      readCommand(
        '$ ./maelstrom test -w echo --bin ~/go/bin/x \\\n –node-count=2 --log-stderr --faults “@1s crash n1” -- "a b"',
        '7',
      ),
    );
    expect(command).toMatchObject({ settings: { nodeCount: 2, seed: 7 }, faults: [{ kind: 'crash' }], args: ['a b'] });
    expect(orThrow(readCommand(commandFor(command, { bin: 'x', args: command.args })))).toEqual(command);
  });

  it.each([
    ['', 'Choose a challenge'],
    ['-w echo --node-cuont 2', 'did you mean --node-count?'],
    ['-w echo --rate', '--rate needs a value'],
    ['-w echo --node-count 500', 'from 1 to 50'],
    ['-w echo 5', 'belongs to no flag'],
  ])('is refused with its cause: %s', (flags, message) => {
    expect(readCommand(flags)).toEqual({ ok: false, error: expect.stringContaining(message) });
  });

  it('is a tape whatever its name, which an address keeps as it is', async () => {
    expect(await programFileKind(new File([readFileSync('tests/analysis/programs/version-1.tape')], 'out'))).toBe(
      'tape',
    );
    expect(await programFileKind(new File(['raft'], 'out'))).toBeUndefined();
    expect(repairPath('#/tape?file=Week_1/A.tape')).toBe('#/tape?file=Week_1/A.tape');
  });
});
