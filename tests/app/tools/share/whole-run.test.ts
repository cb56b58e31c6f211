import { expect, it } from 'vitest';
import { session } from '../../../../src/app/document/session/session.ts';
import { Cancelled, cancelWriting, fileOfRun } from '../../../../src/app/tools/share/whole-run.tsx';
import { scenarioOf } from '../../../laws/run.ts';

it('a file is of the whole run, and holds its parts in order however many chunks they fill', async () => {
  const { scenario, protocol } = scenarioOf('raft duration=20s');
  session.open(scenario, protocol);
  expect(session.getState().simulation.status).toBe('running');
  const parts = Array.from({ length: 330 }, (_, part) => `${part}é`.padEnd(40_000, '.'));
  const file = await fileOfRun(({ status }) => [status, ...parts], 'text/plain');
  expect((await file.text()) === `finished${parts.join('')}`).toBe(true);
});

it('a file that is cancelled is written no further, and the next one is whole', async () => {
  const { scenario, protocol } = scenarioOf('raft duration=1s');
  session.open(scenario, protocol);
  function* endless() {
    cancelWriting();
    for (;;) yield 'more';
  }
  await expect(fileOfRun(endless, 'text/plain')).rejects.toBeInstanceOf(Cancelled);
  expect(session.getState().notice?.text).toBe('The export was cancelled.');
  expect(await (await fileOfRun(() => ['a', 'b'], 'text/plain')).text()).toBe('ab');
});
