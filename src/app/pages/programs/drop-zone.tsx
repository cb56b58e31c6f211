/** Says which files can be opened. The whole page takes the drop. */
import * as strings from '#strings/tape.ts';
import { FilePicker } from '../../base/controls/file-picker.tsx';
import { CommandLine, WithFlags } from './command-line.tsx';
import { openTestFile } from './open-test.ts';
import styles from './tape.module.css';

export function DropZone() {
  return (
    <section className={styles.drop}>
      <h2>{strings.dropHere}</h2>
      <p>
        <WithFlags text={strings.aboutTapes} />
      </p>
      <p>{strings.aboutModules}</p>
      <CommandLine text="GOOS=wasip1 GOARCH=wasm go build -o node.wasm" />
      <div>
        <ChooseFile />
      </div>
    </section>
  );
}

export function ChooseFile() {
  return <FilePicker onFiles={([file]) => file && openTestFile(file)}>{strings.openAFile}</FilePicker>;
}
