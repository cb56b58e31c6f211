/** Keeps a process's name and a time, such as "Client 1" or "600 ms", on one line. The text stays as it is. */
import { displayName } from '../../../core/sim/display-name.ts';
import { useSession } from '../../document/session/session.ts';

const TIME = String.raw`\d[\d.,]* (?:(?:[mµ]?s|min|ppm)(?!\p{Script=Latin})|%|毫秒|秒)`;
/** A longer name may need more than a line. */
const LONGEST_NAME = 20;

export function Unbroken({ text }: { readonly text: string }) {
  const pattern = useSession(({ simulation: { protocol, scenario } }) => {
    const names = [...scenario.processes, ...scenario.clients]
      .map((id) => displayName(protocol, scenario, id))
      .filter((name) => /\W/.test(name) && name.length <= LONGEST_NAME)
      .sort((a, b) => b.length - a.length);
    return [TIME, ...names.map((name) => name.replace(/[\\^$.*+?()[\]{}|/]/g, '\\$&'))].join('|');
  });
  // One element, so that the text stays one item of a flex container.
  return (
    <span>
      {text.split(new RegExp(`(${pattern})`, 'iu')).map((part, index) =>
        index % 2 === 0 ? (
          part
        ) : (
          // biome-ignore lint/suspicious/noArrayIndexKey: a part has no identity but its place
          <span key={index} style={{ whiteSpace: 'nowrap' }}>
            {part}
          </span>
        ),
      )}
    </span>
  );
}
