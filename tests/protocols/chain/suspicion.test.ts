/** A control plane that is made to suspect a server which is up. */
import { describe, expect, it } from 'vitest';
import { parseText } from '../../../src/core/scenario/text/text.ts';
import { runToEnd, type Simulation } from '../../../src/core/sim/engine/simulation.ts';
import { catalog } from '../../../src/protocols/catalog.ts';
import { chains, definition } from './chain-run.ts';

function run(...lines: readonly string[]): Simulation {
  const scenario = parseText(lines.join('\n'), catalog);
  if (!scenario.ok) throw new Error(JSON.stringify(scenario));
  return runToEnd(scenario.value, definition('chain'));
}

const broken = ({ verdicts }: Simulation) => verdicts.filter(({ holds }) => holds === false).map(({ claim }) => claim);

describe('a suspected server', () => {
  it.each([
    ['alone', 4, []],
    ['just restarted', 4, ['@990ms..999.9ms crash M1']],
    ['replicated', 6, ['@1s trigger M2 timer=suspectS3', '@1s trigger M3 timer=suspectS3']],
  ])('leaves the chain only after its lease, and joins again, where the control plane is %s', (_, count, faults) => {
    const until = (end: string) =>
      chains(run(`chain processes=${count} duration=${end}`, '@1s trigger M1 timer=suspectS3', ...faults));
    expect(until('1.2s')).toEqual(['1: S1 S2 S3']);
    expect(until('2s')).toEqual(['1: S1 S2 S3', '2: S1 S2', '3: S1 S2 S3']);
  });

  it('leaves at once where there are no leases', () => {
    expect(chains(run('chain duration=101ms', 'set lease=0ms', '@100ms trigger M1 timer=suspectS2'))).toContain(
      '2: S1 S3',
    );
  });

  it('loses a write as the old head only if its stale update is accepted', () => {
    // What `verify` finds, among too many states for a test.
    const found = [
      'chain processes=3 clients=2 duration=13ms',
      'network delay=1ms',
      '@2ms C1 write x=a',
      '@5ms C2 write x=b',
      '@0s delay M1-S1.2 by=12ms',
      '@0s delay M1-C1.2 by=12ms',
      '@0s trigger M1 timer=suspectS1',
      '@0s delay C1-S1.1 by=4ms',
    ];
    expect(broken(run(...found, 'break accept-stale-epoch'))).toEqual(['acknowledged-survives']);
    expect(broken(run(...found))).toEqual([]);
  });
});
