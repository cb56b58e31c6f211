/** Chooses the test for a dropped program. */

import { useState } from 'react';
import * as strings from '#strings/tape.ts';
import { CHALLENGES, flagsOf } from '../../../analysis/programs/challenges.ts';
import { readCommand } from '../../../analysis/programs/read-command.ts';
import controls from '../../../views/ui/controls.module.css';
import { Select } from '../../../views/ui/select.tsx';
import { runProgram, useOpenTest } from './open-test.ts';
import styles from './tape.module.css';

const SEED_FLAG = /\s--seed[=\s]+\d+/;

export function TestForm() {
  const { flags, seed } = useOpenTest();
  const [error, setError] = useState('');
  const run = () => {
    const command = readCommand(flags, seed);
    setError(command.ok ? '' : command.error);
    if (!command.ok) return;
    if (SEED_FLAG.test(flags)) useOpenTest.setState({ seed: String(command.value.settings.seed) });
    void runProgram(command.value);
  };
  return (
    <form
      className={styles.form}
      onSubmit={(event) => {
        event.preventDefault();
        run();
      }}
    >
      <ChallengeChoice flags={flags} />
      <label>
        {strings.flags}
        <textarea
          className={controls.field}
          rows={4}
          spellCheck={false}
          autoCapitalize="off"
          value={flags}
          onChange={({ target }) => useOpenTest.setState({ flags: target.value })}
        />
      </label>
      <label>
        {strings.seed}
        <input
          className={controls.field}
          inputMode="numeric"
          placeholder={strings.noSeed}
          value={seed}
          onChange={({ target }) => useOpenTest.setState({ seed: target.value, flags: flags.replace(SEED_FLAG, '') })}
        />
      </label>
      {error && (
        <p role="alert" lang="en" className={styles.error}>
          {error}
        </p>
      )}
      <button type="submit" className={`${controls.button} ${controls.primary}`}>
        {strings.run}
      </button>
    </form>
  );
}

function ChallengeChoice({ flags }: { readonly flags: string }) {
  const [chosen, setChosen] = useState('');
  // Some challenges share their flags.
  const matching = CHALLENGES.filter((one) => flagsOf(one) === flags).map(({ id }) => id);
  const choose = (id: string) => {
    const challenge = CHALLENGES.find((one) => one.id === id);
    setChosen(id);
    if (challenge !== undefined) useOpenTest.setState({ flags: flagsOf(challenge) });
  };
  const choices = [
    { id: '', title: flags === '' ? strings.chooseOne : strings.ownFlags, disabled: true },
    ...CHALLENGES.map(({ id, title }) => ({ id, title: `${id}: ${title}`, lang: 'en' })),
  ];
  return (
    <label>
      {strings.challenge}
      <Select value={matching.includes(chosen) ? chosen : (matching[0] ?? '')} choices={choices} onChoose={choose} />
    </label>
  );
}
