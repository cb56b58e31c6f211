import { expect, it } from 'vitest';
import { withFixedProcesses } from '../../src/app/player/offers/fault-wordings.ts';
import { printFaultLine } from '../../src/core/scenario/text/print.ts';
import { startingAt } from '../../src/core/sim/staging/lines.ts';
import { setCast } from '../../src/store/cast-edits.ts';
import { addFault, removeFault, setSeed } from '../../src/store/edits.ts';
import { followRoles } from '../../src/store/follow-roles.ts';
import { lastChanges } from '../../src/store/last-changes.ts';
import { editMarks } from '../../src/store/mark-edits.ts';
import { createSession } from '../../src/store/session/session.ts';
import { setNetwork } from '../../src/store/setting-edits.ts';
import { eventQuery } from '../../src/story/marks/mark-query.ts';
import { placedMarks } from '../../src/story/marks/placed-marks.ts';
import { scenarioOf } from '../laws/run.ts';

function opened(...lines: string[]) {
  const { scenario, protocol } = scenarioOf(['raft seed=42 clients=1 duration=2s', ...lines].join('\n'));
  const session = createSession(scenario, protocol);
  const run = () => {
    while (session.getState().simulation.status === 'running') session.compute(Number.POSITIVE_INFINITY, 1000);
    return session.getState().simulation;
  };
  const told = (edit) => {
    session.edit(edit, 'Edit');
    run();
    return lastChanges(session.getState()).map(({ text }) => text);
  };
  run();
  return { session, protocol, run, told, faults: () => run().scenario.faults.map(printFaultLine) };
}

const earlyCrash = addFault({ kind: 'crash', process: 'S4', at: 100_000 });

it('names the lines that go with a removed server', () => {
  const { told, protocol } = opened('@100ms crash S4', '@1s partition S1,S5/S2,S3,C1', '@1.5s pause S1');
  expect(told(setCast({ processes: ['S1', 'S2', 'S3'], clients: ['C1'] }, protocol))).toEqual([
    '“S4 is down” was removed.',
    '“Partition: S1, S5 | S2, S3, C1” is now “Partition: S1 | S2, S3, C1”.',
  ]);
});

it('says nothing of a new client that joins a side, or of the fault that is edited', () => {
  const { told, protocol, run, faults } = opened('@1s partition S4,S5/S1,S2,S3,C1');
  expect(told(setCast({ ...run().scenario, clients: ['C1', 'C2'] }, protocol, 'S4'))).toEqual([]);
  expect(faults()).toEqual(['@1s partition S4,S5,C2/S1,S2,S3,C1']);
  expect(told(removeFault(0))).toEqual([]);
});

it('names a partition that new servers join, if it then begins at another time', () => {
  const { told, protocol, run, faults } = opened('when "12th send AppendEntries" partition S4,S5/S1,S2,S3,C1');
  const processes = [...run().scenario.processes, 'S6', 'S7'];
  expect(told(setCast({ processes, clients: ['C1'] }, protocol))).toEqual([
    expect.stringMatching(/^“Partition: S4, S5 \| S1, S2, S3, C1” has moved from /),
  ]);
  expect(faults()).toEqual([expect.stringContaining('S6,S7')]);
});

it('names a fault that has another target, another time, or no target', () => {
  expect(opened('@1s pause leader').told(earlyCrash)).toEqual([
    expect.stringMatching(/^“S4 is paused” is now “S[1235] is paused”, at 1\.000 s\.$/),
  ]);
  expect(opened('when "step role role=leader" pause S1').told(earlyCrash)).toEqual([
    expect.stringMatching(/^“S1 is paused” has moved from 0\.168 s to /),
  ]);
  expect(opened('@200ms pause leader').told(setNetwork({ delay: [90_000, 95_000] }))).toEqual([
    '“S4 is paused” no longer happens.',
  ]);
});

it('keeps the words at a crash with their fault, and says that it hits another server', () => {
  const { session, run, told } = opened('@1s crash leader');
  editMarks(session, 'Words', [], [{ kind: 'say', at: eventQuery(run(), run().trace.next('crash', 0)), text: 'Gone' }]);
  expect(told(earlyCrash)).toContain('The event of your words “Gone”, at 1.000 s, has changed.');
  expect(placedMarks(run()).map(({ at }) => at)).toEqual([1_000_000]);
});

it('names words that have moved', () => {
  const { told } = opened('mark say at="first step role role=leader" text="Elected"');
  expect(told(setSeed(3))).toEqual([expect.stringMatching(/^Your words “Elected” have moved from 0\.168 s to /)]);
});

it('does not report a move that is too small to be seen', () => {
  const { told } = opened('network delay=5ms', 'mark say at="first step role role=leader" text="Elected"');
  expect(told(setNetwork({ delay: [5001, 5001] }))).toEqual([]);
});

it('knows from which time on a change tells no future', () => {
  const { told, session, run } = opened('when "step role role=leader" pause S1');
  told(earlyCrash);
  expect(lastChanges(session.getState()).map(({ knownAt }) => knownAt)).toEqual([run().scenario.faults[0].at]);
});

it('names a fault that waits in vain as its clip does, without the leader that it would have hit', () => {
  const { told } = opened('@1ms crash S2', '@1ms crash S3', 'when "step role role=leader" crash leader after=1us');
  const [text] = told(addFault({ kind: 'crash', process: 'S4', at: 1000 }));
  expect(text).toMatch(/leader.*no longer happens/i);
  expect(text).not.toMatch(/S\d/);
});

it('gives roles to the added faults in one step, and leaves those that the run was opened with', () => {
  const { session, told, faults } = opened('@500ms..510ms pause S4');
  told(addFault({ kind: 'crash', process: 'S4', at: 700_000 }));
  followRoles(session);
  expect(faults()).toEqual(['@500ms..510ms pause S4', '@700ms crash leader']);
  expect(session.getState().notice).toMatchObject({ offers: 'undo', text: expect.stringContaining('follow roles') });
  session.undo();
  expect(faults()).toEqual(['@500ms..510ms pause S4', '@700ms crash S4']);
});

it('keeps the processes of a moved fault', () => {
  const { scenario } = opened(
    '@1s partition leader/rest,C1',
    '@500ms..600ms drop AppendEntries from leader to S1',
  ).run();
  expect(scenario.faults.map((one) => printFaultLine(withFixedProcesses(startingAt(one, 50_000), scenario)))).toEqual([
    '@50ms partition S4/S1,S2,S3,S5,C1',
    '@50ms..150ms drop AppendEntries from S4 to S1',
  ]);
});

it('does not tell where a fault that still waits for its message would have hit', () => {
  const { session, run } = opened('@900ms delay first RequestVote by=50ms', '@1.5s crash S4');
  session.seek(1_000_000);
  session.edit(addFault({ kind: 'crash', process: 'S4', at: 1_000_000 }), 'Crash', { actsAt: 1_000_000 });
  run();
  expect(lastChanges(session.getState()).filter(({ line }) => line.kind === 'delay')).toEqual([]);
});
