/** The choice of language, in the header's menu. */
import { Languages as Sign } from 'lucide-react';
import { DropdownMenu } from 'radix-ui';
import { LANGUAGE, languages } from '#language';
import * as strings from '#strings/commands.ts';
import styles from '../../base/controls/menu.module.css';
import { ownName, switchLanguage } from './languages.ts';

/** Each language has its native name, beside an icon, because the user may not be able to read the current language. */
export function LanguageChoices() {
  return (
    <DropdownMenu.RadioGroup
      className={styles.choices}
      aria-label={strings.language}
      value={LANGUAGE}
      onValueChange={switchLanguage}
    >
      <Sign size={16} aria-hidden="true" />
      {languages.map((language) => (
        <DropdownMenu.RadioItem key={language} value={language} lang={language} className={styles.choice}>
          {ownName(language)}
        </DropdownMenu.RadioItem>
      ))}
    </DropdownMenu.RadioGroup>
  );
}
