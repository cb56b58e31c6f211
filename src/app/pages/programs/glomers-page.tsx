/** The challenges of Gossip Glomers with their commands, and the place to drop a solution. */
import { gossipGlomers } from '#strings/front.ts';
import * as strings from '#strings/tape.ts';
import { CHALLENGES, commandOf } from '../../../analysis/programs/challenges.ts';
import { manualAddress } from '../../../prose/manual-address.ts';
import { PageFrame } from '../layout/page-frame.tsx';
import { CommandLine, WithFlags } from './command-line.tsx';
import { DropZone } from './drop-zone.tsx';
import styles from './tape.module.css';

const RULES = new Map([
  ['echo', strings.echoRule],
  ['unique-ids', strings.idsRule],
  ['broadcast', strings.broadcastRule],
  ['g-counter', strings.counterRule],
  ['kafka', strings.kafkaRule],
  ['txn-rw-register', strings.transactionsRule],
]);

export function GlomersPage() {
  return (
    <PageFrame title={gossipGlomers}>
      <div className={styles.sheet}>
        <h1>{gossipGlomers}</h1>
        <p>{strings.introduction}</p>
        <p className={styles.links}>
          <a href="https://fly.io/dist-sys/" rel="noreferrer">
            {strings.theTasks}
          </a>
          <a href={manualAddress('gossip-glomers')}>{strings.installing}</a>
        </p>
        <DropZone />
        <h2>{strings.theChallenges}</h2>
        <p>
          <WithFlags text={strings.aboutCommands} />
        </p>
        <ul className={styles.challenges}>
          {CHALLENGES.map((challenge) => {
            const { id, title, workload, thresholds: bounds } = challenge;
            return (
              <li key={id}>
                <h3 lang="en">{`${id}: ${title}`}</h3>
                <p>{bounds ? strings.thresholds(bounds.messages, bounds.median, bounds.max) : RULES.get(workload)}</p>
                <CommandLine text={commandOf(challenge)} />
              </li>
            );
          })}
        </ul>
      </div>
    </PageFrame>
  );
}
