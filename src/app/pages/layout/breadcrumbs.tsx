/** Breadcrumb navigation. */
import { ChevronRight } from 'lucide-react';
import { Fragment, type ReactNode } from 'react';
import * as strings from '#strings/shell.ts';
import type { Crumb } from '../../document/open/page.ts';
import styles from './header.module.css';

interface BreadcrumbsProps {
  readonly crumbs: readonly Crumb[];
  /** Rendered after the last crumb. */
  readonly children?: ReactNode;
}

export function Breadcrumbs({ crumbs, children }: BreadcrumbsProps) {
  return (
    <nav className={styles.crumbs} aria-label={strings.breadcrumb}>
      {crumbs.map(({ title, address }, index) => (
        <Fragment key={`${address} ${title}`}>
          {address === undefined ? (
            <span>{title}</span>
          ) : (
            <a href={address} title={title} data-back>
              {title}
            </a>
          )}
          {(index < crumbs.length - 1 || Boolean(children)) && <ChevronRight size={14} aria-hidden="true" />}
        </Fragment>
      ))}
      {children}
    </nav>
  );
}
