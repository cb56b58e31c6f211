import { expect, it } from 'vitest';
import { fileOfRun } from '../../src/app/dialogs/whole-run.tsx';
import { session } from '../../src/app/shell/session.ts';
import { scenarioOf } from '../laws/run.ts';

it('a file is of the whole run, and holds its parts in order however many chunks they fill', async () => {
  const { scenario, protocol } = scenarioOf('raft duration=20s');
  session.open(scenario, protocol);
  expect(session.getState().simulation.status).toBe('running');
  const parts = Array.from({ length: 330 }, (_, part) => `${part}é`.padEnd(40_000, '.'));
  const file = await fileOfRun(({ status }) => [status, ...parts], 'text/plain');
  expect((await file.text()) === `finished${parts.join('')}`).toBe(true);
});
