/** Small programs for the tests of the cluster itself, and the check that a tape replays. */
import { expect } from 'vitest';
import type { StartProgram } from '../../../src/analysis/programs/program.ts';
import { replayOf } from '../../../src/analysis/programs/replay.ts';
import type { TestResult } from '../../../src/analysis/programs/result.ts';
import { readTape, writeTape } from '../../../src/analysis/programs/tape-file.ts';
import { runToEnd, type Simulation } from '../../../src/core/sim/engine/simulation.ts';

interface Received {
  readonly src: string;
  // biome-ignore lint/suspicious/noExplicitAny: a program reads whatever fields it expects
  readonly body: any;
  readonly line: string;
  reply(fields?: object): void;
}

interface Node {
  readonly id: string;
  print(line: string): void;
  send(dest: string, body: object): void;
}

/** Answers `init`, logs each type that it receives, and calls `tick` every 100 ms. */
export function toy(create: (node: Node) => { on(message: Received): void; tick?(): void }): StartProgram {
  return (id) => {
    const lines: string[] = [];
    const send = (dest: string, body: object) => lines.push(JSON.stringify({ src: id, dest, body }));
    const { on, tick } = create({ id, send, print: (line) => lines.push(line) });
    let wakeAt: number | undefined;
    return {
      step: (now, line) => {
        if (line === undefined) {
          if (wakeAt !== undefined) tick?.();
          wakeAt = tick && now + 100_000;
          return { lines: lines.splice(0), log: [], wakeAt };
        }
        const { src, body } = JSON.parse(line);
        const reply = (fields = {}) => send(src, { type: `${body.type}_ok`, in_reply_to: body.msg_id, ...fields });
        if (body.type === 'init') reply();
        else on({ src, body, line, reply });
        return { lines: lines.splice(0), log: [body.type], wakeAt };
      },
    };
  };
}

export const echo = toy(() => ({ on: ({ body, reply }) => reply({ echo: body.echo }) }));

/** Floods without acknowledgements, and not back to the sender. With `repairs`, it also gossips its whole set. */
export function flooding(repairs = false): StartProgram {
  return toy(({ id, send }) => {
    const seen = new Set<number>();
    let neighbours: string[] = [];
    const tick = () => {
      for (const peer of neighbours) send(peer, { type: 'gossip', all: [...seen] });
    };
    return {
      ...(repairs && { tick }),
      on: ({ src, body: { type, topology, message, all = [], msg_id }, reply }) => {
        if (type === 'topology') neighbours = topology[id];
        for (const element of all) seen.add(element);
        if (type === 'broadcast' && !seen.has(message)) {
          seen.add(message);
          for (const peer of neighbours) if (peer !== src) send(peer, { type, message });
        }
        if (msg_id !== undefined) reply(type === 'read' ? { messages: [...seen] } : {});
      },
    };
  });
}

/** Writes the tape, reads it and plays it in the kernel. */
export function expectReplay({ tape, history, judgement }: TestResult): Simulation {
  const read = readTape(writeTape(tape));
  if (!read.ok) throw new Error(read.error);
  const { scenario, protocol, result } = replayOf(read.value);
  const run = runToEnd(scenario, protocol);
  expect(result.judgement).toEqual(judgement);
  expect(run.verdicts.map(({ holds, message }) => [holds, message])).toEqual(
    judgement.checks.map(({ verdict, message }) => [verdict === 'undecided' ? null : verdict === 'holds', message]),
  );
  expect(
    run.trace.operations.map((one) => JSON.stringify([one.client, one.op, one.invoke, one.status, one.result])),
  ).toEqual(history.map((one) => JSON.stringify([one.client, one.f, one.invokeAt, one.status, one.result])));
  return run;
}
