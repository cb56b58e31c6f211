import { describe, expect, it } from 'vitest';
import { scanned } from '../../../src/core/model/trace/scan.ts';
import { scanBeliefs } from '../../../src/protocols/common/belief-spans.ts';
import { runText } from '../../support/gallery-run.ts';

function beliefsAbout(subject: string, fault: string): readonly string[] | undefined {
  const { trace, scenario } = runText(`ping-heartbeat processes=2 seed=1 duration=3s\n${fault} ${subject}`);
  const found = scanned(scanBeliefs(scenario), trace).find((one) => one.subject === subject);
  const [first] = found?.beliefs ?? [];
  return first?.spans.map(({ state }) => state);
}

describe('truth and belief', () => {
  it('differ from a crash to its suspicion, and from the restart to the next heartbeat', () => {
    expect(beliefsAbout('S2', '@1s..2s crash')).toEqual(['up', 'late', 'down', 'false', 'up']);
  });

  it('differ while a paused process is suspected', () => {
    expect(beliefsAbout('S2', '@1s..2s pause')).toEqual(['up', 'false', 'up']);
  });
});
