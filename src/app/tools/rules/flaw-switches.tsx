/** A switch for each flaw of the protocol. */

import { Switch } from 'radix-ui';
import * as strings from '#strings/scenario.ts';
import type { Flaw } from '../../../core/sim/protocol/syntax.ts';
import { toggleFlaw } from '../../../store/option-edits.ts';
import controls from '../../../views/ui/controls.module.css';
import { taskIn, useOpen } from '../../document/open/open.ts';
import { session, useSession } from '../../document/session/session.ts';
import { useFindings } from '../../document/session/use-findings.ts';
import styles from './rules.module.css';

export function FlawSwitches() {
  const protocol = useSession((state) => state.simulation.protocol);
  const flaws = useSession((state) => state.simulation.scenario.flaws);
  const { verdicts, status } = useFindings();
  // In a lesson's task, the run that exposes a flaw would be the solution.
  const isTask = useOpen(taskIn) !== undefined;
  const hasLink = ({ exposedBy }: Flaw) => exposedBy !== '' && !isTask;
  const shows = ({ breaks }: Flaw) => verdicts.some(({ claim, holds }) => holds === false && breaks.includes(claim));
  return (
    <div className={styles.flaws} data-flaws>
      <p className={controls.hint}>{strings.leaveOutOneRule}</p>
      {protocol.flaws.map((flaw) => (
        <div key={flaw.id} className={styles.flaw}>
          <Switch.Root
            id={`flaw-${flaw.id}`}
            className={controls.switch}
            checked={flaws.includes(flaw.id)}
            onCheckedChange={() =>
              session.edit(
                toggleFlaw(flaw.id),
                (flaws.includes(flaw.id) ? strings.flawOff : strings.flawOn)(flaw.title),
              )
            }
          >
            <Switch.Thumb className={controls.switchThumb} />
          </Switch.Root>
          <div>
            <label htmlFor={`flaw-${flaw.id}`}>{flaw.title}</label>
            <p className={controls.hint}>
              {strings.drops(flaw.rule, flaw.source)}{' '}
              {hasLink(flaw) && <a href={`#/${protocol.id}/${flaw.exposedBy}`}>{strings.openTheRunThatShows}</a>}
            </p>
            {flaws.includes(flaw.id) && status !== 'running' && !shows(flaw) && (
              <p role="status" className={controls.error}>
                {strings.withoutTheRuleNoClaim}
                {hasLink(flaw) && strings.theRunAboveShowsWhy}
              </p>
            )}
          </div>
        </div>
      ))}
    </div>
  );
}
