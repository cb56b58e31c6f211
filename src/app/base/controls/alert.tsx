/** Errors, which screen readers announce. */

import type { ComponentProps } from 'react';
import type { Problem } from '../../../core/base/result.ts';
import { problemText } from '../../../store/in-english.ts';
import { classes } from '../../../views/ui/classes.ts';
import controls from '../../../views/ui/controls.module.css';

/** Renders nothing without a text. */
export function Alert(props: ComponentProps<'p'>) {
  return props.children ? <p role="alert" className={controls.error} {...props} /> : null;
}

export function ProblemList({
  problems,
  className,
  ...list
}: ComponentProps<'ul'> & { readonly problems: readonly Problem[] }) {
  return (
    <ul className={classes(controls.problems, className)} {...list}>
      {[...new Set(problems.map(problemText))].map((text) => (
        <li key={text}>{text}</li>
      ))}
    </ul>
  );
}
